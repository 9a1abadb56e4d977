apiVersion: orrery/v1
kind: Scenario
metadata: {name: members}
cluster: {masters: 3, workers: 0}
timeline:
  - until: converged
  - {etcdctl: member list, output: "master-2, https://10.1.0.3:2380, https://10.1.0.3:2379"}
  - {etcdctl: endpoint health --cluster, output: "https://10.1.0.4:2379 is healthy"}
  - addNode: master
  - until: {etcd: {healthy: 4}}
  - ssh: master-4
    run: |
      set -e
      cd /etc/kubernetes/manifests
      grep -e --initial-advertise-peer-urls=https://10.1.0.5:2380 etcd.yaml
      grep -e --initial-cluster= etcd.yaml | grep master-1=https://10.1.0.2:2380 | grep master-4=
      grep -e --initial-cluster-state=existing etcd.yaml
  - wait: 10s
  - etcdctl: member add five --peer-urls https://10.1.0.9:2380
  - wait: 10s
  - {etcdctl: "member add six --peer-urls https://10.1.0.10:2380", exitCode: 1, output: unhealthy cluster}
  - {etcdctl: "member add six --learner --peer-urls https://10.1.0.10:2380", exitCode: 1, output: unhealthy cluster}
