# Tries: a cordon only keeps new pods away
apiVersion: orrery/v1
kind: Scenario
metadata: {name: cordon}
cluster: {masters: 1, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - kubectl: cordon worker-1
  - wait: 6m
  - expect: {pods: {selector: app=web, node: worker-1, ready: 1}}
  - expect: {traffic: web, atLeast: 100}
  - expect: {event: {reason: NodeNotReady, present: false}}
  - kubectl: scale deployment web --replicas=4
  - expect: {within: 1m, pods: {selector: app=web, ready: 4}}
  - expect: {pods: {selector: app=web, node: worker-1, count: 1}}
