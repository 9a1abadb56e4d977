# Tasks: something is to be built. The manual's page "writing-drills" describes the format.
apiVersion: orrery/v1
kind: Sample
metadata: {name: exam}
cluster: {masters: 1, workers: 2, like: kubeadm}
names:
  ns: [mercury, venus, mars, jupiter, saturn, neptune]
  app: [ledger, gallery, planner, courier, almanac, beacon]
  other: [audit, report, mailer, indexer]
  count: [2, 3, 4]
setup:
  - kubectl: create namespace $(ns)
---
# Like exam, with the Deployment and Service $(app) in $(ns).
apiVersion: orrery/v1
kind: Sample
metadata: {name: exam-app}
uses: [exam]
setup:
  - kubectl: -n $(ns) create deployment $(app) --image=nginx:1.27 --port=80 --replicas=2
  - kubectl: -n $(ns) expose deployment $(app)
  - until: {endpoints: $(app), namespace: $(ns), ready: 2}
---
# Like exam-app, with the pods $(other) and stranger to call it from.
apiVersion: orrery/v1
kind: Sample
metadata: {name: exam-callers}
uses: [exam-app]
setup:
  - kubectl: -n $(ns) run $(other) --image=busybox:1.36 -- sleep infinity
  - kubectl: -n $(ns) run stranger --image=busybox:1.36 -- sleep infinity
  - until: {pods: {namespace: $(ns), ready: 4}}
---
# Like exam-app, with the Gateway API and the GatewayClass public.
apiVersion: orrery/v1
kind: Sample
metadata: {name: exam-gateway}
uses: [exam-app]
setup:
  - kubectl: apply -f https://github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml
  - wait: 2s
  - ssh: workstation
    run: |
      kubectl apply -f - <<END
      {apiVersion: gateway.networking.k8s.io/v1, kind: GatewayClass, metadata: {name: public}, spec: {controllerName: example.com/proxy}}
      END
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-pod, title: A pod with a label and a variable, topic: applications, level: 1, exams: {ckad: design}}
uses: [exam]
names: {tier: [front, back, edge], mode: [quiet, verbose]}
task: >
  In namespace $(ns), run a pod $(app) from nginx:1.27, with the label tier=$(tier) and the variable
  MODE=$(mode).
check:
  - check: The pod is ready
    that: {pods: {namespace: $(ns), name: $(app), ready: 1}}
  - check: It runs nginx:1.27
    that: {field: {kind: pod, namespace: $(ns), name: $(app), path: 'spec.containers[0].image', equals: "nginx:1.27"}}
  - check: It has the label
    that: {field: {kind: pod, namespace: $(ns), name: $(app), path: metadata.labels.tier, equals: $(tier)}}
  - check: It has the variable
    run: [{kubectl: "-n $(ns) exec $(app) -- env", output: "MODE=$(mode)\n", timeout: 3s}]
hints: ["`kubectl run` has flags for labels and variables."]
solution:
  - kubectl: -n $(ns) run $(app) --image=nginx:1.27 --labels=tier=$(tier) --env=MODE=$(mode)
explain: >
  `kubectl run` writes the whole pod. With `--dry-run=client -o yaml` it gives you a manifest to
  edit.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-sidecar, title: A sidecar that streams a log, topic: applications, level: 2, exams: {ckad: design, cka: workloads}}
uses: [exam]
task: >
  In namespace $(ns), run a pod $(app) with two busybox:1.36 containers that share an emptyDir at
  /logs. writer appends the line "tick" to /logs/app.log every few seconds. reader prints that file
  as it grows.
check:
  - check: The pod is ready
    that: {pods: {namespace: $(ns), name: $(app), ready: 1}}
  - check: It has an emptyDir
    run: [{kubectl: "-n $(ns) get pod $(app) -o yaml", output: emptyDir, timeout: 3s}]
  - check: reader's log has the lines
    run: [{kubectl: "-n $(ns) logs $(app) -c reader", output: tick, timeout: 3s}]
  - check: It runs busybox:1.36
    that: {field: {kind: pod, namespace: $(ns), name: $(app), path: 'spec.containers[0].image', equals: "busybox:1.36"}}
hints: ["Both containers mount the same volume, and `tail -f` follows a file."]
solution:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        volumes: [{name: logs, emptyDir: {}}]
        containers:
          - name: writer
            image: busybox:1.36
            command: [sh, -c, "while true; do echo tick >> /logs/app.log; sleep 5; done"]
            volumeMounts: [{name: logs, mountPath: /logs}]
          - name: reader
            image: busybox:1.36
            command: [sh, -c, "sleep 2; tail -f /logs/app.log"]
            volumeMounts: [{name: logs, mountPath: /logs}]
explain: >
  A pod's containers share its volumes, but each has its own file system and its own log.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-init, title: An init container that writes a page, topic: applications, level: 2, exams: {ckad: design}}
uses: [exam]
names: {word: [bonjour, ahoy, howdy]}
task: >
  In namespace $(ns), run a pod $(app) from nginx:1.27. Before nginx starts, an init container must
  write "$(word)" to index.html in a volume that nginx serves from /usr/share/nginx/html.
check:
  - check: It has an init container
    that: {field: {kind: pod, namespace: $(ns), name: $(app), path: spec.initContainers, exists: true}}
  - check: nginx serves the page
    run: [{kubectl: "-n $(ns) exec $(app) -- sh -c 'curl -s localhost | grep -w $(word)'", output: $(word), timeout: 3s}]
  - check: It runs nginx:1.27
    that: {field: {kind: pod, namespace: $(ns), name: $(app), path: 'spec.containers[0].image', equals: "nginx:1.27"}}
hints: ["An emptyDir carries the file from one container to the other."]
solution:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        volumes: [{name: html, emptyDir: {}}]
        initContainers:
          - name: write
            image: busybox:1.36
            command: [sh, -c, "echo $(word) > /html/index.html"]
            volumeMounts: [{name: html, mountPath: /html}]
        containers:
          - {name: web, image: "nginx:1.27", volumeMounts: [{name: html, mountPath: /usr/share/nginx/html}]}
explain: >
  Init containers run to their end, in order, before the others start.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-job, title: A Job with several completions, topic: applications, level: 2, exams: {ckad: design}}
uses: [exam]
task: >
  In namespace $(ns), create a Job $(app) that runs `echo done` in busybox:1.36. It must complete
  $(count) times, with two pods at a time, and retry at most once.
check:
  - check: It has completed $(count) times
    that: {field: {kind: job, namespace: $(ns), name: $(app), path: status.succeeded, equals: $(count)}}
  - check: Two pods run at a time
    that: {field: {kind: job, namespace: $(ns), name: $(app), path: spec.parallelism, equals: 2}}
  - check: It retries at most once
    that: {field: {kind: job, namespace: $(ns), name: $(app), path: spec.backoffLimit, equals: 1}}
  - check: It runs busybox:1.36
    that: {field: {kind: job, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].image', equals: "busybox:1.36"}}
hints: ["Start from `create job --dry-run=client -o yaml`, and see `explain job.spec`."]
solution:
  - apply:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        completions: $(count)
        parallelism: 2
        backoffLimit: 1
        template:
          spec: {restartPolicy: Never, containers: [{name: work, image: "busybox:1.36", command: [echo, done]}]}
explain: >
  `completions` counts successes, `parallelism` the pods at work, and `backoffLimit` the retries.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-cronjob, title: A CronJob with a run by hand, topic: applications, level: 2, exams: {ckad: design, cka: workloads}}
