apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L23
  title: A cluster from bare machines
  description: Build a cluster with kubeadm, and say what each step adds.
  minutes: 12
  level: advanced
cluster: {masters: 1, workers: 2, bare: true, turns: true}
scenes:
  - title: Packages
    stage: [masters, workers, api-server, etcd, scheduler, controller-manager, kubelet, runtime,
      node-status]
    focus: kubelet
    say: >
      These machines have only an operating system. Each needs a container runtime, the kubelet,
      kubeadm and kubectl.
    run:
      - ssh: workstation
        run: |
          for n in master-1 worker-1 worker-2; do ssh $n <<'END'
          R=https://pkgs.k8s.io/core:/stable:/v1.36/deb
          curl -fsSL $R/Release.key | gpg --dearmor -o /etc/apt/keyrings/kubernetes.gpg
          echo "deb [signed-by=/etc/apt/keyrings/kubernetes.gpg] $R/ /" > /etc/apt/sources.list.d/kubernetes.list
          apt-get update && apt-get install -y containerd kubelet kubeadm kubectl
          END
          done
    explain: containerd runs. The kubelet does not, because nobody has told it what to do yet.

  - title: Preflight checks
    spoilers: [run]
    focus: master-1
    say: A fresh machine has swap on, and does not forward packets. We try kubeadm init anyway.
    predict:
      question: What happens?
      options: [It builds the cluster, It stops before it changes anything, It repairs both]
      answer: b
      feedback:
        a: Pods on different nodes could not reach each other.
        c: kubeadm checks the machine, but never configures it.
    run:
      - {ssh: master-1, run: kubeadm init, exitCode: 1, output: ip_forward}
      - {check: Nothing was started, that: {value: {apiServers: ready}, is: 0}}
      - ssh: workstation
        run: for n in master-1 worker-1 worker-2; do ssh $n 'swapoff -a; sysctl -w net.ipv4.ip_forward=1'; done
    explain: >
      Forwarding is an error. Swap is only a warning, but the kubelet would not start with it. We
      have changed both.

  - title: kubeadm init
    focus: [NotReady, etcd]
    say: >
      kubeadm writes certificates and four static pod manifests, and starts the kubelet. The kubelet
      runs those pods, and etcd elects its only member.
    predict:
      question: Once the API server answers, is master-1 Ready?
      options: ["Yes", "No, it lacks a pod network"]
      answer: b
      feedback:
        a: The control plane uses the machine's own network, but other pods would have none.
    run:
      - {ssh: master-1, run: kubeadm init --pod-network-cidr=10.244.0.0/16}
      - wait: 10s
      - {check: master-1 is NotReady, that: {node: master-1, condition: Ready, status: "False"}}
    explain: The kubelet reports that there is no network configuration, and CoreDNS waits for one.

  - title: A pod network
    spoilers: [title, say]
    focus: master-1
    say: A network add-on is a DaemonSet. Its pod puts a CNI configuration on each node. We apply flannel.
    run:
      - kubectl: apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
      - {check: master-1 is Ready, that: {node: master-1, condition: Ready, status: "True"}, within: 2m}
      - {check: CoreDNS runs, that: {deployment: coredns, namespace: kube-system, available: 2}, within: 2m}
    explain: The node is Ready, and CoreDNS has its addresses.

  - title: Join a worker
    stage: {add: [kube-proxy]}
    focus: worker-1
    setup:
      - ssh: workstation
        run: ssh worker-2 `ssh master-1 kubeadm token create --print-join-command`
      - {until: {node: worker-2, condition: Ready, status: "True"}, within: 2m}
    say: A token lets a machine ask for its own certificate. worker-2 has joined already.
    task: Join worker-1. Type :ssh master-1 kubeadm token create --print-join-command, and run what it prints on worker-1.
    hints:
      - Put :ssh worker-1 before the command that was printed.
    solution:
      - ssh: workstation
        run: ssh worker-1 `ssh master-1 kubeadm token create --print-join-command`
    run:
      - {check: worker-1 is Ready, that: {node: worker-1, condition: Ready, status: "True"}, within: 2m}
    explain: Its kubelet registered, and the DaemonSets gave it kube-proxy and the pod network.
