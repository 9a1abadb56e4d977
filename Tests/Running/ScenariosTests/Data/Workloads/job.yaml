# Tests/Comparisons/workloads.py runs this file against a real control plane.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: job, title: Jobs complete or fail in every way}
cluster: {masters: 1, workers: 2}
timeline:
  - apply:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: three}
        spec:
          completions: 3
          parallelism: 2
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 1
              containers: [{name: c, image: "busybox:1.36", command: [sh, -c, "sleep 2"]}]
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: fails}
        spec:
          backoffLimit: 2
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 1
              containers: [{name: c, image: "busybox:1.36", command: [sh, -c, "exit 1"]}]
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: late}
        spec:
          activeDeadlineSeconds: 15
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 1
              containers: [{name: c, image: "busybox:1.36", command: [sh, -c, "sleep 600"]}]
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: fatal}
        spec:
          podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [42]}}]}
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 1
              containers: [{name: c, image: "busybox:1.36", command: [sh, -c, "exit 42"]}]
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: indexed}
        spec:
          completionMode: Indexed
          completions: 3
          parallelism: 3
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 1
              containers: [{name: c, image: "busybox:1.36", command: [sh, -c, "sleep 1"]}]
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: lossy}
        spec:
          completionMode: Indexed
          completions: 2
          parallelism: 2
          backoffLimitPerIndex: 1
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 1
              containers: [{name: c, image: "busybox:1.36", command: [sh, -c, "exit 1"]}]
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: first}
        spec:
          completionMode: Indexed
          completions: 3
          successPolicy: {rules: [{succeededCount: 1}]}
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 1
              containers: [{name: c, image: "busybox:1.36", command: [sh, -c, "sleep 1"]}]
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: brief}
        spec:
          ttlSecondsAfterFinished: 5
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 1
              containers: [{name: c, image: "busybox:1.36", command: [sh, -c, "sleep 1"]}]
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: paused}
        spec:
          parallelism: 2
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 1
              containers: [{name: c, image: "busybox:1.36", command: [sh, -c, "sleep 600"]}]
  # The back-off is 10 s, then 20 s.
  - wait: 28s
  - kubectl: get events --field-selector involvedObject.name=fails -o jsonpath='<{.items[*].reason}>'
    output: <SuccessfulCreate SuccessfulCreate>
  - kubectl: patch job paused -p '{"spec":{"suspend":true}}'
  - kubectl: wait job fails --for=condition=Failed --timeout=30s
  - wait: 3s
  - kubectl: get events --field-selector involvedObject.name=fails -o jsonpath='<{.items[*].reason}>'
    output: <SuccessfulCreate SuccessfulCreate SuccessfulCreate BackoffLimitExceeded>
  - kubectl: get events --field-selector involvedObject.name=three -o jsonpath='<{.items[*].reason}>'
    output: <SuccessfulCreate SuccessfulCreate SuccessfulCreate Completed>
  - kubectl: get events --field-selector involvedObject.name=late -o jsonpath='<{.items[*].reason}>'
    output: <SuccessfulCreate SuccessfulDelete DeadlineExceeded>
  - kubectl: get jobs -o jsonpath='{range .items[*]}<{.metadata.name} {.status.succeeded}/{.status.failed} {..conditions[*].type} {..conditions[0].reason}> {end}'
    output: >-
      <fails /3 FailureTarget Failed BackoffLimitExceeded>
      <fatal /1 FailureTarget Failed PodFailurePolicy>
      <first 1/ SuccessCriteriaMet Complete SuccessPolicy>
      <indexed 3/ SuccessCriteriaMet Complete CompletionsReached>
      <late /1 FailureTarget Failed DeadlineExceeded>
      <lossy /4 FailureTarget Failed FailedIndexes>
      <paused / Suspended JobSuspended>
      <three 3/ SuccessCriteriaMet Complete CompletionsReached>
  - {kubectl: get job brief, exitCode: 1, output: NotFound}
  - kubectl: get jobs -o jsonpath='<{..completedIndexes} / {..failedIndexes}>'
    output: <0 0-2 / 0,1>
  - kubectl: get pods -o jsonpath='<{..hostname}{..finalizers}>'
    output: <first-0 indexed-0 indexed-1 indexed-2 lossy-0 lossy-0 lossy-1 lossy-1>
  - kubectl: get job paused
    output: Suspended   0/1 of 2
  - kubectl: patch job paused -p '{"spec":{"suspend":false,"parallelism":1}}'
  - wait: 5s
  - kubectl: get events --field-selector involvedObject.name=paused -o jsonpath='<{.items[*].reason}>'
    output: <SuccessfulCreate SuccessfulCreate SuccessfulDelete SuccessfulDelete Suspended SuccessfulCreate Resumed>
  - kubectl: describe job indexed late
    output: 0 Active (0 Ready) / 3 Succeeded / 0 Failed
  - {kubectl: set image job/three c=alpine, exitCode: 1, output: field is immutable}
  - kubectl: delete jobs --all
  - wait: 10s
  - {kubectl: get pods, output: No resources found}
