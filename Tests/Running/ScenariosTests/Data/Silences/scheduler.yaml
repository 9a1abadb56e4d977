# Tries: the scheduler only places new pods
apiVersion: orrery/v1
kind: Scenario
metadata: {name: scheduler}
cluster: {masters: 1, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - fail: process/master-1/kube-scheduler
  - wait: 6m
  - expect: {traffic: web, atLeast: 100}
  - expect: {event: {reason: NodeNotReady, present: false}}
  - kubectl: scale deployment web --replicas=1
  - expect: {within: 1m, endpoints: web, ready: 1}
  - kubectl: scale deployment web --replicas=2
  - wait: 1m
  - expect: {pods: {selector: app=web, count: 2, ready: 1}}
