apiVersion: orrery/v1
kind: Scenario
metadata: {name: addons}
cluster:
  machines: [{name: master-1, role: master}, {name: worker-1, cpu: 1, pods: 2}]
timeline:
  # The worker's CPU and pod limit are all the user's.
  - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=0
  - kubectl: set resources deployment web --requests=cpu=500m
  - kubectl: scale deployment web --replicas=2
  - kubectl: expose deployment web --port=80
  - {until: &two {proxy: worker-1, service: web, endpoints: 2}, within: 30s}

  # Without its pod, kube-proxy leaves the rules as they are.
  - kubectl: label node worker-1 kubernetes.io/os-
  - {until: {pods: {namespace: kube-system, node: worker-1, count: 0, terminating: 0}}, within: 10s}
  - kubectl: scale deployment web --replicas=1
  - wait: 5s
  - expect: *two
  - kubectl: label node worker-1 kubernetes.io/os=linux
  - {until: {proxy: worker-1, service: web, endpoints: 1}, within: 10s}
  - kubectl: -n kube-system rollout restart daemonset kube-proxy
  - {kubectl: -n kube-system rollout status daemonset kube-proxy, timeout: 30s}

  # Names need CoreDNS.
  - kubectl: -n kube-system scale deployment coredns --replicas=0
  - wait: 5s
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: client}
      spec:
        terminationGracePeriodSeconds: 1
        initContainers:
          - name: wait
            image: busybox:1.28
            command: [sh, -c, "until nslookup web; do sleep 2; done"]
        containers: [{name: main, image: "nginx:1.27"}]
  - wait: 20s
  - expect: {pods: {name: client, ready: 0}}
  - kubectl: -n kube-system scale deployment coredns --replicas=1
  - {until: {pods: {name: client, ready: 1}}, within: 1m}

  - {kubectl: drain worker-1 --force, output: the real kubectl needs --ignore-daemonsets}
  - expect: {pods: {namespace: kube-system, node: worker-1, ready: 1}}
