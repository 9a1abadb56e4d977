# Tries: requests queue, and fail only if they wait too long
apiVersion: orrery/v1
kind: Scenario
metadata: {name: overload}
cluster: {masters: 1, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - {fail: process/master-1/kube-apiserver, overload: 50ms}
  - wait: 1m
  - expect: {traffic: web, atLeast: 100}
  - expect: {event: {reason: NodeNotReady, present: false}}
  - kubectl: scale deployment web --replicas=4
  - expect: {within: 1m, pods: {selector: app=web, ready: 4}}
  - {fail: process/master-1/kube-apiserver, overload: 30s}
  - wait: 1m
  - kubectl: create configmap late
    exitCode: 1
