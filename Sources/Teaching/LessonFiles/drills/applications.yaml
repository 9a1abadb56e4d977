# Drills of the topic "applications". The manual's page "writing-drills" describes the format.
apiVersion: orrery/v1
kind: Drill
metadata: {name: applications-1, title: A release that never arrives, topic: applications, level: 1}
uses: [web]
names:
  typo: ["ngnix:1.28", "nginx:1.28.9999", "nignx:1.28"]
break:
  - kubectl: set image deployment/$(app) web=$(typo)
complaint: We released $(app) on nginx 1.28, but the pipeline still waits for the rollout. Get the release out.
hints:
  - Compare the new pod with the old ones. What is its status?
  - The events at the end of `describe pod` say what the kubelet tried to do.
  - Read the image letter by letter, and correct it with `set image`.
evidence:
  - {kubectl: get events, output: Failed to pull image}
repair:
  - kubectl: set image deployment/$(app) web=nginx:1.28
keep:
  - check: The release with nginx 1.28 is not rolled back
    run:
      - {kubectl: get deployment $(app) -o wide, output: ":1.28"}
explain: >
  The image $(typo) does not exist. The rolling update kept the old pods, because the new one never
  became ready, so users noticed nothing.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: applications-2, title: Down since a settings change, topic: applications, level: 1}
uses: [web]
names:
  key: [DB_HOST, CACHE_URL, QUEUE_URL]
setup:
  - kubectl: create configmap $(app)-settings --from-literal=$(key)=backend.example.com
  - kubectl: set env deployment/$(app) --from=configmap/$(app)-settings
  - kubectl: rollout status deployment/$(app)
break:
  - kubectl: >
      patch configmap $(app)-settings -p '{"data":{"$(key)":null,"$(key)_PRIMARY":"backend.example.com"}}'
  - kubectl: delete pods -l app=$(app)
complaint: $(app) was restarted this morning and has not come back. Nobody has touched its Deployment for weeks.
hints:
  - The pods have nodes and images. What does their status say?
  - The events of a pod name something that the kubelet could not find.
  - Compare the container's environment with `get configmap $(app)-settings -o yaml`.
evidence:
  - {kubectl: get events, output: couldn't find key}
  - {kubectl: get configmap $(app)-settings -o yaml, output: "$(key)_PRIMARY:"}
repair:
  - kubectl: >
      patch configmap $(app)-settings -p '{"data":{"$(key)":"backend.example.com"}}'
keep:
  - check: $(app) still needs $(key)
    run:
      - {kubectl: get deployment $(app) -o yaml, output: "name: $(key)"}
explain: >
  The key $(key) was renamed in the ConfigMap. Variables are read only when a container starts, so
  nothing broke until the restart.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: applications-3, title: Running but not serving, topic: applications, level: 2}
uses: [fragile-web]
names:
  path: [/healthz, /ready, /status]
break:
  - kubectl: >
      patch deployment $(app) -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"httpGet":{"path":"$(path)"}}}]}}}}'
complaint: $(app) has refused all requests since the last deploy, although its pods are Running.
hints:
  - Running is not the same as ready. Look at the READY column.
  - Read a pod's events. What does the kubelet ask the container for, and what is the answer?
  - The readiness probe needs a path that exists, such as /. Edit the Deployment, or undo the rollout.
evidence:
  - {kubectl: get events, output: Readiness probe failed}
  - {kubectl: describe deployment $(app), output: $(path)}
repair:
  - kubectl: rollout undo deployment/$(app)
explain: >
  The readiness probe asked for $(path), which nginx answers with 404. A pod that is not ready gets no
  traffic from its Service.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: applications-4, title: A database that will not start, topic: applications, level: 2}
names:
  db: [ledger, sessions, inventory, accounts]
  key: [PASSWORD, DB_PASSWORD, PG_PASSWORD]
break:
  - kubectl: create secret generic $(db) --from-literal=$(key)=correct-horse
  - kubectl: create deployment $(db) --image=postgres:17 --port=5432 --replicas=0
  - kubectl: set env deployment/$(db) --from=secret/$(db)
  - kubectl: scale deployment $(db) --replicas=1
  - kubectl: expose deployment $(db)
complaint: We set up the new database $(db) today, with its password in a Secret. Nobody can connect to it.
hints:
  - The container starts, and exits. Ask it why.
  - "`logs deploy/$(db)` names a variable. Which variables does the container have?"
  - Give the container POSTGRES_PASSWORD, with the value in the Secret.
evidence:
  - {kubectl: logs deploy/$(db), output: POSTGRES_PASSWORD}
  - {kubectl: describe deployment $(db), output: $(key)}
repair:
  - kubectl: >
      patch deployment $(db) --type=json -p
      '[{"op":"replace","path":"/spec/template/spec/containers/0/env/0/name","value":"POSTGRES_PASSWORD"}]'
check:
  - {check: $(db) answers, that: {traffic: $(db), atLeast: 100}, requests: true}
  - check: It has the password in the Secret
    run:
      - {kubectl: exec deploy/$(db) -- env, output: POSTGRES_PASSWORD=correct-horse, timeout: 3s}
explain: The image reads its password from POSTGRES_PASSWORD, but the Deployment called the variable $(key).
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: applications-5, title: It comes and goes, topic: applications, level: 2}
uses: [fragile-web]
names:
  port: [8080, 8081, 9090]
steady: 45s
setup:
  - kubectl: >
      patch deployment $(app) -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"web","livenessProbe":{"tcpSocket":{"port":80},"periodSeconds":5}}]}}}}'
break:
  - kubectl: >
      patch deployment $(app) -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"web","livenessProbe":{"tcpSocket":{"port":$(port)},"periodSeconds":5}}]}}}}'
  - wait: 90s
