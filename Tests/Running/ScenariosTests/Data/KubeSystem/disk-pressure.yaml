apiVersion: orrery/v1
kind: Scenario
metadata: {name: disk-pressure}
cluster: {masters: 1, workers: 1}
timeline:
  - kubectl: create deployment web --image=nginx:1.27 --replicas=2
  - until: {deployment: web, available: 2}
  - {fail: node/worker-1, how: disk-pressure}
  - {until: &tainted {node: worker-1, taint: node.kubernetes.io/disk-pressure}, within: 12s}
  - wait: 5s
  - expect: {pods: {node: worker-1, count: 2, phase: Failed}}
  - expect: {event: {reason: Evicted, message: "low on resource: ephemeral-storage"}}
  - expect: {pods: {namespace: kube-system, node: worker-1, ready: 1}}
  - heal: node/worker-1

  # The condition outlasts the shortage, and the kubelet refuses pods that bypass the scheduler.
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: pinned}
      spec: {nodeName: worker-1, containers: [{name: main, image: "nginx:1.27"}]}
  - {until: {event: {name: pinned, message: "The node had condition: [DiskPressure]"}}, within: 5s}
  - wait: 4m40s
  - expect: *tainted
  - {until: {deployment: web, available: 2}, within: 40s}
