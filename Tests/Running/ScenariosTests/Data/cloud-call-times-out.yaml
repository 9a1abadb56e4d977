# The cloud controller manager asks about a stopped machine every five seconds. A call that is lost
# while either side is unreachable must time out, or the shutdown taint would never go.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: cloud-call-times-out}
cluster: {masters: 1, workers: 1}
timeline:
  - until: converged
  - fail: node/worker-1
  - wait: 70s
  - {kubectl: describe node worker-1, output: node.cloudprovider.kubernetes.io/shutdown}
  - fault: node/master-1 cut
  - wait: 20s
  - heal: all
  - wait: 20s
  - kubectl: run web --image=nginx
  - expect: {pods: {selector: run=web, ready: 1}, within: 2m}
  - kubectl: delete pod web
  - fail: node/worker-1
  - wait: 70s
  - fail: node/cloud
  - wait: 10s
  - heal: all
  - kubectl: run again --image=nginx
  - expect: {pods: {selector: run=again, ready: 1}, within: 2m}
