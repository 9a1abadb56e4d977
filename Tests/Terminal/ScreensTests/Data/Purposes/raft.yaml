# Tries: Its members elect a leader with Raft, and a write is committed once a majority has it.
# Tries: The method by which etcd's members elect a leader, and agree on every write.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: raft}
cluster: {masters: 3, workers: 1, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - expect: {leader: etcd, is: master-2}
  - fail: etcd/master-2
  - expect: {within: 10s, leader: etcd, isNot: master-2}
  - etcdctl: --endpoints=master-1:2379 put two members
  - fail: etcd/master-1
  - {etcdctl: "--endpoints=master-3:2379 put one member", exitCode: 1}
  - heal: etcd/master-2
  - until: {etcd: {quorum: true}}
  - {etcdctl: "--endpoints=master-2:2379 get two", output: members}
