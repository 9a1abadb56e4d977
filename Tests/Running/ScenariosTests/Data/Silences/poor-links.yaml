# Tries: a delay does no harm until it exceeds a timeout
# Tries: TCP sends a lost packet again
# Tries: TCP outlasts a short break, and so does a Lease
apiVersion: orrery/v1
kind: Scenario
metadata: {name: poor-links}
cluster: {masters: 3, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - {fail: link/worker-1/lb-1, delay: 200ms}
  - {fail: link/worker-2/lb-1, loss: 20}
  - {fail: link/master-1/lb-1, flap: 10s/5s}
  - wait: 5m
  - expect: {traffic: web, atLeast: 100}
  - expect: {event: {reason: NodeNotReady, present: false}}
  - heal: link/master-1/lb-1
  - wait: 10s
  - kubectl: scale deployment web --replicas=4
  - expect: {within: 1m, pods: {selector: app=web, ready: 4}}
  - {fail: link/worker-1/lb-1, delay: 60s}
  - expect: {within: 3m, node: worker-1, condition: Ready, status: Unknown}
