# An API server without etcd leaves the rotation, is killed, and cannot start.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 3, workers: 1}
timeline:
  - until: converged
  - fail: etcd/master-1
  - wait: 15s
  - {kubectl: create configmap a, timeout: 1s}
  - {kubectl: create configmap b, timeout: 1s}
  - {kubectl: create configmap c, timeout: 1s}
  - wait: 50s
  - {ssh: master-1, run: "curl -sk https://127.0.0.1:6443/livez", output: "[-]etcd failed"}
  - wait: 25s
  - {ssh: master-1, run: "curl -sk https://127.0.0.1:6443/livez", exitCode: 7}
  - wait: 75s
  - ssh: master-1
    run: crictl logs $(crictl ps -aq --name kube-apiserver | head -1) 2>&1 | tail -n 1
    output: "error creating storage factory: context deadline exceeded"
  - expect: {node: worker-1, condition: Ready, status: "True"}
  - heal: etcd/master-1
  - {expect: {apiserver: master-1, ready: true}, within: 30s}
  - expect: {pods: {namespace: kube-system, name: kube-apiserver-master-1, ready: 1}}
    within: 1m
