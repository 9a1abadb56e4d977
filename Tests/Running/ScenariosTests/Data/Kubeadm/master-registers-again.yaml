# The role label and the taint come from kubeadm, and the kubelet does not bring them back.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: master-registers-again}
cluster: {masters: 1, workers: 0}
timeline:
  - until: converged
  - expect: {node: master-1, taint: node-role.kubernetes.io/control-plane}
  - kubectl: delete node master-1
  - {ssh: master-1, run: systemctl restart kubelet}
  - until: {node: master-1, condition: Ready, status: "True"}
  - expect: {node: master-1, taint: node-role.kubernetes.io/control-plane, present: false}
  - kubectl: get nodes -l !node-role.kubernetes.io/control-plane -o name
    output: node/master-1
  - {ssh: master-1, run: kubeadm init phase mark-control-plane}
  - expect: {node: master-1, taint: node-role.kubernetes.io/control-plane}
  - kubectl: get nodes -l node-role.kubernetes.io/control-plane -o name
    output: node/master-1