uses: [exam]
names: {hour: [2, 3, 5]}
task: >
  In namespace $(ns), create a CronJob $(app) that runs `date` in busybox:1.36 at half past $(hour)
  every morning, and never twice at once. Then start a Job $(app)-now from it.
check:
  - check: Its schedule is right
    that: {field: {kind: cronjob, namespace: $(ns), name: $(app), path: spec.schedule, equals: "30 $(hour) * * *"}}
  - check: Runs cannot overlap
    that: {field: {kind: cronjob, namespace: $(ns), name: $(app), path: spec.concurrencyPolicy, equals: Forbid}}
  - check: $(app)-now has completed
    that: {field: {kind: job, namespace: $(ns), name: $(app)-now, path: status.succeeded, equals: 1}}
  - check: It runs busybox:1.36
    that: {field: {kind: cronjob, namespace: $(ns), name: $(app), path: 'spec.jobTemplate.spec.template.spec.containers[0].image', equals: "busybox:1.36"}}
hints: ["A schedule starts with the minute. `create job` has `--from`."]
solution:
  - kubectl: -n $(ns) create cronjob $(app) --image=busybox:1.36 --schedule="30 $(hour) * * *" -- date
  - kubectl: >
      -n $(ns) patch cronjob $(app) -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
  - kubectl: -n $(ns) create job $(app)-now --from=cronjob/$(app)
explain: >
  A CronJob only creates Jobs, so a Job from its template is a faithful test run.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-daemonset, title: An agent on every node, topic: scheduling, level: 2, exams: {ckad: design, cka: workloads}}
uses: [exam]
task: >
  In namespace $(ns), create a DaemonSet $(app) from nginx:1.27 that has a pod on every node, the
  control plane included. Leave the taints alone.
check:
  - check: The DaemonSet exists
    that: {object: {kind: daemonset, namespace: $(ns), name: $(app)}}
  - check: All three nodes have a ready pod
    that: {field: {kind: daemonset, namespace: $(ns), name: $(app), path: status.numberReady, equals: 3}}
  - check: It runs nginx:1.27
    that: {field: {kind: daemonset, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].image', equals: "nginx:1.27"}}
keep:
  - check: The control plane keeps its taint
    that: {node: controlplane, taint: node-role.kubernetes.io/control-plane}
hints: ["`describe node controlplane` shows the taint to tolerate."]
solution:
  - apply:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec:
            tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]
            containers: [{name: web, image: "nginx:1.27"}]
explain: >
  A DaemonSet skips the nodes whose taints its pods do not tolerate.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-statefulset, title: A StatefulSet with stable names, topic: applications, level: 2, exams: {ckad: design}}
uses: [exam]
task: >
  In namespace $(ns), create a StatefulSet $(app) of two nginx:1.27 pods, and a headless Service
  $(app), so that $(app)-0 can reach $(app)-1.$(app) by name.
check:
  - check: Both pods are ready
    that: {value: {rolledOut: statefulset/$(app), namespace: $(ns)}, is: 2}
  - check: The Service is headless
    that: {field: {kind: service, namespace: $(ns), name: $(app), path: spec.clusterIP, equals: None}}
  - check: One pod reaches the other by name
    run: [{kubectl: "-n $(ns) exec $(app)-0 -- curl -s -m 1 $(app)-1.$(app)", output: nginx, timeout: 3s}]
  - check: It runs nginx:1.27
    that: {field: {kind: statefulset, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].image', equals: "nginx:1.27"}}
hints: ["`serviceName` ties the StatefulSet to the Service."]
solution:
  - kubectl: -n $(ns) create service clusterip $(app) --clusterip=None --tcp=80
  - apply:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        serviceName: $(app)
        replicas: 2
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec: {containers: [{name: web, image: "nginx:1.27"}]}
explain: >
  A headless Service gives each pod of its StatefulSet a DNS name that survives restarts.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-deployment, title: A Deployment with a careful strategy, topic: applications, level: 2, exams: {ckad: deployment, cka: workloads}}
uses: [exam]
task: >
  In namespace $(ns), create a Deployment $(app) with $(count) replicas of nginx:1.27. An update may
  add one pod at a time, and must never leave fewer than $(count) available.
check:
  - check: $(count) replicas are ready
    that: {value: {rolledOut: deployment/$(app), namespace: $(ns)}, is: $(count)}
  - check: An update adds one pod
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: spec.strategy.rollingUpdate.maxSurge, equals: 1}}
  - check: None may be unavailable
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: spec.strategy.rollingUpdate.maxUnavailable, equals: 0}}
  - check: It runs nginx:1.27
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].image', equals: "nginx:1.27"}}
hints: ["See `explain deployment.spec.strategy.rollingUpdate`."]
solution:
  - kubectl: -n $(ns) create deployment $(app) --image=nginx:1.27 --replicas=$(count)
  - kubectl: >
      -n $(ns) patch deployment $(app) -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":0}}}}'
explain: >
  With `maxUnavailable: 0`, an old pod goes only once a new one is available.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-rollout, title: A release with a note, topic: applications, level: 2, exams: {ckad: deployment, cka: workloads}}
uses: [exam-app]
names: {cause: [security-fix, spring-release]}
task: >
  Update the Deployment $(app) in namespace $(ns) to nginx:1.28, and scale it to five replicas. Its
  rollout history must give "$(cause)" as the cause.
check:
  - check: It runs nginx:1.28
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].image', equals: "nginx:1.28"}}
  - check: Five replicas are up to date
    that: {value: {rolledOut: deployment/$(app), namespace: $(ns)}, is: 5}
  - check: The history has the cause
    run: [{kubectl: "-n $(ns) rollout history deployment/$(app)", output: " $(cause)\n", timeout: 3s}]
hints: ["The cause is the annotation kubernetes.io/change-cause."]
solution:
  - kubectl: -n $(ns) set image deployment/$(app) nginx=nginx:1.28
  - kubectl: -n $(ns) scale deployment $(app) --replicas=5
  - kubectl: -n $(ns) annotate deployment $(app) kubernetes.io/change-cause=$(cause)
explain: >
  The controller copies the annotation to the current ReplicaSet, where the history reads it.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-rollback, title: Back to an earlier revision, topic: applications, level: 2, exams: {ckad: deployment}}
uses: [exam-app]
setup:
  - kubectl: -n $(ns) set env deployment/$(app) STAGE=beta
  - kubectl: -n $(ns) rollout status deployment/$(app)
  - kubectl: -n $(ns) set env deployment/$(app) STAGE=final
  - kubectl: -n $(ns) rollout status deployment/$(app)
  - kubectl: -n $(ns) set image deployment/$(app) nginx=nginx:1.28
  - kubectl: -n $(ns) rollout status deployment/$(app)
