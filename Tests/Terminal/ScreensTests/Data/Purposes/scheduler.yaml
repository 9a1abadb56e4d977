# Tries: The scheduler picks a node for each pod that has none, by filtering and scoring the nodes.
# Tries: It only records its choice through the API server; the kubelet starts the pod.
# Tries: The component that chooses a node for each new pod.
# Tries: It starts nothing itself.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: scheduler}
cluster: {masters: 1, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - expect: {pods: {selector: app=web, node: worker-1, count: 1}}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: unfit}, spec: {nodeSelector: {disk: ssd}, containers: [{name: c, image: nginx}]}}
  - expect: {within: 5s, event: {reason: FailedScheduling, name: unfit}}
  - kubectl: label node worker-2 disk=ssd
  - fail: process/worker-2/kubelet
  - wait: 20s
  - expect: {pods: {name: unfit, node: worker-2, phase: Pending}}
  - heal: all
  - expect: {within: 30s, pods: {name: unfit, ready: 1}}
  - fail: process/master-1/kube-scheduler
  - kubectl: run unplaced --image=nginx
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: placed}, spec: {nodeName: worker-1, containers: [{name: c, image: nginx}]}}
  - expect: {within: 30s, pods: {name: placed, ready: 1}}
  - expect: {field: {kind: pod, name: unplaced, path: spec.nodeName, exists: false}}
