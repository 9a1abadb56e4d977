# Tries: kube-proxy turns Services and their endpoints into network rules on its node.
# Tries: The rules send each connection for a Service to one of those endpoints.
# Tries: Writes the network rules on each node that send a Service's traffic to its endpoints.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: kube-proxy}
cluster: {masters: 1, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: client}, spec: {nodeName: worker-1, containers: [{name: c, image: nginx}]}}
  - until: {pods: {name: client, ready: 1}}
  - expect: {within: 5s, traffic: web, from: client, atLeast: 100}
  - fail: process/worker-1/kube-proxy
  - kubectl: rollout restart deployment web
  - kubectl: rollout status deployment web
  - wait: 40s
  - expect: {proxy: worker-2, service: web, endpoints: 2}
  # The old endpoints are no ready pods any more, and still get the connections.
  - expect: {traffic: web, from: client, atMost: 0}
  - heal: all
  - expect: {within: 1m, traffic: web, from: client, atLeast: 100}
