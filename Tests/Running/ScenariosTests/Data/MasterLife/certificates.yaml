apiVersion: orrery/v1
kind: Scenario
metadata: {name: certificates}
cluster: {masters: 1, workers: 1}
timeline:
  - until: converged
  - {ssh: master-1, run: "scp /etc/kubernetes/admin.conf worker-1:/root/admin.conf"}
  - {fail: clock/worker-1, offset: -4m}
  - {ssh: worker-1, run: kubectl --kubeconfig admin.conf get nodes}
  - {fail: clock/worker-1, offset: -1h}
  - {ssh: worker-1, run: kubectl --kubeconfig admin.conf get nodes, exitCode: 1, output: is before}
  - heal: all
  # The running server ignores a certificate until the key file matches it.
  - ssh: master-1
    run: cd /etc/kubernetes/pki; cp front-proxy-client.crt apiserver.crt; sleep 1; kubectl get nodes
  - ssh: master-1
    run: cd /etc/kubernetes/pki; cp front-proxy-client.key apiserver.key; sleep 1; kubectl get nodes
    exitCode: 1
    output: signed by unknown authority
  - {ssh: master-1, run: kubeadm certs renew apiserver; sleep 1; kubectl get nodes}
  - ssh: master-1
    run: |
      sed -i 's#pki/apiserver.key#pki/sa.key#' /etc/kubernetes/manifests/kube-apiserver.yaml
      sleep 5
      crictl logs $(crictl ps -aq --name kube-apiserver | head -1)
    output: private key does not match public key
