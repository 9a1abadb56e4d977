apiVersion: orrery/v1
kind: Scenario
metadata: {name: skew}
cluster: {masters: 1, workers: 1, version: 1.35}
timeline:
  - {ssh: master-1, run: kubeadm upgrade apply v1.36.2, exitCode: 1, output: (36 > 35)}
  - {ssh: master-1, run: kubeadm upgrade apply v1.37.0 -f, exitCode: 1, output: only 1 minor version}
  - ssh: master-1
    run: apt-get update && apt-get install -y kubeadm=1.36.1-1.1
    exitCode: 100
    output: Version '1.36.1-1.1' for 'kubeadm' was not found
  - ssh: master-1
    run: |
      sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list
      apt-get update -qq && apt-get install -y kubeadm=1.36.1-1.1
    exitCode: 100
    output: Held packages were changed
  - {ssh: master-1, run: apt-mark unhold kubeadm; apt install -y kubeadm=1.36.1-1.1; dpkg -l, output: "ii    kubeadm   1.36.1-1.1"}
  - {ssh: master-1, run: kubeadm upgrade apply v1.36.2, exitCode: 1, output: Upgrade kubeadm first}
  - {ssh: master-1, run: kubeadm upgrade apply v1.36.1, exitCode: 1, output: won't proceed}
  - {ssh: master-1, run: kubeadm upgrade apply v1.36.1 --dry-run, exitCode: 126, output: not simulated}
  - {ssh: master-1, run: kubeadm upgrade node, output: "The cluster is at v1.35.6, so this node stays there"}

  # A kubelet that is too new, then one that is too old.
  - ssh: worker-1
    run: |
      sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list
      apt-get update && apt-get install -y --allow-change-held-packages kubelet
      kubelet --version; kubeadm upgrade node
    output: the kubelet version is higher than the control plane version
  - ssh: worker-1
    run: |
      sed -i s/v1.36/v1.32/ /etc/apt/sources.list.d/kubernetes.list
      apt-get update && apt-get install -y --allow-downgrades 'kubelet=1.32.*'
      systemctl restart kubelet; sleep 5
  - {kubectl: get node worker-1, output: v1.32.13}
  - {ssh: master-1, run: kubeadm upgrade apply v1.36.1, exitCode: 1, output: "too old that have these versions [v1.32.13]"}

  # Without a kubelet, no manifest takes effect, and the node soon fails the health check.
  - ssh: master-1
    run: systemctl stop kubelet; kubeadm upgrade apply v1.36.1 --force --etcd-upgrade=false
    exitCode: 1
    output: tried to recover everything
  - {ssh: master-1, run: grep image /etc/kubernetes/manifests/kube-apiserver.yaml, output: v1.35.6}
  - {ssh: master-1, run: kubeadm upgrade plan, exitCode: 1, output: "NotReady control-planes in the cluster: [master-1]"}
  - {ssh: master-1, run: systemctl start kubelet}
