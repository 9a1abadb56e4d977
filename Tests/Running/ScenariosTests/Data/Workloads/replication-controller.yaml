# Tests/Comparisons/workloads.py runs this file against a real control plane.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: replication-controller, title: A ReplicationController adopts and scales}
cluster: {masters: 1, workers: 2}
timeline:
  - kubectl: run stray --image=nginx --labels=app=web
  - apply:
      apiVersion: v1
      kind: ReplicationController
      metadata: {name: web}
      spec:
        replicas: 3
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: nginx, ports: [{containerPort: 80}]}]}
  - wait: 15s
  - kubectl: get rc web -o jsonpath='<{.metadata.labels} {.spec.selector} {.status}>'
    output: '<{"app":"web"} {"app":"web"} {"availableReplicas":3,"fullyLabeledReplicas":3,"observedGeneration":1,"readyReplicas":3,"replicas":3}>'
  - kubectl: get pod stray -o jsonpath='<{..ownerReferences[0].kind}>'
    output: <ReplicationController>
  - kubectl: expose rc web
  - kubectl: get service web -o jsonpath='<{.spec.selector.app} {..port}>'
    output: <web 80>
  - kubectl: scale rc web --replicas=2
  - wait: 8s
  - kubectl: get events --field-selector involvedObject.name=web -o jsonpath='<{.items[*].reason}>'
    output: <SuccessfulCreate SuccessfulCreate SuccessfulDelete>
  - kubectl: describe rc web
    output: 2 current / 2 desired
  - kubectl: delete rc web
  - wait: 8s
  - {kubectl: get pods, output: No resources found}
