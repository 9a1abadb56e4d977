apiVersion: orrery/v1
kind: Scenario
metadata: {name: static-pods}
cluster: {masters: 1, workers: 1, flags: {kube-apiserver: {event-ttl: 2h}}}
timeline:
  - {kubectl: -n kube-system get pods -o wide, output: etcd-master-1}
  - expect: {pods: {namespace: kube-system, count: 9, ready: 9}}
  - {kubectl: -n kube-system describe pod kube-apiserver-master-1, output: --event-ttl=2h}
  - {kubectl: -n kube-system get configmap kubeadm-config -o yaml, output: "podSubnet: 10.244.0.0/16"}

  # Deleting a mirror pod restarts nothing.
  - kubectl: -n kube-system delete pod kube-scheduler-master-1
  - wait: 2s
  - expect: &leads {leader: kube-scheduler, is: master-1}
  - kubectl: &get -n kube-system get pod kube-scheduler-master-1 --no-headers
    output: 1/1   Running   0

  # Its status follows the process.
  - kill: process/master-1/kube-scheduler
  - wait: 3s
  - {kubectl: *get, output: 0/1   Running   1}
  - wait: 10s
  - {kubectl: *get, output: 1/1   Running   1}
  - fail: container/kube-system/kube-scheduler-master-1
  - wait: 3s
  - {kubectl: *get, output: CrashLoopBackOff}
  - {until: *leads, within: 1m}

  # The manifest decides whether it runs, also after a reboot.
  - {fail: process/master-1/kube-scheduler, how: remove-manifest}
  - wait: 3s
  - expect: &leaderless {leader: kube-scheduler, exists: false}
  - {kubectl: *get, exitCode: 1, output: NotFound}
  - fail: node/master-1
  - heal: node/master-1
  - wait: 1m
  - expect: *leaderless
  - expect: {pods: {namespace: kube-system, count: 8, ready: 8}}
  - heal: process/master-1/kube-scheduler
  - {until: *leads, within: 30s}
  - wait: 12s
  - {kubectl: *get, output: 1/1   Running   0}

  # The API server comes back without an API server.
  - {fail: process/master-1/kube-apiserver, how: remove-manifest}
  - {until: {apiserver: master-1, ready: false}, within: 2s}
  - heal: all
  - {until: {apiserver: master-1}, within: 10s}
  - wait: 30s
  - expect: {pods: {namespace: kube-system, count: 9, ready: 9}}

  # Only the kubelet restarts a crashed component.
  - fail: process/master-1/kubelet
  - kill: process/master-1/etcd
  - wait: 5s
  - expect: {etcd: {healthy: 0}}
  - heal: all
  - {until: {etcd: {healthy: 1}}, within: 10s}
