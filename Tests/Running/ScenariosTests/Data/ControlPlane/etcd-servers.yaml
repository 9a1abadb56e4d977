# A stacked master's API server uses the members that its flag lists.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 3, workers: 0}
timeline:
  - ssh: master-1
    run: sed -i 's#--etcd-servers=.*#&,https://10.1.0.3:2379#' /etc/kubernetes/manifests/kube-apiserver.yaml
  - ssh: master-2
    run: sed -i 's#--etcd-servers=.*#--etcd-servers=https://10.1.0.2:2379#' /etc/kubernetes/manifests/kube-apiserver.yaml
  - wait: 40s
  - kubectl: create configmap before --server https://master-2:6443
  - fail: etcd/master-1
  - wait: 10s
  - kubectl: create configmap after --server https://master-1:6443
  - {kubectl: "get configmaps --server https://master-1:6443", output: after}
  - {kubectl: "get --raw /readyz --server https://master-2:6443", exitCode: 1, output: etcd failed}
  - heal: all
  - until: converged
