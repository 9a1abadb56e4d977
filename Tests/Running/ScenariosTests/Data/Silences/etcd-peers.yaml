# Tries: etcd needs only the links between its leader and a majority
apiVersion: orrery/v1
kind: Scenario
metadata: {name: etcd-peers}
cluster: {masters: 3, workers: 2, seed: 1}
timeline:
  - expect: {leader: etcd, is: master-2}
  - fail: link/master-1/master-3
  - fail: link/master-2/master-3
  - wait: 2m
  - expect: {leader: etcd, is: master-2}
  - etcdctl: --endpoints=master-1:2379 put /still works