complaint: $(app) works for a few seconds, then fails, and the gaps are getting longer. Its log shows no error.
hints:
  - Look at the RESTARTS column. Does the container crash, or is it stopped?
  - The pod's events say who stops the container, and why.
  - The liveness probe must use the port on which nginx listens.
evidence:
  - {kubectl: get events, output: Liveness probe failed}
repair:
  - kubectl: >
      patch deployment $(app) -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"web","livenessProbe":{"tcpSocket":{"port":80}}}]}}}}'
explain: >
  The liveness probe tried port $(port), but nginx listens on 80. The kubelet kept restarting a healthy
  container, with a growing back-off.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: applications-6, title: Pods that never begin, topic: applications, level: 2}
uses: [web]
setup:
  - kubectl: >
      patch deployment $(app) -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"prepare",
      "image":"busybox:1.36","command":["sh","-c","until wget -q -T 2 -O /dev/null http://$(bystander); do sleep 10; done"]}]}}}}'
  - kubectl: rollout status deployment/$(app)
break:
  - kubectl: delete service $(bystander)
  - kubectl: delete pods -l app=$(app)
complaint: $(app) has been down since its pods were replaced. The log of its web container is empty.
hints:
  - What does the status Init:0/1 mean?
  - An init container has a log of its own. Use `logs` with `-c prepare`.
  - It waits for a Service. The Deployment behind that Service still runs, so `expose` it.
evidence:
  - {kubectl: logs deploy/$(app) -c prepare, output: bad address}
  - {kubectl: get service $(bystander), exitCode: 1, output: not found}
repair:
  - kubectl: expose deployment $(bystander)
keep:
  - check: $(app) must not start without what it depends on
    that: {field: {kind: deployment, name: $(app), path: "spec.template.spec.initContainers[0]"}}
explain: The Service $(bystander) was deleted. An init container of $(app) waits for it, so no new pod could start.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: applications-7, title: A deploy with no effect, topic: applications, level: 2}
uses: [web]
names:
  release: [r41, r57, r73]
break:
  - kubectl: rollout pause deployment/$(app)
  - kubectl: set env deployment/$(app) RELEASE=$(release)
complaint: The pipeline deployed release $(release) of $(app) without an error, but users still get the old one.
hints:
  - Compare the Deployment with its pods. How many are up to date?
  - There is no new ReplicaSet. Read the Deployment's conditions.
  - "`rollout` has a subcommand that lets a paused Deployment go on."
evidence:
  - {kubectl: describe deployment $(app), output: DeploymentPaused}
repair:
  - kubectl: rollout resume deployment/$(app)
check:
  - check: It runs $(release)
    run:
      - {kubectl: exec deploy/$(app) -- env, output: RELEASE=$(release), timeout: 3s}
explain: The Deployment was paused. It accepts changes to its template, but rolls none of them out.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: applications-8, title: Down since the security review, topic: applications, level: 2}
uses: [fragile-web]
break:
  - kubectl: >
      patch deployment $(app) -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"web","securityContext":{"readOnlyRootFilesystem":true}}]}}}}'
complaint: $(app) has been down since the security team hardened it. They insist that their change stays.
hints:
  - The container exits at once. Read its log.
  - What does nginx try to write, and what in the pod's spec forbids that?
  - Mount emptyDir volumes at /var/cache/nginx and /var/run.
evidence:
  - {kubectl: logs deploy/$(app), output: Read-only file system}
  - {kubectl: get deployment $(app) -o yaml, output: readOnlyRootFilesystem}
repair:
  - kubectl: >
      patch deployment $(app) -p '{"spec":{"template":{"spec":{
      "volumes":[{"name":"cache","emptyDir":{}},{"name":"run","emptyDir":{}}],
      "containers":[{"name":"web","volumeMounts":[{"name":"cache","mountPath":"/var/cache/nginx"},{"name":"run","mountPath":"/var/run"}]}]}}}}'
keep:
  - check: The root file system stays read-only
    that:
      field:
        kind: deployment
        name: $(app)
        path: spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem
        equals: true
explain: The root file system became read-only, but nginx must write its cache. An emptyDir gives it a place.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: applications-9, title: Down since the savings drive, topic: applications, level: 2}
uses: [fragile-web]
names:
  need: [150M, 200M, 300M]
setup:
  - kubectl: >
      patch deployment $(app) -p '{"spec":{"template":{"spec":{"containers":[{"name":"web"},{"name":"cache",
      "image":"polinux/stress","command":["stress","--vm","1","--vm-bytes","$(need)","--vm-hang","1"]}]}}}}'
  - kubectl: rollout status deployment/$(app)
break:
  - kubectl: set resources deployment $(app) --limits=memory=100Mi
complaint: $(app) has been down since we trimmed our costs. Its log shows no error.
hints:
  - One of the two containers keeps ending. How did it end the last time?
  - "`describe pod` shows the reason and the exit code under Last State."
  - Raise the memory limit with `set resources`.
evidence:
  - {kubectl: describe pods -l app=$(app), output: OOMKilled}
repair:
  - kubectl: set resources deployment $(app) -c cache --limits=memory=512Mi
keep:
  - check: $(app) needs its cache
    run:
      - {kubectl: get deployment $(app) -o yaml, output: "name: cache"}
explain: The container cache needs $(need), more than its new limit of 100Mi, so the kernel killed it at every start.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: applications-10, title: A bad morning, topic: applications, level: 3}
uses: [applications-2, applications-3]
complaint: $(app) has been down since this morning's deploy. Two teams made changes, and each blames the other.
hints:
  - Repair what stops the containers from starting, and then look again.
  - The pods' events name a missing key. After that, they name a failing probe.
  - Put $(key) back into the ConfigMap, and give the readiness probe the path /.
