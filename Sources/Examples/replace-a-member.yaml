# One of three etcd members is gone for good. A fourth can't be added while it is down; it is removed
# first, and its host joins again as a learner that is promoted once it has caught up. Writes go on
# all the time.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: replace-a-member, title: An etcd member is replaced}
cluster: {masters: 3, workers: 1, etcd: external, etcdMembers: 3, seed: 5}
timeline:
  - until: converged
  - fail: disk/etcd-3
    how: lost
  - until: {etcd: {healthy: 2}}
    timeout: 10s
  - wait: 6s
  - etcdctl: member add etcd-4 --peer-urls=https://etcd-4:2380
    exitCode: 1
    output: "Error: etcdserver: unhealthy cluster"
  - etcdctl: put /still 1
    output: OK
  - etcdctl: member remove 7cd951ce6c24eaab
    output: removed from cluster
  - etcdctl: member add etcd-3 --learner --peer-urls=https://etcd-3:2380
    output: added as learner to cluster
  - etcdctl: put /still 2
    output: OK
  - etcd: --name etcd-3 --initial-cluster-state existing
  - wait: 8s
  - etcdctl: member list
    output: ", started, etcd-3, https://etcd-3:2380, https://etcd-3:2379, true"
  - etcdctl: get /still --endpoints etcd-3
    exitCode: 1
    output: "etcdserver: rpc not supported for learner"
