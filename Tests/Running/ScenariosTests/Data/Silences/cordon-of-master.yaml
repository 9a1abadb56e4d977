# Tries: a cordon only keeps new pods away, as kubeadm's taint on a master does
# Tries: a drain cordons the node, and leaves static pods and those of DaemonSets
# Tries: static pods and kube-proxy tolerate the taint
# Tries: the kubelet evicts no static pod, and no other critical one
apiVersion: orrery/v1
kind: Scenario
metadata: {name: cordon-of-master}
cluster: {masters: 1, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - kubectl: cordon master-1
  - kubectl: scale deployment web --replicas=4
  - expect: {within: 1m, pods: {selector: app=web, ready: 4}}
  - expect: {pods: {selector: app=web, node: master-1, count: 0}}
  - kubectl: drain master-1 --ignore-daemonsets
  - kubectl: taint nodes master-1 trial=yes:NoExecute
  - {fail: node/master-1, how: memory-pressure}
  - wait: 6m
  - expect: {pods: {namespace: kube-system, selector: tier=control-plane, node: master-1, ready: 5}}
  - expect: {pods: {namespace: kube-system, selector: k8s-app=kube-proxy, node: master-1, ready: 1}}
  - expect: {event: {reason: Evicted, namespace: kube-system, present: false}}
  - kubectl: create configmap still-works