task: >
  The Deployment $(app) in namespace $(ns) has had several releases. Return to the revision that had
  the variable STAGE=beta, with the image that it had then.
check:
  - check: STAGE is beta
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].env[0].value', equals: beta}}
  - check: The pods run that revision
    run: [{kubectl: "-n $(ns) exec deploy/$(app) -- printenv STAGE", output: beta, timeout: 3s}]
  - check: It has that revision's image
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].image', equals: "nginx:1.27"}}
hints: ["`rollout history --revision=N` shows a template."]
solution:
  - kubectl: -n $(ns) rollout undo deployment/$(app) --to-revision=2
explain: >
  Each revision is a ReplicaSet with its own template, and `rollout undo` copies one back.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-canary, title: A canary behind the same Service, topic: applications, level: 2, exams: {ckad: deployment}}
uses: [exam-app]
task: >
  In namespace $(ns), add a Deployment $(app)-canary with nginx:1.28 that gets a fifth of the
  requests to the Service $(app). There must be five pods in all.
check:
  - check: The canary has one pod
    that: {value: {rolledOut: deployment/$(app)-canary, namespace: $(ns)}, is: 1}
  - check: The stable release has four
    that: {value: {rolledOut: deployment/$(app), namespace: $(ns)}, is: 4}
  - check: The Service has all five
    that: {endpoints: $(app), namespace: $(ns), ready: 5}
  - check: It runs nginx:1.28
    that: {field: {kind: deployment, namespace: $(ns), name: $(app)-canary, path: 'spec.template.spec.containers[0].image', equals: "nginx:1.28"}}
hints: ["The canary's pods need the label that the Service selects."]
solution:
  - kubectl: -n $(ns) scale deployment $(app) --replicas=4
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)-canary, namespace: $(ns)}
      spec:
        selector: {matchLabels: {app: $(app), track: canary}}
        template:
          metadata: {labels: {app: $(app), track: canary}}
          spec: {containers: [{name: web, image: "nginx:1.28"}]}
explain: >
  A Service spreads requests evenly over its endpoints, so the replica counts set the shares.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-blue-green, title: Switch a Service to a new release, topic: applications, level: 2, exams: {ckad: deployment}}
uses: [exam-app]
task: >
  In namespace $(ns), start a Deployment $(app)-green with three replicas of nginx:1.28, and switch
  the Service $(app) to it. Keep the old pods running.
check:
  - check: The new release is ready
    that: {value: {rolledOut: deployment/$(app)-green, namespace: $(ns)}, is: 3}
  - check: The Service has only its pods
    that: {endpoints: $(app), namespace: $(ns), ready: 3}
  - check: It runs nginx:1.28
    that: {field: {kind: deployment, namespace: $(ns), name: $(app)-green, path: 'spec.template.spec.containers[0].image', equals: "nginx:1.28"}}
keep:
  - check: The old release still runs
    that: {value: {rolledOut: deployment/$(app), namespace: $(ns)}, is: 2}
hints: ["Change the Service's selector once the new pods are ready."]
solution:
  - kubectl: -n $(ns) create deployment $(app)-green --image=nginx:1.28 --replicas=3
  - kubectl: -n $(ns) rollout status deployment/$(app)-green
  - kubectl: -n $(ns) set selector service $(app) app=$(app)-green
explain: >
  The selector moves all requests at once, and the old pods stay ready for the way back.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-autoscaler, title: Scale with the load, topic: applications, level: 2, exams: {ckad: deployment, cka: workloads}}
uses: [exam-app]
names: {most: [5, 6, 8]}
task: >
  Make the Deployment $(app) in namespace $(ns) scale between 2 and $(most) replicas, to keep its
  CPU at 60% of a request of 100m. Name the autoscaler $(app).
check:
  - check: The pods request 100m
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].resources.requests.cpu', equals: 100m}}
  - check: It scales up to $(most)
    that: {field: {kind: hpa, namespace: $(ns), name: $(app), path: spec.maxReplicas, equals: $(most)}}
  - check: It keeps two
    that: {field: {kind: hpa, namespace: $(ns), name: $(app), path: spec.minReplicas, equals: 2}}
  - check: Its target is 60%
    that: {field: {kind: hpa, namespace: $(ns), name: $(app), path: 'spec.metrics[0].resource.target.averageUtilization', equals: 60}}
hints: ["A percentage needs a request to be a percentage of."]
solution:
  - kubectl: -n $(ns) set resources deployment $(app) --requests=cpu=100m
  - kubectl: -n $(ns) autoscale deployment $(app) --min=2 --max=$(most) --cpu-percent=60
explain: >
  Without a CPU request, the autoscaler cannot compute a utilization and does nothing.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-probes, title: Readiness and liveness probes, topic: applications, level: 2, exams: {ckad: observability}}
uses: [exam-app]
task: >
  Give the Deployment $(app) in namespace $(ns) a readiness probe that gets / on port 80 every
  $(count) seconds, and a liveness probe that opens TCP port 80, first after 15 seconds.
check:
  - check: Readiness gets /
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].readinessProbe.httpGet.path', equals: /}}
  - check: It does so every $(count) seconds
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].readinessProbe.periodSeconds', equals: $(count)}}
  - check: Liveness opens port 80
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].livenessProbe.tcpSocket.port', equals: 80}}
  - check: It waits 15 seconds
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].livenessProbe.initialDelaySeconds', equals: 15}}
  - check: Readiness uses port 80
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].readinessProbe.httpGet.port', equals: 80}}
keep:
  - check: The pods stay available
    that: {deployment: $(app), namespace: $(ns), available: 2}
hints: ["`edit` the Deployment; probes belong to a container."]
solution:
  - kubectl: >
      -n $(ns) patch deployment $(app) -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx",
      "readinessProbe":{"httpGet":{"path":"/","port":80},"periodSeconds":$(count)},
      "livenessProbe":{"tcpSocket":{"port":80},"initialDelaySeconds":15}}]}}}}'
explain: >
  A failing readiness probe takes a pod out of its Services. A failing liveness probe restarts the
  container.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-logs, title: Save the errors from a log, topic: applications, level: 1, exams: {ckad: observability, cka: troubleshooting}}
uses: [exam]
setup:
  - kubectl: -n $(ns) run $(app) --image=busybox:1.36 -- sh -c 'echo INFO up; echo ERROR disk; echo INFO retry; echo ERROR queue; sleep infinity'
  - until: {pods: {namespace: $(ns), ready: 1}}
task: >
  The pod $(app) in namespace $(ns) has logged some errors. Save the lines that contain ERROR, and
  no others, in /opt/errors.txt on the workstation.
check:
  - check: The file has the errors
    run: [{ssh: workstation, run: "grep -c ERROR /opt/errors.txt", output: "2"}]
  - check: It has nothing else
    run: [{ssh: workstation, run: "wc -l < /opt/errors.txt | grep -x 2", output: "2"}]
hints: ["Pipe `logs` through `grep`."]
solution:
  - ssh: workstation
    run: >
      kubectl -n $(ns) logs $(app) | grep ERROR > /opt/errors.txt
