apiVersion: orrery/v1
kind: Scenario
metadata: {name: ingress}
cluster: {masters: 1, workers: 1, seed: 3}
timeline:
  - until: converged
  - kubectl: run web --image nginx --port 80 --expose
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: IngressClass
      metadata: {name: nginx, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}
      spec: {controller: k8s.io/ingress-nginx}
  - wait: 2s
  - kubectl: create ingress shop --rule 'a.example/api*=web:80,tls=cert' --rule a.example/api/old=gone:80 --rule '*.example/=web:80' --rule b.example/=web:81
  - until: converged
  - {kubectl: "get ing shop -o jsonpath='{..ingressClassName} {..ip}'", output: nginx 198.51.100.1}
  - {kubectl: describe ing shop, output: 'gone:80 (<error: services "gone" not found>)'}
  - expect: {traffic: ingress/shop, atLeast: 50, atMost: 50}
  - expect: {traffic: ingress/shop, url: "https://a.example/api/v1?q=1", atLeast: 100}
  - expect: {traffic: ingress/shop, url: a.example/apis, atMost: 0}
  - expect: {traffic: ingress/shop, url: a.example/api/old, atMost: 0}
  - expect: {traffic: ingress/shop, url: a.example/api/old/1, atLeast: 100}
  - expect: {traffic: ingress/shop, url: c.example, atLeast: 100}
  - expect: {traffic: ingress/shop, url: b.example, atMost: 0}
  - expect: {traffic: ingress/shop, url: d.c.example, atMost: 0}
  - kubectl: create ingress rest --default-backend web:80
  - expect: {traffic: ingress/shop, url: d.c.example, atLeast: 100, within: 5s}

  # The proxy is outside the cluster, so a policy that admits only pods shuts it out.
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: inside}
      spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}
  - expect: {traffic: web, atLeast: 100}
  - expect: {traffic: ingress/rest, atMost: 0}
