# Tries: a Lease expires by elapsed time, though certificates and heartbeats go by the clock
apiVersion: orrery/v1
kind: Scenario
metadata: {name: clock}
cluster: {masters: 3, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - expect: {leader: kube-scheduler, is: master-1}
  - {fail: clock/master-2, offset: 1h}
  - {fail: clock/worker-1, offset: 1h}
  - wait: 3m
  - expect: {leader: kube-scheduler, is: master-1}
  - expect: {traffic: web, atLeast: 100}
  - expect: {event: {reason: NodeNotReady, present: false}}
  - {fail: clock/worker-2, offset: -1h}
  - expect: {within: 3m, event: {reason: NodeNotReady}}