explain: >
  `kubectl logs` prints what the container wrote to its standard output and error.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-configmap, title: Settings as a variable and a file, topic: applications, level: 1, exams: {ckad: environment, cka: workloads}}
uses: [exam]
names: {colour: [amber, teal, plum]}
task: >
  In namespace $(ns), create a ConfigMap settings with colour=$(colour). Run a pod $(app) from
  nginx:1.27 that has that value in the variable COLOUR, and the ConfigMap mounted at /etc/settings.
check:
  - check: The ConfigMap has the key
    that: {field: {kind: configmap, namespace: $(ns), name: settings, path: data.colour, equals: $(colour)}}
  - check: The variable comes from it
    that: {field: {kind: pod, namespace: $(ns), name: $(app), path: 'spec.containers[0].env[?(@.name=="COLOUR")].valueFrom.configMapKeyRef.key', equals: colour}}
  - check: The file is there
    run: [{kubectl: "-n $(ns) exec $(app) -- cat /etc/settings/colour", output: $(colour), timeout: 3s}]
  - check: It runs nginx:1.27
    that: {field: {kind: pod, namespace: $(ns), name: $(app), path: 'spec.containers[0].image', equals: "nginx:1.27"}}
hints: ["See `explain pod.spec.containers.env.valueFrom`."]
solution:
  - kubectl: -n $(ns) create configmap settings --from-literal=colour=$(colour)
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        volumes: [{name: settings, configMap: {name: settings}}]
        containers:
          - name: web
            image: nginx:1.27
            env: [{name: COLOUR, valueFrom: {configMapKeyRef: {name: settings, key: colour}}}]
            volumeMounts: [{name: settings, mountPath: /etc/settings}]
explain: >
  A mounted key follows later changes. A variable is read once, when the container starts.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-secret, title: A password from a Secret, topic: applications, level: 1, exams: {ckad: environment}}
uses: [exam-app]
names: {password: [tr0ub4dor, c0rrecth0rse]}
task: >
  In namespace $(ns), create a Secret database with PASSWORD=$(password), and give the pods of the
  Deployment $(app) that variable from the Secret.
check:
  - check: The Secret exists
    that: {field: {kind: secret, namespace: $(ns), name: database, path: data.PASSWORD, exists: true}}
  - check: The Deployment refers to it
    run: [{kubectl: "-n $(ns) get deployment $(app) -o yaml", output: "name: database", timeout: 3s}]
  - check: The pods have the password
    run: [{kubectl: "-n $(ns) exec deploy/$(app) -- env", output: "PASSWORD=$(password)\n", timeout: 3s}]
hints: ["`set env` has `--from`."]
solution:
  - kubectl: -n $(ns) create secret generic database --from-literal=PASSWORD=$(password)
  - kubectl: -n $(ns) set env deployment/$(app) --from=secret/database
explain: >
  The Deployment holds only a reference, so those who may read it do not see the password.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-security-context, title: A pod without privileges, topic: access, level: 2, exams: {ckad: environment}}
uses: [exam]
names: {uid: [1500, 2001, 3000]}
task: >
  In namespace $(ns), run a pod $(app) from busybox:1.36 that sleeps. It must run as user $(uid),
  with a read-only root file system, and unable to gain privileges.
check:
  - check: It runs as $(uid)
    run: [{kubectl: "-n $(ns) exec $(app) -- id", output: uid=$(uid), timeout: 3s}]
  - check: Its root is read-only
    that: {field: {kind: pod, namespace: $(ns), name: $(app), path: 'spec.containers[0].securityContext.readOnlyRootFilesystem', equals: true}}
  - check: It cannot gain privileges
    that: {field: {kind: pod, namespace: $(ns), name: $(app), path: 'spec.containers[0].securityContext.allowPrivilegeEscalation', equals: false}}
  - check: It runs busybox:1.36
    that: {field: {kind: pod, namespace: $(ns), name: $(app), path: 'spec.containers[0].image', equals: "busybox:1.36"}}
hints: ["Two of these exist only in the container's securityContext."]
solution:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        containers:
          - name: idle
            image: busybox:1.36
            command: [sleep, infinity]
            securityContext: {runAsUser: $(uid), readOnlyRootFilesystem: true, allowPrivilegeEscalation: false}
explain: >
  The pod's securityContext sets defaults, and the container's overrides them.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-resources, title: Requests and limits, topic: scheduling, level: 2, exams: {ckad: environment, cka: workloads}}
uses: [exam-app]
names: {memory: [128Mi, 256Mi]}
task: >
  Each pod of the Deployment $(app) in namespace $(ns) needs 200m of CPU and $(memory) of memory.
  Reserve that, and let it use no more of either.
check:
  - check: It requests the CPU
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].resources.requests.cpu', equals: 200m}}
  - check: Its memory is limited
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].resources.limits.memory', equals: $(memory)}}
  - check: The pods are Guaranteed
    run: [{kubectl: "-n $(ns) get pods -o jsonpath={..qosClass}", output: Guaranteed Guaranteed, timeout: 3s}]
hints: ["`set resources` takes both."]
solution:
  - kubectl: -n $(ns) set resources deployment $(app) --requests=cpu=200m,memory=$(memory) --limits=cpu=200m,memory=$(memory)
explain: >
  Equal requests and limits make a pod Guaranteed, the last class to be evicted.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-quota, title: A quota with default requests, topic: access, level: 2, exams: {ckad: environment, cka: architecture}}
uses: [exam]
task: >
  Limit namespace $(ns) to $(count) pods and one CPU of requests, with a ResourceQuota named team. A
  pod that states no request must still be admitted, and get one of 100m.
check:
  - check: The pods are limited
    run: [{kubectl: "-n $(ns) get quota team -o jsonpath={.spec.hard.pods}.", output: "$(count).", timeout: 3s}]
  - check: The CPU is limited
    run: [{kubectl: "-n $(ns) get quota team -o yaml", output: 'cpu: "1"', timeout: 3s}]
  - check: A plain pod gets 100m
    run: [{kubectl: "-n $(ns) run trial --image=nginx --dry-run=server -o yaml", output: "cpu: 100m", timeout: 3s}]
hints: ["A LimitRange supplies defaults."]
solution:
  - kubectl: -n $(ns) create quota team --hard=pods=$(count),requests.cpu=1
  - apply:
      apiVersion: v1
      kind: LimitRange
      metadata: {name: defaults, namespace: $(ns)}
      spec: {limits: [{type: Container, defaultRequest: {cpu: 100m}}]}
explain: >
  A quota on requests refuses every pod that states none, unless a LimitRange fills them in first.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-service-account, title: A workload with its own identity, topic: access, level: 2, exams: {ckad: environment}}
uses: [exam-app]
task: >
  In namespace $(ns), run the Deployment $(app) as a new ServiceAccount $(app), and keep its token
  out of the pods.
