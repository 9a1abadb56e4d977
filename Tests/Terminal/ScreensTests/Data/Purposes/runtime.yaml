# Tries: The container runtime pulls images, and starts and stops containers.
# Tries: The program on each node that pulls images, and starts and stops containers.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: runtime}
cluster: {masters: 1, workers: 1, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - fail: process/worker-1/containerd
  - kubectl: run cache --image=redis:7
  - kubectl: scale deployment web --replicas=1
  - wait: 20s
  - expect: {event: {reason: Pulled, name: cache, present: false}}
  - expect: {pods: {name: cache, node: worker-1, phase: Pending}}
  - expect: {pods: {selector: app=web, terminating: 1}}
  - heal: all
  - expect: {within: 2m, pods: {name: cache, ready: 1}}
  - expect: {event: {reason: Pulled, name: cache}}
  - expect: {within: 2m, pods: {selector: app=web, terminating: 0}}
