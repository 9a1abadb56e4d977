apiVersion: orrery/v1
kind: Scenario
metadata: {name: controller-crashes, title: Jobs are counted once across restarts}
cluster: {masters: 1, workers: 1}
timeline:
  - apply:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: many}
      spec:
        completions: 9
        parallelism: 3
        template:
          spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: [sleep, "5"]}]}
  - kubectl: create cronjob eager --image=busybox --schedule='2 * * * *' -- sleep 1
  - kubectl: create cronjob punctual --image=busybox --schedule='2 * * * *' -- sleep 1
  - kubectl: patch cronjob punctual -p '{"spec":{"startingDeadlineSeconds":10}}'
  - until: {pods: {selector: job-name=many, ready: 3}}
  - fail: process/master-1/kube-controller-manager
  - wait: 2m
  # Their finalizers keep the three finished pods until they are counted.
  - kubectl: delete pods --all --wait=false
  - heal: process/master-1/kube-controller-manager
  - until: {pods: {selector: job-name=many, ready: 3}}
  - kill: process/master-1/kube-apiserver
  - wait: 90s
  - kubectl: get jobs -o jsonpath='<{.items[*].metadata.name} {.items[*].status.succeeded}>'
    output: <eager-29453762 many 1 9>
  - kubectl: get pods -l job-name=many -o jsonpath='<{..exitCode}>'
    output: <0 0 0 0 0 0>
