# Tries: a certificate is checked only when a connection is opened
apiVersion: orrery/v1
kind: Scenario
metadata: {name: certificates}
cluster: {masters: 3, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - {fail: node/master-3, how: expire-certs}
  - wait: 3m
  - expect: {traffic: web, atLeast: 100}
  - expect: {event: {reason: NodeNotReady, name: worker-1, present: false}}
  - expect: {event: {reason: NodeNotReady, name: worker-2, present: false}}
  - kubectl: get nodes --server=https://master-3:6443
    exitCode: 1
    output: expired