check:
  - check: The ServiceAccount exists
    that: {object: {kind: serviceaccount, namespace: $(ns), name: $(app)}}
  - check: The Deployment uses it
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: spec.template.spec.serviceAccountName, equals: $(app)}}
  - check: No token is mounted
    run: [{kubectl: "-n $(ns) get pods -o jsonpath={..serviceAccountName}{..volumes}.", output: "$(app) $(app).", timeout: 3s}]
hints: ["See `explain pod.spec.automountServiceAccountToken`."]
solution:
  - kubectl: -n $(ns) create serviceaccount $(app)
  - kubectl: >
      -n $(ns) patch deployment $(app) -p '{"spec":{"template":{"spec":{"serviceAccountName":"$(app)","automountServiceAccountToken":false}}}}'
explain: >
  A pod that never calls the API server has no use for a token, and cannot leak one.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-pod-security, title: Enforce a security standard, topic: access, level: 2, exams: {ckad: environment, cka: architecture}}
uses: [exam]
task: >
  Make namespace $(ns) refuse pods that break the baseline Pod Security Standard, and warn about
  those that break the restricted one.
check:
  - check: A privileged pod is refused
    run: [{kubectl: "-n $(ns) run trial --image=nginx --privileged", exitCode: 1, output: baseline}]
  - check: A plain pod gets a warning
    run: [{kubectl: "-n $(ns) run trial --image=nginx", output: restricted, timeout: 3s}]
hints: ["The labels start with pod-security.kubernetes.io/."]
solution:
  - kubectl: label namespace $(ns) pod-security.kubernetes.io/enforce=baseline pod-security.kubernetes.io/warn=restricted
explain: >
  Pod Security admission reads the namespace's labels, one for each mode.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-role, title: Rights in one namespace, topic: access, level: 2, exams: {cka: architecture, ckad: environment}}
uses: [exam]
task: >
  In namespace $(ns), create a ServiceAccount $(app) that may get and list pods and create
  Deployments there, and nothing more.
check:
  - check: It may list pods
    that: {user: "system:serviceaccount:$(ns):$(app)", can: list pods, namespace: $(ns)}
  - check: It may create Deployments
    that: {user: "system:serviceaccount:$(ns):$(app)", can: create deployments, namespace: $(ns)}
  - check: The ServiceAccount exists
    that: {object: {kind: serviceaccount, namespace: $(ns), name: $(app)}}
keep:
  - check: It has no other rights
    that: {user: "system:serviceaccount:$(ns):$(app)", canOnly: [get pods, list pods, create deployments], namespace: $(ns)}
hints: ["One `create role` combines every verb with every resource. Check with `auth can-i --as`."]
solution:
  - kubectl: -n $(ns) create serviceaccount $(app)
  - kubectl: -n $(ns) create role pod-reader --verb=get,list --resource=pods
  - kubectl: -n $(ns) create role deployer --verb=create --resource=deployments
  - kubectl: -n $(ns) create rolebinding pod-reader --role=pod-reader --serviceaccount=$(ns):$(app)
  - kubectl: -n $(ns) create rolebinding deployer --role=deployer --serviceaccount=$(ns):$(app)
explain: >
  Rights only add up, so two small Roles give exactly what one broad Role would exceed.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-cluster-role, title: Read access to the nodes, topic: access, level: 2, exams: {cka: architecture}}
uses: [exam]
task: >
  The user $(other) must be able to list nodes and PersistentVolumes, but not to change them.
check:
  - check: $(other) may list nodes
    that: {user: "$(other)", can: list nodes}
  - check: $(other) may list volumes
    that: {user: "$(other)", can: list persistentvolumes}
keep:
  - check: $(other) may not delete nodes
    that: {user: "$(other)", cannot: delete nodes}
  - check: $(other) may not patch nodes
    that: {user: "$(other)", cannot: patch nodes}
  - check: $(other) may not update nodes
    that: {user: "$(other)", cannot: update nodes}
  - check: $(other) may not delete volumes
    that: {user: "$(other)", cannot: delete persistentvolumes}
  - check: $(other) may not patch volumes
    that: {user: "$(other)", cannot: patch persistentvolumes}
  - check: $(other) may not update volumes
    that: {user: "$(other)", cannot: update persistentvolumes}
hints: ["These resources are in no namespace."]
solution:
  - kubectl: create clusterrole inventory --verb=get,list --resource=nodes,persistentvolumes
  - kubectl: create clusterrolebinding inventory --clusterrole=inventory --user=$(other)
explain: >
  Only a ClusterRoleBinding grants rights on resources outside namespaces.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-crd, title: A custom resource, topic: applications, level: 2, exams: {cka: architecture, ckad: environment}}
uses: [exam]
task: >
  Define the namespaced kind Backup (plural backups) in example.com/v1, with an integer field
  spec.keep. Then create the Backup $(app) in namespace $(ns), with keep: $(count).
check:
  - check: The kind is defined
    that: {object: {kind: crd, name: backups.example.com}}
  - check: spec.keep is an integer
    run:
      - kubectl: get crd backups.example.com -o "jsonpath={..properties.spec.properties.keep.type}"
        output: integer
        timeout: 3s
  - check: The Backup keeps $(count)
    run: [{kubectl: "-n $(ns) get backup $(app) -o yaml", output: "keep: $(count)", timeout: 3s}]
hints: ["The definition's name is PLURAL.GROUP."]
solution:
  - apply:
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: backups.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Backup, plural: backups}
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                {type: object, properties: {spec: {type: object, properties: {keep: {type: integer}}}}}
  - wait: 2s
  - ssh: workstation
    run: |
      kubectl -n $(ns) apply -f - <<END
      {apiVersion: example.com/v1, kind: Backup, metadata: {name: $(app)}, spec: {keep: $(count)}}
      END
explain: >
  The API server stores a custom resource as soon as it is defined. Acting on it takes a controller.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-etcd-backup, title: A snapshot of etcd, topic: etcd, level: 2, exams: {cka: architecture}}
uses: [exam]
task: >
  On controlplane, save a snapshot of etcd as /opt/$(app).db.
check:
  - check: The snapshot is valid
    run: [{ssh: controlplane, run: "etcdutl snapshot status /opt/$(app).db -w table", output: REVISION}]
hints: ["etcd's manifest in /etc/kubernetes/manifests names its certificates."]
solution:
  - ssh: controlplane
    run: >
      etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt
      --key=/etc/kubernetes/pki/etcd/server.key snapshot save /opt/$(app).db
explain: >
  etcd accepts only clients with a certificate from its own authority.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-static-pod, title: A static pod, topic: nodes, level: 2, exams: {cka: architecture}}
uses: [exam]
task: >
  Make the kubelet on $(worker) run a static pod $(app) from nginx:1.27, in the default namespace.
check:
  - check: Its mirror pod is ready
    that: {pods: {name: $(app)-$(worker), ready: 1}}
  - check: The kubelet owns it
    that: {field: {kind: pod, name: $(app)-$(worker), path: 'metadata.ownerReferences[0].kind', equals: Node}}
  - check: It runs nginx:1.27
    that: {field: {kind: pod, name: $(app)-$(worker), path: 'spec.containers[0].image', equals: "nginx:1.27"}}
