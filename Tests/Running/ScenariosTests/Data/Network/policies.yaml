apiVersion: orrery/v1
kind: Scenario
metadata: {name: policies}
cluster: {masters: 1, workers: 2, seed: 3}
timeline:
  - until: converged
  - kubectl: create namespace ops
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: nginx, ports: [{name: http, containerPort: 80}]}]}
  - kubectl: expose pod web --port 8080 --target-port 80
  - kubectl: run front --image nginx -l role=front
  - kubectl: run other --image nginx
  - kubectl: run front --image nginx -l role=front -n ops
  - until: converged
  - expect: {traffic: web, from: other, atLeast: 100}

  - apply: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}
  - expect: {traffic: web, atMost: 0}

  # Policies add up, and their ports are the pod's, not the Service's.
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec:
        podSelector: {matchLabels: {app: web}}
        ingress: [{from: [{podSelector: {matchLabels: {role: front}}}], ports: [{port: 8080}]}]
  - expect: {traffic: web, from: front, atMost: 0}
  - kubectl: patch netpol web --type json -p '[{"op":"replace","path":"/spec/ingress/0/ports/0/port","value":"http"}]'
  - expect: {traffic: web, atLeast: 100}
  - expect: {traffic: web, from: front, atLeast: 100}
  - expect: {traffic: web, from: other, atMost: 0}
  - {kubectl: "exec front -- curl -m 2 web:8080", output: Welcome to nginx}
  - {kubectl: "exec other -- curl -m 2 web:8080", exitCode: 28}
  - expect: {traffic: web, from: ops/front, atMost: 0}

  # Both selectors of one peer must match.
  - kubectl: patch netpol web --type json -p '[{"op":"add","path":"/spec/ingress/0/from/0/namespaceSelector","value":{"matchLabels":{"kubernetes.io/metadata.name":"ops"}}}]'
  - expect: {traffic: web, from: front, atMost: 0}
  - expect: {traffic: web, from: ops/front, atLeast: 100}

  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: out, namespace: ops}
      spec:
        podSelector: {}
        egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8]}}], ports: [{port: 70, endPort: 90}]}]
  - expect: {traffic: web, from: ops/front, atMost: 0}
  - kubectl: patch netpol out -n ops --type json -p '[{"op":"remove","path":"/spec/egress/0/to/0/ipBlock/except"}]'
  - expect: {traffic: web, from: ops/front, atLeast: 100}
  # That policy forgets DNS.
  - {kubectl: "exec front -n ops -- curl web.default:8080", exitCode: 6}
  - {kubectl: describe netpol out -n ops, output: "To Port Range: 70-90/TCP"}
