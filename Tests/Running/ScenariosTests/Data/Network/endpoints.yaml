# The objects and their order are those of kube-controller-manager 1.34, which emits no events here.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: endpoints}
cluster: {masters: 1, workers: 1, seed: 3}
timeline:
  - until: converged
  - {kubectl: get ep kubernetes, output: ":6443"}
  - {kubectl: get ep, output: v1 Endpoints is deprecated}
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec:
        hostname: h
        subdomain: web
        containers:
          - {name: c, image: nginx, readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 10}}
  - kubectl: expose pod web --port 80 -l app=web
  - kubectl: expose pod web --name headless --cluster-ip None
  - kubectl: expose pod web --name named --port 80 --target-port x
  - {kubectl: get ep web, output: <none>}
  - until: {field: {kind: ep, name: web, path: "subsets[0].notReadyAddresses[0].hostname", equals: h}}
  - until: {field: {kind: ep, name: web, path: "subsets[0].addresses[0].targetRef.name", equals: web}}
  - kubectl: get ep web -o jsonpath={.metadata.labels}{.subsets[*].ports}
    output: '{"app":"web","endpoints.kubernetes.io/managed-by":"endpoint-controller"}[{"port":80,"protocol":"TCP"}]'
  - {kubectl: get ep -l service.kubernetes.io/headless, output: "headless   10.244."}
  - {kubectl: get ep named, output: <none>}
  - kubectl: delete ep web --wait=false
  - expect: {field: {kind: ep, name: web, path: "subsets[0].addresses[0].ip"}, within: 1s}
  - kubectl: delete pod web --wait=false
  - expect: {field: {kind: ep, name: web, path: subsets, exists: false}, within: 1s}
  - kubectl: delete svc web
  - expect: {object: {kind: ep, name: web, present: false}, within: 1s}

  # Hand-written Endpoints are mirrored, and go with their Service.
  - apply:
      - {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {ports: [{port: 5432}]}}
      - apiVersion: v1
        kind: Endpoints
        metadata: {name: db, labels: {a: b}}
        subsets:
          - addresses: [{ip: 192.0.2.9}, {ip: 192.0.2.5, hostname: h}]
            notReadyAddresses: [{ip: 192.0.2.7}]
            ports: [{port: 5432}]
  - wait: 2s
  - kubectl: get endpointslices -l a=b -o jsonpath='{..addresses[0]} {..ready} {..ownerReferences[0].kind}'
    output: 192.0.2.5 192.0.2.9 192.0.2.7 true true false Endpoints
  - kubectl: patch ep db --type json -p '[{"op":"remove","path":"/subsets/0/addresses/0"}]'
  - expect: {endpoints: db, ready: 1, within: 2s}
  - kubectl: delete svc db
  - wait: 2s
  - {kubectl: "get ep,endpointslices -l a=b", output: No resources found}
  - expect: {event: {kind: ep, present: false}}
