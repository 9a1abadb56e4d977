# Tries: This machine runs one member of an external etcd cluster.
# Tries: It is not a Kubernetes node, and it keeps running when a master fails.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: external-etcd}
cluster: {masters: 1, workers: 1, etcd: external, etcdMembers: 3, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - expect: {object: {kind: node, name: etcd-1, present: false}}
  - fail: node/master-1
  - wait: 1m
  - expect: {etcd: {healthy: 3}}
  - etcdctl: put still works
  - fail: node/etcd-1
  - expect: {within: 10s, etcd: {healthy: 2}}
