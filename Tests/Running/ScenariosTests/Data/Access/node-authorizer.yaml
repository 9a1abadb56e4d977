# A kubelet may read a Secret only while one of its own pods refers to it.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: node-authorizer}
cluster: {masters: 1, workers: 1}
timeline:
  - until: converged
  - kubectl: create secret generic password
  - kubectl: get secret password --as system:node:worker-1 --as-group system:nodes
    exitCode: 1
    output: no relationship found
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          containers: [{name: web, image: nginx, envFrom: [{secretRef: {name: password}}]}]
  - until: {pods: {name: web, ready: 1}}
  - kubectl: get secret password --as system:node:worker-1 --as-group system:nodes
  - kubectl: delete secret password --as system:node:worker-1 --as-group system:nodes
    exitCode: 1
    output: can only read resources of this type
  - kubectl: get secret password --as system:node:master-1 --as-group system:nodes
    exitCode: 1
    output: no relationship found
