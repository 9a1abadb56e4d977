# Tries: heartbeats and Leases are renewed long before they expire
apiVersion: orrery/v1
kind: Scenario
metadata: {name: clock-rate}
cluster: {masters: 3, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - expect: {leader: kube-scheduler, is: master-1}
  - {fail: clock/master-1, rate: 800000}
  - {fail: clock/master-2, rate: 1200000}
  - {fail: clock/worker-1, rate: 800000}
  - wait: 5m
  - expect: {leader: kube-scheduler, is: master-1}
  - expect: {traffic: web, atLeast: 100}
  - expect: {event: {reason: NodeNotReady, present: false}}
