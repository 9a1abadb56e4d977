# Tries: controllers act only when something changes or falls due
apiVersion: orrery/v1
kind: Scenario
metadata: {name: controllers}
cluster: {masters: 1, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - kubectl: create cronjob tick --image=busybox --schedule='*/5 * * * *' -- true
  - wait: 5s
  - fail: process/master-1/kube-controller-manager
  - wait: 6m
  - expect: {traffic: web, atLeast: 100}
  - expect: {event: {reason: NodeNotReady, present: false}}
  - kubectl: get jobs
    output: No resources found
  - heal: all
  - wait: 1m
  - kubectl: get jobs
    output: tick-
