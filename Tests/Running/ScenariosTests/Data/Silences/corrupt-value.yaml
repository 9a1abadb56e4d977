# Tries: Raft compares logs, and only a hash check compares the stored values
apiVersion: orrery/v1
kind: Scenario
metadata: {name: corrupt-value}
cluster: {masters: 3, workers: 2, seed: 1}
timeline:
  - {fail: disk/master-1, how: corrupt-value}
  - kubectl: create configmap after
  - wait: 3m
  - expect: {etcd: {healthy: 3}}
  - etcdctl: endpoint health --cluster
