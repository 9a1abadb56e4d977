# The master that leads everything loses power, then a second one: with one of three etcd members
# writes fail, while pods and kube-proxy rules live on. After healing everything converges.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: lose-the-leader, title: The master that leads everything loses power}
cluster: {masters: 3, workers: 3, etcd: stacked, seed: 42}
timeline:
  - apply: k8s/shop.yaml
  - until: converged
  # Make master-3 lead everything: etcd's leadership can be handed over, the others' only won.
  - etcdctl: move-leader 9666904b97065604
  - until: {leader: etcd, is: master-3}
    timeout: 30s
  - fail: process/master-1/kube-controller-manager
  - fail: process/master-2/kube-controller-manager
  - fail: process/master-1/kube-scheduler
  - fail: process/master-2/kube-scheduler
  - until: {leader: kube-controller-manager, is: master-3}
    timeout: 40s
  - until: {leader: kube-scheduler, is: master-3}
    timeout: 40s
  - heal: all
  - until: {etcd: {healthy: 3}}
  - wait: 30s
  - expect: {leader: etcd, is: master-3}
  - expect: {leader: kube-controller-manager, is: master-3}
  - expect: {leader: kube-scheduler, is: master-3}
  # A write just before the plug is pulled must outlive it.
  - kubectl: create deployment witness --image=nginx:1.27 --replicas=1
  - fail: node/master-3
  - expect: {leader: etcd, exists: false}
  - until: {leader: etcd}
    timeout: 2500ms
  - wait: 9s
  - expect: {leader: kube-controller-manager, exists: false}
  - expect: {leader: kube-scheduler, exists: false}
  - until: {leader: kube-controller-manager}
    timeout: 14s
  - until: {leader: kube-scheduler}
    timeout: 12s
  - expect: {object: {kind: deployment, name: witness}}
  - expect: {pods: {selector: app=shop, ready: 6}}
  - kubectl: scale deployment shop --replicas=7
  - until: {pods: {selector: app=shop, ready: 7}}
    timeout: 60s
  # With one member of three nothing is written any more; what runs goes on running.
  - fail: node/master-2
  - until: {etcd: {quorum: false}}
    timeout: 10s
  # The last API server fails /healthz, so the load balancer has nowhere to send the write.
  - wait: 20s
  - kubectl: scale deployment shop --replicas=9
    exitCode: 1
    output: EOF
  - wait: 2m
  - expect: {pods: {selector: app=shop, ready: 7}}
  - expect: {proxy: worker-1, service: shop, endpoints: 7}
  - heal: all
  - until: {etcd: {healthy: 3}}
    timeout: 60s
  - until: converged
  - expect: {pods: {selector: app=shop, ready: 7}}
  - expect: {object: {kind: deployment, name: witness}}
