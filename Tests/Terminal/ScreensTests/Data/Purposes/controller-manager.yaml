# Tries: The controller manager runs the loops that move the current state toward the desired state, such as replacing lost pods.
# Tries: With leader election, one instance leads while the others stand by.
# Tries: The component that runs the controllers.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: controller-manager}
cluster: {masters: 3, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - expect: {leader: kube-controller-manager, is: master-1}
  - fail: process/master-1/kube-controller-manager
  - kubectl: delete pods --selector=app=web --force
  - wait: 5s
  - expect: {pods: {selector: app=web, count: 0}}
  - expect: {within: 1m, leader: kube-controller-manager, isNot: master-1}
  - expect: {within: 1m, pods: {selector: app=web, count: 2, ready: 2}}
  - expect: {event: {reason: SuccessfulDelete, present: false}}
