apiVersion: orrery/v1
kind: Scenario
metadata: {name: tokens}
cluster: {masters: 1, workers: 1}
timeline:
  - {ssh: master-1, run: kubeadm token create abcdef.0123456789abcdef --ttl 30s}
  - {ssh: master-1, run: kubeadm init phase upload-certs --upload-certs}
  - {ssh: master-1, run: kubeadm token list, output: Proxy for managing TTL}
  - {kubectl: -n kube-public get configmap cluster-info -o yaml, output: jws-kubeconfig-abcdef}
  - wait: 35s
  - {kubectl: -n kube-system get secret bootstrap-token-abcdef, exitCode: 1}
  - {ssh: master-1, run: kubectl -n kube-public get cm cluster-info -o yaml | grep jws, exitCode: 1}
  # The certificates go with the token that owns them.
  - kubectl: -n kube-system get secret kubeadm-certs
  - kubectl: -n kube-system delete secrets --field-selector type=bootstrap.kubernetes.io/token
  - wait: 2s
  - {kubectl: -n kube-system get secret kubeadm-certs, exitCode: 1}
  # Without the two controllers, an old signature stays and no new one comes.
  - {ssh: master-1, run: kubeadm token create oldold.0123456789abcdef --ttl 20s}
  - ssh: master-1
    run: sed -i /--controllers=/d /etc/kubernetes/manifests/kube-controller-manager.yaml
  - wait: 40s
  - kubectl: -n kube-system get secret bootstrap-token-oldold
  - {ssh: master-1, run: kubeadm token create newnew.0123456789abcdef --print-join-command > join}
  - {ssh: worker-1, run: kubeadm reset -f}
  - kubectl: delete node worker-1
  - {ssh: master-1, run: ssh worker-1 $(sed s/newnew/oldold/ join), exitCode: 1, output: Unauthorized}
  - {ssh: master-1, run: ssh worker-1 $(cat join), exitCode: 1, output: could not find a JWS signature}
  - ssh: master-1
    run: sed -i '/^    - kube-controller-manager/a\    - --controllers=*,bootstrapsigner,-csrcleaner' /etc/kubernetes/manifests/kube-controller-manager.yaml
    output: "not simulated: the effect of switching off certificatesigningrequest-cleaner-controller"
  # A setting that does not act is named.
  - ssh: master-1
    run: kubectl -n kube-system get cm kubeadm-config -o yaml | sed s/cluster.local/example.org/ | kubectl replace -f -
    output: settings in kubeadm-config is not simulated
  - ssh: master-1
    run: ssh worker-1 $(cat join)
    output: "not simulated: the effect of networking.dnsDomain in kubeadm-config"
  - until: converged