hints: ["The kubelet's configuration has `staticPodPath`."]
solution:
  - ssh: $(worker)
    run: >
      echo '{apiVersion: v1, kind: Pod, metadata: {name: $(app)}, spec: {containers: [{name: web,
      image: "nginx:1.27"}]}}' > /etc/kubernetes/manifests/$(app).yaml
explain: >
  The kubelet runs what is in that folder without the API server, and shows it there as a mirror
  pod.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-drain, title: Empty a node for maintenance, topic: nodes, level: 2, exams: {cka: architecture}}
uses: [exam-app]
task: >
  $(worker) is due for maintenance. Move its applications away, and keep new pods off it.
check:
  - check: It takes no new pods
    that: {field: {kind: node, name: $(worker), path: spec.unschedulable, equals: true}}
  - check: Its applications have left
    that: {pods: {namespace: $(ns), node: $(worker), count: 0}}
keep:
  - check: $(app) keeps two replicas
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: spec.replicas, equals: 2}}
hints: ["`drain` stops at the pods of DaemonSets unless it is told to pass them."]
solution:
  - kubectl: drain $(worker) --ignore-daemonsets
explain: >
  `drain` cordons the node and evicts its pods, which respects disruption budgets.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-join, title: Join a worker, topic: nodes, level: 2, exams: {cka: architecture}}
uses: [exam]
setup:
  - {ssh: $(worker), run: kubeadm reset -f}
  - kubectl: delete node $(worker)
task: >
  $(worker) has been reset and has left the cluster. Join it again with kubeadm.
check:
  - check: The node is registered
    that: {object: {kind: node, name: $(worker)}}
  - check: It is Ready
    that: {node: $(worker), condition: Ready, status: "True"}
hints: ["`kubeadm token create` can print the whole command."]
solution:
  - ssh: workstation
    run: >
      ssh $(worker) `ssh controlplane kubeadm token create --print-join-command`
explain: >
  The token proves the node to the cluster, and the hash proves the cluster to the node.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-upgrade, title: Upgrade the control plane, topic: control-plane, level: 3, exams: {cka: architecture}}
uses: [exam]
cluster: {masters: 1, workers: 2, like: kubeadm, version: "1.35"}
task: >
  Upgrade controlplane from Kubernetes 1.35 to 1.36: its control plane and its kubelet. Leave the
  workers as they are.
check:
  - check: The API server is at 1.36
    run: [{kubectl: "-n kube-system get pod kube-apiserver-controlplane -o jsonpath={..image}", output: "kube-apiserver:v1.36", timeout: 3s}]
  - check: Its kubelet is at 1.36
    run: [{kubectl: "get node controlplane", output: " v1.36", timeout: 3s}]
hints: ["Each minor version has its own package repository."]
solution:
  - ssh: controlplane
    run: >
      sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get
      install -y --allow-change-held-packages kubeadm kubelet
  - ssh: controlplane
    run: >
      kubeadm upgrade apply -y `kubeadm version -o short` && systemctl restart kubelet
explain: >
  kubeadm goes first, then the control plane, and the kubelet last: it must never be newer than the
  API server.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-node-selector, title: A pod for one node, topic: scheduling, level: 1, exams: {cka: workloads}}
uses: [exam]
names: {disk: [ssd, nvme]}
task: >
  Label $(worker) with disk=$(disk). In namespace $(ns), run a pod $(app) from nginx:1.27 that only
  nodes with this label can take.
check:
  - check: The node has the label
    that: {field: {kind: node, name: $(worker), path: metadata.labels.disk, equals: $(disk)}}
  - check: The pod asks for it
    run: [{kubectl: "-n $(ns) get pod $(app) -o jsonpath={.spec.nodeSelector}{.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution}", output: $(disk), timeout: 3s}]
  - check: It runs there
    that: {pods: {namespace: $(ns), name: $(app), node: $(worker), ready: 1}}
  - check: It runs nginx:1.27
    that: {field: {kind: pod, namespace: $(ns), name: $(app), path: 'spec.containers[0].image', equals: "nginx:1.27"}}
hints: ["`nodeSelector` is the short form of node affinity."]
solution:
  - kubectl: label node $(worker) disk=$(disk)
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        nodeSelector: {disk: $(disk)}
        containers: [{name: web, image: "nginx:1.27"}]
explain: >
  The scheduler rules out every node that lacks a label in the selector.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-taint, title: Reserve a node, topic: scheduling, level: 2, exams: {cka: workloads}}
uses: [exam]
task: >
  Reserve $(worker) with the taint team=$(other):NoSchedule. In namespace $(ns), run a pod $(app)
  from nginx:1.27 that the scheduler places on that node.
check:
  - check: The node is tainted
    that: {node: $(worker), taint: team, effect: NoSchedule}
  - check: The pod tolerates it
    that: {field: {kind: pod, namespace: $(ns), name: $(app), path: 'spec.tolerations[?(@.key=="team")].key', equals: team}}
  - check: It runs there
    that: {pods: {namespace: $(ns), name: $(app), node: $(worker), ready: 1}}
  - check: It runs nginx:1.27
    that: {field: {kind: pod, namespace: $(ns), name: $(app), path: 'spec.containers[0].image', equals: "nginx:1.27"}}
  - check: The taint has its value
    that: {field: {kind: node, name: $(worker), path: 'spec.taints[?(@.key=="team")].value', equals: $(other)}}
hints: ["A toleration allows a node. It does not choose it."]
solution:
  - kubectl: taint node $(worker) team=$(other):NoSchedule
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        tolerations: [{key: team, value: $(other), effect: NoSchedule}]
        nodeSelector: {kubernetes.io/hostname: $(worker)}
        containers: [{name: web, image: "nginx:1.27"}]
explain: >
  The taint keeps others off the node, and the selector brings this pod to it.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-priority, title: A priority for a workload, topic: scheduling, level: 2, exams: {cka: workloads}}
uses: [exam-app]
names: {value: [5000, 90000]}
task: >
  Create a PriorityClass urgent with the value $(value), and give it to the pods of the Deployment
  $(app) in namespace $(ns).
check:
  - check: The class has its value
    that: {field: {kind: priorityclass, name: urgent, path: value, equals: $(value)}}
  - check: The pods have it
    run: [{kubectl: "-n $(ns) get pods -o jsonpath={..priorityClassName}", output: urgent urgent, timeout: 3s}]
hints: ["The pod template has `priorityClassName`."]
solution:
  - kubectl: create priorityclass urgent --value=$(value)
  - kubectl: >
      -n $(ns) patch deployment $(app) -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
explain: >
  A pod with a higher priority is scheduled first, and may preempt others.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-budget, title: Protect a workload from drains, topic: scheduling, level: 2, exams: {cka: workloads, ckad: deployment}}
uses: [exam-app]
task: >
  Create a PodDisruptionBudget $(app) in namespace $(ns), so that evictions always leave one pod of
  the Deployment $(app).
check:
  - check: It covers both pods
    that: {field: {kind: pdb, namespace: $(ns), name: $(app), path: status.expectedPods, equals: 2}}
  - check: It needs one of them
    that: {field: {kind: pdb, namespace: $(ns), name: $(app), path: status.desiredHealthy, equals: 1}}
