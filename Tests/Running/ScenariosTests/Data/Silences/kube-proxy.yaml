# Tries: kube-proxy only updates its node's rules, which work without it
apiVersion: orrery/v1
kind: Scenario
metadata: {name: kube-proxy}
cluster: {masters: 1, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - wait: 5s
  - fail: process/worker-1/kube-proxy
  - wait: 6m
  - expect: {traffic: web, atLeast: 100}
  - expect: {event: {reason: NodeNotReady, present: false}}
  - kubectl: scale deployment web --replicas=4
  - expect: {within: 1m, pods: {selector: app=web, ready: 4}}
  - wait: 5s
  - expect: {proxy: worker-1, service: web, endpoints: 2}
  - expect: {proxy: worker-2, service: web, endpoints: 4}
