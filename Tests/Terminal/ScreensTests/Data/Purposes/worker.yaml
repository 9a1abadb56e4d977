# Tries: Its kubelet and kube-proxy learn what to do by watching the API server.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: worker}
cluster: {masters: 1, workers: 1, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - wait: 5s
  - fail: link/worker-1/lb-1
  - kubectl: run late --image=nginx
  - kubectl: scale deployment web --replicas=1
  - wait: 20s
  - expect: {pods: {name: late, node: worker-1, phase: Pending}}
  - expect: {proxy: master-1, service: web, endpoints: 1}
  - expect: {proxy: worker-1, service: web, endpoints: 2}
  - heal: all
  - expect: {within: 2m, proxy: worker-1, service: web, endpoints: 1}
  - expect: {within: 1m, pods: {name: late, ready: 1}}