hints: ["Its selector must match the pods' labels."]
solution:
  - kubectl: -n $(ns) create pdb $(app) --selector=app=$(app) --min-available=1
explain: >
  A budget limits evictions, as by `drain`. It does not stop a deletion or a crash.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-node-port, title: Open a node port, topic: network, level: 2, exams: {cka: networking, ckad: networking}}
uses: [exam-app]
names: {port: [30080, 31500, 32100]}
task: >
  Add a Service $(app)-public in namespace $(ns) that reaches the pods of $(app) on port $(port) of
  every node.
check:
  - check: It has the node port
    that: {field: {kind: service, namespace: $(ns), name: $(app)-public, path: 'spec.ports[0].nodePort', equals: $(port)}}
  - check: It answers
    that: {traffic: $(app)-public, namespace: $(ns), atLeast: 100}
hints: ["`expose` picks the node port itself, so change it afterwards."]
solution:
  - kubectl: -n $(ns) expose deployment $(app) --name=$(app)-public --type=NodePort
  - kubectl: >
      -n $(ns) patch service $(app)-public -p '{"spec":{"ports":[{"port":80,"nodePort":$(port)}]}}'
explain: >
  kube-proxy opens a node port on all nodes, wherever the pods are.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-service, title: A Service on another port, topic: network, level: 2, exams: {cka: networking, ckad: networking}}
uses: [exam-callers]
names: {port: [8080, 9000]}
task: >
  In namespace $(ns), the pod $(other) must reach the pods of $(app) at http://backend:$(port).
check:
  - check: The Service has the endpoints
    that: {endpoints: backend, namespace: $(ns), ready: 2}
  - check: $(other) gets an answer
    run: [{kubectl: "-n $(ns) exec $(other) -- wget -q -T 1 -O- http://backend:$(port)", output: nginx, timeout: 3s}]
hints: ["nginx listens on port 80."]
solution:
  - kubectl: -n $(ns) expose deployment $(app) --name=backend --port=$(port) --target-port=80
explain: >
  `port` is what clients call, and `targetPort` is where the pods listen.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-network-policy, title: Admit one caller, topic: network, level: 2, exams: {cka: networking, ckad: networking}}
uses: [exam-callers]
task: >
  In namespace $(ns), only pods with the label run=$(other) may connect to the pods of $(app).
  No pod of another namespace may.
check:
  - check: stranger is kept out
    that: {traffic: $(app), namespace: $(ns), from: stranger, atMost: 0}
  - check: So is every other caller
    that: {isolated: app=$(app), namespace: $(ns), onlyFrom: run=$(other)}
keep:
  - check: $(other) gets through
    that: {traffic: $(app), namespace: $(ns), from: $(other), atLeast: 100}
  - check: stranger still runs
    that: {pods: {namespace: $(ns), name: stranger, ready: 1}}
hints: ["A policy selects the pods that it protects, and lists who may call them."]
solution:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        podSelector: {matchLabels: {app: $(app)}}
        ingress: [{from: [{podSelector: {matchLabels: {run: $(other)}}}]}]
explain: >
  Once a policy selects a pod, whatever no policy allows is dropped.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-egress, title: Limit what a pod may call, topic: network, level: 3, exams: {cka: networking, ckad: networking}}
uses: [exam-callers]
setup:
  - kubectl: -n $(ns) run extra --image=nginx:1.27 --port=80
  - kubectl: -n $(ns) expose pod extra
  - kubectl: -n $(ns) run spare --image=nginx:1.27 --port=80 --expose
  - until: {traffic: extra, namespace: $(ns), atLeast: 100}
  - until: {traffic: spare, namespace: $(ns), atLeast: 100}
task: >
  In namespace $(ns), the pod $(other) may call the pods of $(app) by their Service name, and
  nothing else. The pod extra must become unreachable for it.
check:
  - check: extra is out of reach
    that: {traffic: extra, namespace: $(ns), from: $(other), atMost: 0}
  - check: Everything else is out of reach
    that: {isolated: run=$(other), namespace: $(ns), onlyTo: app=$(app)}
keep:
  - check: $(other) reaches $(app) by name
    run: [{kubectl: "-n $(ns) exec $(other) -- wget -q -T 1 -O- http://$(app)", output: nginx, timeout: 3s}]
  - check: Others still reach extra
    that: {traffic: extra, namespace: $(ns), from: stranger, atLeast: 100}
hints: ["A name has to be looked up first."]
solution:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: $(other), namespace: $(ns)}
      spec:
        podSelector: {matchLabels: {run: $(other)}}
        policyTypes: [Egress]
        egress:
          - to: [{podSelector: {matchLabels: {app: $(app)}}}]
          - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
explain: >
  An egress policy also blocks DNS, unless a rule allows port 53.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-ingress, title: Route a host with an Ingress, topic: network, level: 2, exams: {cka: networking, ckad: networking}}
uses: [exam-app]
task: >
  Create an Ingress $(app) in namespace $(ns) that sends $(app).example.com/shop, and every path
  below it, to the Service $(app).
check:
  - check: /shop is routed
    that: {traffic: ingress/$(app), namespace: $(ns), url: $(app).example.com/shop, atLeast: 100}
  - check: /shop/cart is routed
    that: {traffic: ingress/$(app), namespace: $(ns), url: $(app).example.com/shop/cart, atLeast: 100}
hints: ["The pathType decides whether longer paths match."]
solution:
  - kubectl: -n $(ns) create ingress $(app) --rule=$(app).example.com/shop*=$(app):80
explain: >
  `Prefix` matches whole path segments, and `Exact` only the path itself.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-gateway, title: From an Ingress to a Gateway, topic: network, level: 2, exams: {cka: networking}}
