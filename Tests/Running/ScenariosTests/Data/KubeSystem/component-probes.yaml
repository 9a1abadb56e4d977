# The kubelet probes components as their manifests say, and spares one that the user has paused.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 0}
timeline:
  - until: converged
  - {fail: process/master-1/kube-controller-manager, how: pause}
  - {ssh: master-1, run: "sed -i 's|/readyz|/ready|' /etc/kubernetes/manifests/kube-scheduler.yaml"}
  - wait: 30s
  - expect: {pods: {namespace: kube-system, name: kube-scheduler-master-1, ready: 0}}
  - {kubectl: get events -n kube-system, output: "Readiness probe failed: HTTP probe failed with statuscode: 403"}
  - ssh: master-1
    run: "sed -i 's|port: probe-port|port: 1|; s|failureThreshold: 24|failureThreshold: 2|' /etc/kubernetes/manifests/kube-scheduler.yaml"
  - wait: 25s
  - {kubectl: get events -n kube-system, output: "kube-scheduler failed startup probe, will be restarted"}
  - wait: 2m
  - {kubectl: logs -n kube-system kube-controller-manager-master-1, output: stays paused}
  - expect:
      field:
        kind: pod
        namespace: kube-system
        name: kube-controller-manager-master-1
        path: status.containerStatuses[0].restartCount
        equals: 0
  - {ssh: master-1, run: "sed -i 's|/livez$|/livez?exclude=etcd|' /etc/kubernetes/manifests/kube-apiserver.yaml"}
  - wait: 20s
  - fail: etcd/master-1
  - wait: 2m
  - {kubectl: get --raw /livez/ping, output: ok}
