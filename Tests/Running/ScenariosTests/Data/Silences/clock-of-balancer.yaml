# Tries: the load balancer only passes connections on, and needs no exact time
apiVersion: orrery/v1
kind: Scenario
metadata: {name: clock-of-balancer}
cluster: {masters: 3, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - {fail: clock/lb-1, offset: -17520h}
  - kill: process/worker-1/kubelet
  - wait: 2m
  - expect: {traffic: web, atLeast: 100}
  - expect: {event: {reason: NodeNotReady, present: false}}
  - kubectl: scale deployment web --replicas=4
  - expect: {within: 1m, pods: {selector: app=web, ready: 4}}