uses: [exam-gateway]
setup:
  - kubectl: -n $(ns) create secret generic $(app)-tls --type=kubernetes.io/tls --from-literal=tls.crt=x --from-literal=tls.key=x
  - kubectl: -n $(ns) create ingress $(app) --rule=$(app).example.com/*=$(app):80,tls=$(app)-tls
task: >
  Replace the Ingress $(app) in namespace $(ns) with a Gateway edge of class public and an HTTPRoute
  $(app). The Gateway listens for HTTPS on port 443, with the same host and certificate.
check:
  - check: The Gateway ends TLS
    that: {field: {kind: gateway, namespace: $(ns), name: edge, path: 'spec.listeners[0].tls.certificateRefs[0].name', equals: $(app)-tls}}
  - check: The route answers
    that: {traffic: httproute/$(app), namespace: $(ns), url: $(app).example.com/, atLeast: 100}
  - check: The Ingress is gone
    that: {object: {kind: ingress, namespace: $(ns), name: $(app), present: false}}
  - check: It listens on port 443
    that: {field: {kind: gateway, namespace: $(ns), name: edge, path: 'spec.listeners[0].port', equals: 443}}
hints: ["The certificate moves to the listener, and the host and backend to the route."]
solution:
  - ssh: workstation
    run: |
      kubectl -n $(ns) apply -f - <<END
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge}
      spec: {gatewayClassName: public, listeners: [{name: https, protocol: HTTPS, port: 443, tls: {certificateRefs: [{name: $(app)-tls}]}}]}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: $(app)}
      spec:
        parentRefs: [{name: edge}]
        hostnames: [$(app).example.com]
        rules: [{backendRefs: [{name: $(app), port: 80}]}]
      END
  - kubectl: -n $(ns) delete ingress $(app)
explain: >
  The Gateway belongs to whoever runs the entrance, and the route to whoever runs the application.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-route-weights, title: Split requests by weight, topic: network, level: 2, exams: {cka: networking}}
uses: [exam-gateway]
setup:
  - ssh: workstation
    run: |
      kubectl -n $(ns) apply -f - <<END
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge}
      spec: {gatewayClassName: public, listeners: [{name: http, protocol: HTTP, port: 80}]}
      END
  - kubectl: -n $(ns) create deployment next --image=nginx:1.28 --port=80
  - kubectl: -n $(ns) expose deployment next
  - until: {endpoints: next, namespace: $(ns), ready: 1}
task: >
  In namespace $(ns), attach an HTTPRoute $(app) for $(app).example.com to the Gateway edge. Give
  the Service $(app) the weight 90, and the Service next the weight 10.
check:
  - check: The route answers
    that: {traffic: httproute/$(app), namespace: $(ns), url: $(app).example.com/, atLeast: 100}
  - check: $(app) has the weight 90
    that: {field: {kind: httproute, namespace: $(ns), name: $(app), path: 'spec.rules[0].backendRefs[?(@.name=="$(app)")].weight', equals: 90}}
  - check: next has the weight 10
    that: {field: {kind: httproute, namespace: $(ns), name: $(app), path: 'spec.rules[0].backendRefs[?(@.name=="next")].weight', equals: 10}}
hints: ["Both backends go in one rule."]
solution:
  - ssh: workstation
    run: |
      kubectl -n $(ns) apply -f - <<END
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: $(app)}
      spec:
        parentRefs: [{name: edge}]
        hostnames: [$(app).example.com]
        rules: [{backendRefs: [{name: $(app), port: 80, weight: 90}, {name: next, port: 80, weight: 10}]}]
      END
explain: >
  Weights set the shares, however many pods each Service has.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-volume, title: A volume and its claim, topic: storage, level: 2, exams: {cka: storage}}
uses: [exam]
task: >
  Create a PersistentVolume $(app) of $(count)Gi in the class manual, at the host path /srv/$(app).
  Bind a claim named data in namespace $(ns) to it.
check:
  - check: The volume has its size
    that: {field: {kind: pv, name: $(app), path: spec.capacity.storage, equals: $(count)Gi}}
  - check: It is at the host path
    that: {field: {kind: pv, name: $(app), path: spec.hostPath.path, equals: /srv/$(app)}}
  - check: The claim is bound
    that: {field: {kind: pvc, namespace: $(ns), name: data, path: status.phase, equals: Bound}}
  - check: It has the class
    that: {field: {kind: pv, name: $(app), path: 'spec.storageClassName', equals: manual}}
hints: ["The class and the access mode must agree."]
solution:
  - apply:
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: $(app)}
      spec:
        storageClassName: manual
        capacity: {storage: $(count)Gi}
        accessModes: [ReadWriteOnce]
        hostPath: {path: /srv/$(app)}
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data, namespace: $(ns)}
      spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
explain: >
  A claim binds to a volume of its class that is large enough and has its access modes.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-mount-claim, title: Keep data across pods, topic: storage, level: 2, exams: {cka: storage, ckad: design}}
uses: [exam-app]
setup:
  - apply:
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: $(app)}
      spec:
        storageClassName: $(other)
        capacity: {storage: 2Gi}
        accessModes: [ReadWriteOnce]
        hostPath: {path: /srv/$(app)}
task: >
  There is one free PersistentVolume. Claim it as data in namespace $(ns), and mount it at /data in
  the Deployment $(app).
check:
  - check: The claim is bound
    that: {field: {kind: pvc, namespace: $(ns), name: data, path: status.phase, equals: Bound}}
  - check: The Deployment uses it
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.volumes[0].persistentVolumeClaim.claimName', equals: data}}
  - check: The pods have /data
    run: [{kubectl: "-n $(ns) exec deploy/$(app) -- mount", output: "on /data", timeout: 3s}]
hints: ["`get pv` shows the class, size and access mode to ask for."]
solution:
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data, namespace: $(ns)}
      spec: {storageClassName: $(other), accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - kubectl: >
      -n $(ns) patch deployment $(app) -p '{"spec":{"template":{"spec":{
      "volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"data"}}],
      "containers":[{"name":"nginx","volumeMounts":[{"name":"data","mountPath":"/data"}]}]}}}}'
explain: >
  A pod names a claim, and never a volume.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-storage-class, title: A default StorageClass, topic: storage, level: 2, exams: {cka: storage}}
uses: [exam]
task: >
  Create the StorageClass $(app) with the provisioner kubernetes.io/no-provisioner. Its claims must
  wait for their first pod. Make it the default.
check:
  - check: It has the provisioner
    that: {field: {kind: storageclass, name: $(app), path: provisioner, equals: kubernetes.io/no-provisioner}}
  - check: Claims wait for a pod
    that: {field: {kind: storageclass, name: $(app), path: volumeBindingMode, equals: WaitForFirstConsumer}}
  - check: It is the default
    run: [{kubectl: "get storageclass", output: "$(app) (default)", timeout: 3s}]
hints: ["The default is marked with the annotation storageclass.kubernetes.io/is-default-class."]
solution:
  - apply:
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: $(app), annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
      provisioner: kubernetes.io/no-provisioner
      volumeBindingMode: WaitForFirstConsumer
explain: >
  Waiting lets the scheduler choose a node first, so that the volume is one that this node can use.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-reclaim, title: Reuse a released volume, topic: storage, level: 2, exams: {cka: storage}}
uses: [exam]
setup:
  - apply:
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: $(app)}
      spec:
        storageClassName: manual
        capacity: {storage: 1Gi}
        accessModes: [ReadWriteOnce]
        hostPath: {path: /srv/$(app)}
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data, namespace: $(ns)}
      spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - until: {field: {kind: pvc, namespace: $(ns), name: data, path: status.phase, equals: Bound}}
  - kubectl: -n $(ns) delete pvc data
task: >
  The claim data in namespace $(ns) was deleted by mistake, but its volume $(app) was retained. Bind
  a new claim of that name to the same volume.
check:
  - check: The claim is bound
    that: {field: {kind: pvc, namespace: $(ns), name: data, path: status.phase, equals: Bound}}
  - check: It has the old volume
    that: {field: {kind: pv, name: $(app), path: status.phase, equals: Bound}}
hints: ["A Released volume still names its old claim."]
solution:
  - kubectl: >
      patch pv $(app) -p '{"spec":{"claimRef":null}}'
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data, namespace: $(ns)}
      spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
explain: >
  Removing `claimRef` makes the volume Available again, with its data.
