# The applications that drills break, each with the check that it works.

# An nginx Deployment $(app) behind a Service, and a bystander.
apiVersion: orrery/v1
kind: Sample
metadata: {name: web}
names:
  app: [checkout, catalog, search, billing, booking, orders, profile, tickets]
  bystander: [docs, wiki, status, blog]
  replicas: [3]
setup:
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: $(app), labels: {app: $(app)}}
        spec:
          replicas: $(replicas)
          selector: {matchLabels: {app: $(app)}}
          template:
            metadata: {labels: {app: $(app)}}
            spec:
              containers:
                - name: web
                  image: nginx:1.27
                  ports: [{name: http, containerPort: 80}]
                  readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 5}
                  resources: {requests: {cpu: 100m, memory: 64Mi}}
      - apiVersion: v1
        kind: Service
        metadata: {name: $(app), labels: {app: $(app)}}
        spec: {selector: {app: $(app)}, ports: [{port: 80, targetPort: 80}]}
  - kubectl: create deployment $(bystander) --image=httpd:2.4 --port=80
  - kubectl: expose deployment $(bystander)
  - until: {traffic: $(app), atLeast: 100}
  - until: {deployment: $(app), available: $(replicas)}
check:
  - {check: $(app) answers, that: {traffic: $(app), atLeast: 100}, requests: true}
  - check: $(app) has all its replicas, up to date
    that: {value: {rolledOut: deployment/$(app)}, atLeast: $(replicas)}
---
# A Deployment $(client) that calls $(app) by name, and logs the result.
apiVersion: orrery/v1
kind: Sample
metadata: {name: client}
uses: [web]
names:
  client: [storefront, gateway, portal, mobile-api]
setup:
  - kubectl: >
      create deployment $(client) --image=busybox:1.36 -- sh -c
      'trap exit TERM; while true; do wget -q -T 2 -O /dev/null http://$(app) && echo "$(app): ok"; sleep 10; done'
  - until: {deployment: $(client), available: 1}
check:
  - check: $(client) reaches $(app)
    requests: true
    run:
      - {kubectl: exec deploy/$(client) -- wget -q -T 1 -O- http://$(app), output: nginx, timeout: 3s}
---
# A StatefulSet $(db) of one pod, with a file on its volume that must survive.
apiVersion: orrery/v1
kind: Sample
metadata: {name: database}
names:
  db: [ledger, sessions, inventory, accounts]
setup:
  - apply:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: $(db)}
        spec:
          serviceName: $(db)
          selector: {matchLabels: {app: $(db)}}
          template:
            metadata: {labels: {app: $(db)}}
            spec:
              containers:
                - {name: db, image: "redis:7.4", volumeMounts: [{name: data, mountPath: /data}]}
          volumeClaimTemplates:
            - metadata: {name: data}
              spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      - apiVersion: v1
        kind: Service
        metadata: {name: $(db)}
        spec: {selector: {app: $(db)}, ports: [{port: 6379}]}
  - until: {traffic: $(db), atLeast: 100}
  - kubectl: exec $(db)-0 -- sh -c 'echo 4711 > /data/records'
check:
  - {check: $(db) answers, that: {traffic: $(db), atLeast: 100}, requests: true}
  - check: $(db) has its data
    run:
      - {kubectl: exec $(db)-0 -- cat /data/records, output: "4711", timeout: 3s}
---
# Like web, but a rollout stops the old pods first, so a bad release is an outage.
apiVersion: orrery/v1
kind: Sample
metadata: {name: fragile-web}
uses: [web]
setup:
  - kubectl: >
      patch deployment $(app) -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
---
# A Deployment $(agent) that lists pods through the API, as the ServiceAccount $(agent).
apiVersion: orrery/v1
kind: Sample
metadata: {name: agent}
names:
  agent: [monitor, discovery, exporter, auditor]
setup:
  - kubectl: create serviceaccount $(agent)
  - kubectl: create role pod-reader --verb=get,list --resource=pods
  - kubectl: create rolebinding $(agent) --role=pod-reader --serviceaccount=default:$(agent)
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(agent)}
      spec:
        selector: {matchLabels: {app: $(agent)}}
        template:
          metadata: {labels: {app: $(agent)}}
          spec:
            serviceAccountName: $(agent)
            containers:
              - name: agent
                image: bitnami/kubectl
                command: [sh, -c, "trap exit TERM; while true; do kubectl get pods; sleep 20; done"]
  - until: {deployment: $(agent), available: 1}
check:
  - check: $(agent) sees the pods
    run:
      - {kubectl: exec deploy/$(agent) -- kubectl get pods, output: Running, timeout: 3s}
keep:
  - check: $(agent) must only read pods
    that: {user: "system:serviceaccount:default:$(agent)", canOnly: [get pods, list pods, watch pods]}
  - check: Other pods must not see the pods
    that: {user: "system:serviceaccount:default:default", cannot: list pods}
---
# Like web, and every node is Ready.
apiVersion: orrery/v1
kind: Sample
metadata: {name: nodes}
uses: [web]
check:
  - {check: All four nodes are Ready, that: {value: {nodes: ready}, is: 4}}
---
# Like web, and the control plane carries out a change.
apiVersion: orrery/v1
kind: Sample
metadata: {name: control-plane}
uses: [web]
cluster: {masters: 1, workers: 2}
names:
  manifests: [/etc/kubernetes/manifests]
  etcdctl:
    - >-
      etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt
      --key=/etc/kubernetes/pki/etcd/server.key
check:
  - check: A scale-up gets its new pod
    run:
      - {kubectl: scale deployment $(bystander) --replicas=2, timeout: 2s}
      - {until: {deployment: $(bystander), available: 2}, timeout: 8s}
---
# Like control-plane, with three masters behind the load balancer.
apiVersion: orrery/v1
kind: Sample
metadata: {name: three-masters}
uses: [control-plane]
cluster: {masters: 3, workers: 2}
check:
  - check: Three commands in a row succeed, each within 0.3 s
    run:
      - {kubectl: create configmap probe-1, timeout: 300ms}
      - {kubectl: create configmap probe-2, timeout: 300ms}
      - {kubectl: create configmap probe-3, timeout: 300ms}
---
# Like control-plane, with a ConfigMap that only a backup can bring back.
apiVersion: orrery/v1
kind: Sample
metadata: {name: licence}
uses: [control-plane]
names:
  key: [7Q4-K2X, M81-ZP3, 5TT-90B, C6W-1HD]
check:
  - check: The ConfigMap licence has its current key
    run:
      - {kubectl: get configmap licence -o yaml, output: $(key), timeout: 2s}
