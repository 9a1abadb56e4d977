# A setting acts, or says where it was made that it does not.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 1}
timeline:
  - ssh: master-1
    run: |
      cd /etc/kubernetes
      echo 'clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}' >own.yaml
      sed -i -e 's#--kubeconfig=.*#--config=/own.yaml#' \
        -e 's#^    volumeMounts:#&\n    - {name: own, mountPath: /own.yaml}#' \
        -e 's#^  volumes:#&\n  - {name: own, hostPath: {path: /etc/kubernetes/own.yaml}}#' manifests/kube-scheduler.yaml
    output: "not simulated: the effect of --config=/own.yaml"
  - wait: 40s
  - {kubectl: logs -n kube-system kube-scheduler-master-1, output: Successfully acquired lease}
  - {ssh: master-1, run: "echo 'profiles: []' >>/etc/kubernetes/own.yaml", output: which --config names}
  - ssh: master-1
    run: kubectl apply -f /etc/kubernetes/manifests/kube-apiserver.yaml
    output: kube-apiserver is not simulated outside a master's static pod
  - ssh: master-1
    run: |
      edit() { kubectl -n kube-system get cm kubeadm-config -o yaml | sed "$1" | kubectl replace -f - 2>&1; }
      edit s/10.0.0.10/example.org/ | grep 'moving controlPlaneEndpoint' &&
        test "$(edit /controlPlaneEndpoint/d)" = "configmap/kubeadm-config replaced"
  - kubectl: patch -n kube-system ds kube-proxy --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/command/-","value":"--proxy-mode=ipvs"}]'
    output: --proxy-mode=ipvs on kube-proxy is not simulated
  - {ssh: worker-1, run: sed -i /clusterDomain/d /var/lib/kubelet/config.yaml, output: leaving clusterDomain out}
  - ssh: master-1
    run: |
      sed -i 's/^    name: kube-scheduler/&\n    env: [{name: GOGC, value: "50"}]/' /etc/kubernetes/manifests/kube-scheduler.yaml
    output: the effect of the variable GOGC
  - ssh: master-1
    run: sed -i '/^    - etcd$/a\    - --feature-gates=LeaseCheckpoint=true' /etc/kubernetes/manifests/etcd.yaml
    output: the effect of --feature-gates=LeaseCheckpoint=true
