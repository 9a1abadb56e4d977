# Tries: etcd needs only a majority of its members
apiVersion: orrery/v1
kind: Scenario
metadata: {name: majority}
cluster: {masters: 1, workers: 2, etcd: external, etcdMembers: 3, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - fail: node/etcd-1
  - wait: 1m
  - expect: {traffic: web, atLeast: 100}
  - expect: {event: {reason: NodeNotReady, present: false}}
  - kubectl: scale deployment web --replicas=4
  - expect: {within: 1m, pods: {selector: app=web, ready: 4}}
  - fail: node/etcd-2
  - kubectl: create configmap late
    exitCode: 1
