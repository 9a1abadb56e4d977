# Tries: kubelets call the load balancer, and only logs, exec and pods' traffic use this link
apiVersion: orrery/v1
kind: Scenario
metadata: {name: worker-and-master}
cluster: {masters: 3, workers: 2, seed: 1}
timeline:
  - fail: link/worker-1/master-1
  - fail: link/worker-1/master-2
  - fail: link/worker-1/master-3
  - kubectl: run far --image=nginx:1.27 --overrides='{"spec":{"nodeName":"worker-1"}}'
  - wait: 2m
  - expect: {pods: {name: far, ready: 1}}
  - expect: {event: {reason: NodeNotReady, present: false}}
  - kubectl: logs far
    exitCode: 1
  - kubectl: exec far -- true
    exitCode: 1
