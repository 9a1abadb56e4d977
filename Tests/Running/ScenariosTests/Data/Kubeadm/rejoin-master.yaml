apiVersion: orrery/v1
kind: Scenario
metadata: {name: rejoin-master}
cluster: {masters: 3, workers: 0}
timeline:
  - kubectl: drain master-3 --ignore-daemonsets
  - {ssh: master-3, run: sudo kubeadm reset -f}
  - kubectl: delete node master-3
  - {ssh: master-3, run: ls /var/lib/etcd/member, exitCode: 2}
  - etcdctl: member list --endpoints master-1
  - expect: {etcd: {healthy: 2}}
  - ssh: master-1
    run: |
      set -e
      key=$(sudo kubeadm init phase upload-certs --upload-certs | tail -1)
      sudo kubeadm token create --print-join-command --certificate-key $key > join
      scp join master-3:/root/join
  - {ssh: master-3, run: sed 's/--certificate-key.*//' join | sh, exitCode: 1, output: pki/ca.crt}
  - {ssh: master-3, run: sed 's/-key /-key 0/' join | sh, exitCode: 1, output: authentication failed}
  - {ssh: master-3, run: sudo sh join, output: a new control plane instance was created}
  - {ssh: master-3, run: cat /etc/kubernetes/manifests/etcd.yaml, output: --initial-cluster-state=existing}
  - until: converged
  - expect: {etcd: {healthy: 3}}
  - expect: {node: master-3, condition: Ready, status: "True"}
  - expect: {node: master-3, taint: node-role.kubernetes.io/control-plane}
  - {kubectl: get nodes -l node-role.kubernetes.io/control-plane -o name, output: node/master-3}
  # One of these is etcd's leader. Then the new member carries the cluster alone.
  - {ssh: master-1, run: kubeadm reset -f, timeout: 30s}
  - {ssh: master-2, run: kubeadm reset -f, timeout: 30s}
  - wait: 10s
  - {ssh: master-3, run: kubectl delete node master-1 master-2}
  - {ssh: master-3, run: ssh master-1 $(cat join) && ssh master-2 $(cat join)}
  - expect: {etcd: {healthy: 3}}
