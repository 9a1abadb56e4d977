apiVersion: orrery/v1
kind: Scenario
metadata: {name: behavior}
cluster: {masters: 1, workers: 1, seed: 3}
timeline:
- until: converged
- apply:
  - apiVersion: v1
    kind: Pod
    metadata:
      name: slow
      annotations:
        orrery/behavior: |
          startup: 20s  # loading
          ports: [8080]
          cpu: 900m
          logs:
          - "warming up: please wait"
    spec:
      containers:
      - name: app
        image: shop/cart:1
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}
        resources: {limits: {cpu: 500m, memory: 100Mi}}
  - apiVersion: v1
    kind: Pod
    metadata: {name: batch, annotations: {orrery/behavior.app: '{"runFor": "5s", "exitCode": 4}'}}
    spec: {restartPolicy: Never, containers: [{name: app, image: shop/cart:1}]}
  # Its probe depends on another pod.
  - apiVersion: v1
    kind: Pod
    metadata: {name: dependent}
    spec:
      containers:
      - name: app
        image: nginx:alpine
        readinessProbe: {exec: {command: [nc, -z, php, "80"]}, periodSeconds: 2}
- kubectl: create job report --image=shop/cart:1
- wait: 18s
- expect: {pods: {name: slow, count: 1, ready: 0}}
- expect: {pods: {name: slow, ready: 1}, within: 15s}
- {kubectl: logs slow, output: "warming up: please wait"}
- {kubectl: top pod slow, output: 500m}
- {kubectl: get pod batch -o yaml, output: "exitCode: 4"}
- {kubectl: get job report, output: Complete}
- kubectl: "annotate pod slow --overwrite 'orrery/behavior={memory: lots}'"
  exitCode: 1
  output: "memory: expected a quantity"
- kubectl: "annotate pod slow --overwrite 'orrery/behavior={memory: 1Gi}'"
- expect: {pods: {name: dependent, count: 1, ready: 0}}
- kubectl: run php --image=registry.k8s.io/hpa-example --port 80 --expose
- kubectl: run load --image=busybox -- sh -c 'while sleep 0.01; do wget -qO- http://php; done'
- wait: 45s
- {kubectl: get pod slow -o yaml, output: OOMKilled}
- expect: {pods: {name: dependent, ready: 1}}
- {kubectl: top pod php, output: php    5}
