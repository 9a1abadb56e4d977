# Tries: only pods' traffic uses this link, and Kubernetes does not watch it
apiVersion: orrery/v1
kind: Scenario
metadata: {name: two-workers}
cluster: {masters: 1, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - fail: link/worker-1/worker-2
  - wait: 6m
  - expect: {endpoints: web, ready: 2}
  - expect: {event: {reason: NodeNotReady, present: false}}
  - expect: {traffic: web, atMost: 90}
  - kubectl: scale deployment web --replicas=4
  - expect: {within: 1m, pods: {selector: app=web, ready: 4}}
