# kubernetes.io, "Certificate Management with kubeadm": manual renewal.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: certificates}
cluster: {masters: 1, workers: 1}
timeline:
  - {ssh: master-1, run: sudo kubeadm certs check-expiration, output: 364d}
  - {fail: node/master-1, how: expire-certs}
  - wait: 20s
  - {kubectl: get nodes, exitCode: 1, output: certificate has expired}
  - {ssh: master-1, run: kubectl get nodes, exitCode: 1, output: certificate has expired}
  - {ssh: master-1, run: sudo kubeadm certs check-expiration, output: <invalid>}
  - {ssh: master-1, run: sudo kubeadm certs renew all, output: Done renewing certificates}
  - {ssh: master-1, run: sudo kubeadm certs check-expiration | grep invalid, exitCode: 1}
  # The API server serves the new one without a restart.
  - wait: 10s
  - {kubectl: get nodes, output: master-1}
  - ssh: master-1
    run: |
      sudo mkdir /tmp/manifests
      sudo mv /etc/kubernetes/manifests/*.yaml /tmp/manifests/
      sleep 20
      sudo mv /tmp/manifests/*.yaml /etc/kubernetes/manifests/
      sleep 20
  - {kubectl: get nodes, output: master-1}
  - {ssh: master-1, run: kubectl get nodes, exitCode: 1, output: Unauthorized}
  - ssh: master-1
    run: |
      echo y | sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
      sudo chown $(id -u):$(id -g) $HOME/.kube/config
      kubectl get nodes
    output: worker-1
  - kubectl: create deployment web --image=nginx:1.27
  - {until: {pods: {selector: app=web, ready: 1}}, within: 2m}
  - {ssh: master-1, run: kubeadm certs renew apiserver, output: serving the Kubernetes API renewed}
  - {ssh: master-1, run: kubeadm certs renew api, exitCode: 1, output: invalid subcommand}
