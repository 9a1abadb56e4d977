# Tries: a slow disk only delays writes, until a timeout runs out
apiVersion: orrery/v1
kind: Scenario
metadata: {name: slow-disk}
cluster: {masters: 1, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - {fail: disk/master-1, slow: 500ms}
  - wait: 1m
  - expect: {traffic: web, atLeast: 100}
  - expect: {event: {reason: NodeNotReady, present: false}}
  - kubectl: scale deployment web --replicas=4
  - expect: {within: 1m, pods: {selector: app=web, ready: 4}}
  - {fail: disk/master-1, slow: 60s}
  - kubectl: create configmap late
    exitCode: 1
