apiVersion: orrery/v1
kind: Scenario
metadata: {name: node-tools}
cluster: {masters: 1, workers: 1}
timeline:
  - until: converged
  - {kubectl: -n kube-system exec etcd-master-1 -- etcd --version, output: "etcd Version: 3.6"}
  - {ssh: master-1, run: kubectl -n kube-system exec etcd-master-1 -- etcd --version, output: etcd Version}
  - kubectl: run front --image=nginx --port=80 --expose
  - kubectl: patch service front -p '{"spec":{"internalTrafficPolicy":"Local"}}'
  - until: {pods: {name: front, ready: 1}}
  - wait: 5s
  - {ssh: master-1, run: iptables-save | grep 'front has no local endpoints', output: -j DROP}
  - {ssh: worker-1, run: iptables-save | grep 'front cluster IP', output: -j KUBE-SVL-}
  - {ssh: worker-1, run: echo nameserver 192.0.2.53 > /etc/resolv.conf, output: not simulated}
  - {ssh: master-1, run: mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/}
  - wait: 20s
  - ssh: worker-1
    run: |
      first=$(journalctl -u kubelet | grep 'ensure lease' | head -1)
      sleep 240
      journalctl -u kubelet | grep -F "$first" && journalctl -u kubelet | grep orrery
    output: not simulated
