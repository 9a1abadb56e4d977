# Tests/Comparisons/workloads.py runs this file against a real control plane.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: stateful-set, title: A StatefulSet keeps order and claims}
cluster: {masters: 1, workers: 2}
timeline:
  - apply:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        replicas: 3
        serviceName: db
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
              - {name: db, image: "nginx:1.26", volumeMounts: [{name: data, mountPath: /data}]}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - kubectl: rollout status sts/db
    output: "partitioned roll out complete: 3 new pods have been updated..."
  - kubectl: get events --field-selector involvedObject.name=db -o jsonpath='<{.items[*].message}>'
    output: >-
      <Create Claim data-db-0 Pod db-0 in StatefulSet db success Create Pod db-0 in StatefulSet db successful
      Create Claim data-db-1 Pod db-1 in StatefulSet db success Create Pod db-1 in StatefulSet db successful
      Create Claim data-db-2 Pod db-2 in StatefulSet db success Create Pod db-2 in StatefulSet db successful>
  - kubectl: get pod db-1 -o jsonpath='<{.spec.hostname}.{.spec.subdomain} {..claimName} {..labels.apps\.kubernetes\.io/pod-index}>'
    output: <db-1.db data-db-1 1>
  - kubectl: get sts db -o jsonpath='<{.spec.updateStrategy} {.spec.volumeClaimTemplates}>'
    output: '<{"rollingUpdate":{"partition":0},"type":"RollingUpdate"} [{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]>'
  - kubectl: patch sts db -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":1}}}}'
  - kubectl: set image sts/db db=nginx:1.27
  - kubectl: rollout status sts/db
    output: "partitioned roll out complete: 2 new pods"
  - kubectl: get events --field-selector involvedObject.name=db -o jsonpath='<{.items[*].message}>'
    output: Delete Pod db-2 in StatefulSet db successful Delete Pod db-1 in StatefulSet db successful
  # Below the partition, a deleted pod comes back with the old template.
  - kubectl: delete pod db-0
  - wait: 20s
  - kubectl: get pods -o jsonpath='<{.items[*].spec..image}>'
    output: <nginx:1.26 nginx:1.27 nginx:1.27>
  - kubectl: get sts db -o jsonpath='<{..currentReplicas} {..updatedReplicas} {..availableReplicas} {..collisionCount}>'
    output: <1 2 3 0>
  - kubectl: describe sts db
    output: 3 desired | 3 total
  - kubectl: patch sts db -p '{"spec":{"serviceName":"other"}}'
    exitCode: 1
    output: "spec: Forbidden: updates to statefulset spec for fields other than 'replicas'"
  # data-db-2 is retained; the others go under the Delete policies.
  - kubectl: scale sts db --replicas=2
  - wait: 8s
  - kubectl: patch sts db -p '{"spec":{"replicas":1,"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Delete","whenDeleted":"Delete"}}}'
  - wait: 8s
  - kubectl: get pods,pvc -o jsonpath='<{.items[*].metadata.name}>'
    output: <db-0 data-db-0 data-db-2>
  - kubectl: delete sts db
  - wait: 8s
  - kubectl: get pods,pvc,controllerrevisions -o jsonpath='<{.items[*].metadata.name}>'
    output: <data-db-2>
