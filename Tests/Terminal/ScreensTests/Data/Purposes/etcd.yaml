# Tries: etcd is the key-value store that holds the whole state of the cluster.
# Tries: The database that holds all that the cluster knows.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: etcd}
cluster: {masters: 1, workers: 1, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - kubectl: create configmap kept
  - kubectl: create configmap dropped
  - etcdctl: del /registry/configmaps/default/dropped
  - {kubectl: get configmap dropped, exitCode: 1, output: NotFound}
  # No component's memory is needed.
  - fail: node/master-1
  - fail: node/worker-1
  - wait: 10s
  - heal: all
  - until: {apiserver: master-1, ready: true}
  - kubectl: get configmap kept
  - expect: {within: 3m, traffic: web, atLeast: 100}
