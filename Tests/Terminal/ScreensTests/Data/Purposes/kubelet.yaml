# Tries: The kubelet makes sure that the pods assigned to its node are running.
# Tries: It reports their status and the node's heartbeat to the API server.
# Tries: Kubernetes' agent on each node.
# Tries: It keeps the node's pods running, and reports on them.
# Tries: A regular sign of life.
# Tries: A kubelet sends one to the API server every 10 seconds.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: kubelet}
cluster: {masters: 1, workers: 1, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - fail: process/worker-1/kubelet
  - fail: container/default/app=web/nginx
  - wait: 35s
  - expect: {traffic: web, atMost: 0}
  - expect: {pods: {selector: app=web, ready: 2}}
  # The grace period of 50 seconds counts from the last heartbeat.
  - expect: {node: worker-1, condition: Ready, status: "True"}
  - expect: {within: 25s, node: worker-1, condition: Ready, status: Unknown}
  - heal: all
  - expect: {within: 1m, traffic: web, atLeast: 100}
  # It needs no control plane for a restart.
  - fail: node/master-1
  - fail: container/default/app=web/nginx
  - expect: {traffic: web, atMost: 0}
  - expect: {within: 1m, traffic: web, atLeast: 100}
