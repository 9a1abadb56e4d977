apiVersion: orrery/v1
kind: Scenario
metadata: {name: rejoin-worker}
cluster: {masters: 1, workers: 1}
timeline:
  - kubectl: create deployment web --image=nginx:1.27 --port=80
  - kubectl: expose deployment web
  - until: {traffic: web, atLeast: 100}
  - ssh: master-1
    run: |
      set -e
      kubeadm token create abcdef.0123456789abcdef --print-join-command > join
      kubeadm token create oldold.0123456789abcdef --ttl 1s
      scp join worker-1:/root/join
      kubeadm token list
    output: abcdef.0123456789abcdef   23h
  - kubectl: -n kube-system get secret bootstrap-token-abcdef
    output: bootstrap.kubernetes.io/token
  - {ssh: worker-1, run: sh join, exitCode: 1, output: "[ERROR Port-10250]"}
  - {ssh: worker-1, run: kubeadm reset, exitCode: 1, output: aborted reset operation}
  - {ssh: worker-1, run: echo y | sudo kubeadm reset, output: Stopping the kubelet service}
  - expect: {traffic: web, atMost: 0}
  - {ssh: worker-1, run: sh join, exitCode: 1, output: status "Ready" already exists}
  - {ssh: worker-1, run: sed s/.0123/.9999/ join | sh, exitCode: 1, output: failed to verify JWS}
  - {ssh: worker-1, run: "sed s/sha256:/sha256:0/ join | sh", exitCode: 1, output: are pinned}
  - {ssh: worker-1, run: "kubeadm join 10.0.0.1:6443", exitCode: 1, output: must be set}
  - ssh: worker-1
    run: sed s/abcdef/oldold/ join | sh
    exitCode: 1
    output: could not find a JWS signature in the cluster-info ConfigMap for token ID "oldold"
  - expect: {node: worker-1, condition: Ready, status: Unknown}
  - kubectl: delete node worker-1
  - {ssh: worker-1, run: sudo sh join, output: This node has joined the cluster}
  - until: converged
  - expect: {traffic: web, atLeast: 100}
  - {ssh: master-1, run: kubeadm token delete abcdef, output: token "abcdef" deleted}
  - {kubectl: -n kube-system get secret bootstrap-token-abcdef, exitCode: 1}
