# ingress-nginx's rewrite-target replaces the whole path, and makes each path a regular expression.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 1}
timeline:
  - until: converged
  - kubectl: run web --image=nginx --port=80 --expose
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, annotations: {nginx.ingress.kubernetes.io/rewrite-target: /$2}}
      spec:
        rules:
          - http:
              paths:
                - {path: "/app(/|$)(.*)", pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
  - wait: 40s
  - {kubectl: exec web -- curl -sI 198.51.100.1/app, output: 200 OK}
  - {kubectl: exec web -- curl -sI 198.51.100.1/apple, output: "404"}
  - {kubectl: "exec web -- curl -s 198.51.100.1/APP/index.html?a=1", output: Welcome}
  - {kubectl: logs web, output: "GET /index.html?a=1"}
  - kubectl: annotate ingress web nginx.ingress.kubernetes.io/canary=true
    output: canary has no effect in this simulation
