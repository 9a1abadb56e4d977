# Tries: a standby only waits for the leader to fail
apiVersion: orrery/v1
kind: Scenario
metadata: {name: standby}
cluster: {masters: 3, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - expect: {leader: kube-scheduler, is: master-1}
  - expect: {leader: kube-controller-manager, is: master-1}
  - fail: process/master-2/kube-scheduler
  - fail: process/master-3/kube-scheduler
  - fail: process/master-2/kube-controller-manager
  - fail: process/master-3/kube-controller-manager
  - wait: 2m
  - expect: {traffic: web, atLeast: 100}
  - expect: {event: {reason: NodeNotReady, present: false}}
  - kubectl: scale deployment web --replicas=4
  - expect: {within: 1m, pods: {selector: app=web, ready: 4}}
  - fail: process/master-1/kube-scheduler
  - wait: 1m
  - expect: {leader: kube-scheduler, exists: false}
