# Tests/Comparisons/workloads.py runs this file against a real control plane.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: stateful-set-policies, title: Parallel pods and a broken rollout}
cluster: {masters: 1, workers: 2}
timeline:
  - apply:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: ordered}
        spec:
          replicas: 2
          selector: {matchLabels: {app: ordered}}
          template:
            metadata: {labels: {app: ordered}}
            spec: {nodeSelector: {disk: none}, containers: [{name: c, image: nginx}]}
      - &parallel
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: parallel}
        spec:
          replicas: 2
          ordinals: {start: 5}
          podManagementPolicy: Parallel
          selector: {matchLabels: {app: parallel}}
          template:
            metadata: {labels: {app: parallel}}
            spec: {nodeSelector: {disk: none}, containers: [{name: c, image: nginx}]}
  - wait: 5s
  - kubectl: get pods -o jsonpath='<{.items[*].metadata.name}>'
    output: <ordered-0 parallel-5 parallel-6>
  # Orphaned pods and revisions are adopted again.
  - kubectl: delete sts parallel --cascade=orphan
  - apply: *parallel
  - wait: 5s
  - kubectl: get pods,controllerrevisions -l app=parallel -o jsonpath='<{..ownerReferences[*].name}>'
    output: <parallel parallel parallel>
  # A repaired template does not replace the broken pod of an ordered set.
  - kubectl: patch sts ordered -p '{"spec":{"minReadySeconds":3,"template":{"spec":{"nodeSelector":null}}}}'
  - wait: 10s
  - kubectl: get pods -l app=ordered -o jsonpath='<{..phase}>'
    output: <Pending>
  - kubectl: delete pod ordered-0
  - kubectl: rollout status sts/ordered
  - kubectl: rollout restart sts/ordered
  - kubectl: rollout status sts/ordered
  - kubectl: get controllerrevisions -l app=ordered --sort-by .revision -o jsonpath='<{..revision}>'
    output: <1 2 3>
