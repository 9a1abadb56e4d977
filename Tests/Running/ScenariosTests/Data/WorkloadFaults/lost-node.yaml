apiVersion: orrery/v1
kind: Scenario
metadata: {name: lost-node, title: Each kind of workload loses its node}
cluster: {masters: 1, workers: 2}
timeline:
  - kubectl: cordon worker-1
  - apply:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db}
        spec:
          selector: {matchLabels: {app: db}}
          template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: nginx}]}}
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: agent}
        spec:
          selector: {matchLabels: {app: agent}}
          template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: c, image: nginx}]}}
  - kubectl: create job slow --image=busybox -- sleep 30
  - until: {pods: {selector: app, ready: 3}}
  - {kubectl: drain worker-1, exitCode: 1, output: cannot delete DaemonSet-managed Pods}
  - {kubectl: drain worker-1 --ignore-daemonsets, output: node/worker-1 drained}
  - kubectl: uncordon worker-1
  - kubectl: create cronjob nightly --image=busybox --schedule=@daily -- date
  - fail: node/worker-2
  - wait: 7m
  # The Job is not Complete while a pod of it is still terminating.
  - kubectl: get job slow -o jsonpath='<{.status.failed} {.status.succeeded} {..conditions[*].type}>'
    output: <1 1 SuccessCriteriaMet>
  - kubectl: get ds agent -o jsonpath='<{..desiredNumberScheduled} {..numberMisscheduled}>'
    output: <1 1>
  - {kubectl: get pod db-0, output: Terminating}
