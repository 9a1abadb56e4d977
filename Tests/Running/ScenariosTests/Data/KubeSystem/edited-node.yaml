apiVersion: orrery/v1
kind: Scenario
metadata: {name: edited-node}
cluster: {masters: 1, workers: 1}
timeline:
  # A component's mirror pod follows its manifest.
  - ssh: master-1
    run: sed -i 's|/kube-scheduler:|/kube-sheduler:|' /etc/kubernetes/manifests/kube-scheduler.yaml
  - wait: 5s
  - {kubectl: &get -n kube-system get pod kube-scheduler-master-1 --no-headers, output: ImagePull}
  - kubectl: -n kube-system describe pod kube-scheduler-master-1
    output: Failed to pull image
  - ssh: master-1
    run: sed -i 's/sheduler/scheduler/; s/--leader-elect=/--leader-elekt=/' /etc/kubernetes/manifests/kube-scheduler.yaml
  - wait: 20s
  - {kubectl: *get, output: CrashLoopBackOff}
  - {ssh: master-1, run: sed -i s/elekt/elect/ /etc/kubernetes/manifests/kube-scheduler.yaml}
  # Its startup probe first runs after ten seconds.
  - wait: 25s
  - {kubectl: *get, output: 1/1   Running   0}

  # New pods need a CNI configuration.
  - {ssh: worker-1, run: mv /etc/cni/net.d /tmp}
  - wait: 15s
  - {kubectl: describe node worker-1, output: cni plugin not initialized}
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {nodeName: worker-1, containers: [{name: web, image: "nginx:1.27"}]}
  - wait: 5s
  - {kubectl: describe pod web, output: NetworkNotReady}
  - {ssh: worker-1, run: mv /tmp/net.d /etc/cni}
  - {until: {pods: {name: web, ready: 1}}, within: 30s}
