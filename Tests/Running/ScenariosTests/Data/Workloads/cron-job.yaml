# Tests/Comparisons/workloads.py runs this file against a real control plane.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: cron-job, title: CronJobs follow their concurrency policies}
cluster: {masters: 1, workers: 2}
timeline:
  - kubectl: create cronjob quick --image=busybox:1.36 --schedule='* * * * *' -- sleep 1
  - kubectl: create cronjob forbid --image=busybox:1.36 --schedule='* * * * *' -- sleep 600
  - kubectl: create cronjob replace --image=busybox:1.36 --schedule='* * * * *' -- sleep 600
  - kubectl: create cronjob held --image=busybox:1.36 --schedule='0 0 29 2 *' -- sleep 600
  - kubectl: patch cronjob quick -p '{"spec":{"successfulJobsHistoryLimit":1}}'
  - kubectl: patch cronjob forbid -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
  - kubectl: patch cronjob replace -p '{"spec":{"concurrencyPolicy":"Replace"}}'
  - kubectl: patch cronjob held -p '{"spec":{"suspend":true,"schedule":"* * * * *","timeZone":"Asia/Kolkata"}}'
  - kubectl: wait cronjob replace --for=jsonpath='{.status.lastScheduleTime}' --timeout=70s
  - wait: 75s
  - kubectl: get events --field-selector involvedObject.name=quick -o jsonpath='<{.items[*].reason}>'
    output: <SuccessfulCreate SawCompletedJob SuccessfulCreate SuccessfulDelete SawCompletedJob>
  - kubectl: get events --field-selector involvedObject.name=forbid -o jsonpath='<{.items[*].reason}>'
    output: <SuccessfulCreate JobAlreadyActive>
  - kubectl: get events --field-selector involvedObject.name=replace -o jsonpath='<{.items[*].reason}>'
    output: <SuccessfulCreate SuccessfulDelete SuccessfulCreate>
  # Resuming runs the last missed time at once.
  - kubectl: patch cronjob held -p '{"spec":{"suspend":false}}'
  - kubectl: create job manual --from=cronjob/held
  - wait: 3s
  - kubectl: get jobs -o jsonpath='<{..ownerReferences[*].name}>'
    output: <forbid held held quick replace>
  - kubectl: get jobs -o jsonpath='<{.items[1].metadata.annotations}>'
    output: ':00+05:30"}>'
  - kubectl: get events --field-selector involvedObject.name=held -o jsonpath='<{.items[*].reason}>'
    output: <SuccessfulCreate UnexpectedJob>
  - kubectl: describe cronjob forbid
    output: "Concurrency Policy:            Forbid"
  - kubectl: create cronjob bad --image=busybox --schedule='61 * * * *'
    exitCode: 1
    output: 'spec.schedule: Invalid value: "61 * * * *": end of range (61) above maximum (59): 61'
  - kubectl: create cronjob dry --image=busybox --schedule=@daily --dry-run=client -o yaml -- date
    output: "restartPolicy: OnFailure"
  - kubectl: create job dry --image=busybox --dry-run=client -o yaml -- date
    output: "restartPolicy: Never"
  - kubectl: create job dry --from=cronjob/held --dry-run=client -o yaml
    output: "cronjob.kubernetes.io/instantiate: manual"
  - {kubectl: create job dry, exitCode: 1, output: either --image or --from must be specified}
