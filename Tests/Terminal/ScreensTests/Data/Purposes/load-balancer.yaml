# Tries: The load balancer gives kubectl and the workers one address for all API servers.
# Tries: It checks each of them, and skips those that fail the check.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: load-balancer}
cluster: {masters: 3, workers: 1, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - fail: process/master-1/kube-apiserver
  - fail: process/master-2/kube-apiserver
  - wait: 2m
  - kubectl: create configmap first
  - kubectl: create configmap second
  - kubectl: create configmap third
  - expect: {node: worker-1, condition: Ready, status: "True"}
  - heal: all
  - wait: 1m
  - fail: node/lb-1
  - {kubectl: get nodes, exitCode: 1}
  - kubectl: get nodes --server=https://master-1:6443
  - expect: {within: 2m, node: worker-1, condition: Ready, status: Unknown}
