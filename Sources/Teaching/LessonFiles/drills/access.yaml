# Drills of the topic "access". The manual's page "writing-drills" describes the format.
apiVersion: orrery/v1
kind: Drill
metadata: {name: access-1, title: A blind monitor, topic: access, level: 2}
uses: [agent]
names:
  elsewhere: [monitoring, staging, tools]
break:
  - kubectl: delete rolebinding $(agent)
  - kubectl: create rolebinding $(agent) --role=pod-reader --serviceaccount=$(elsewhere):$(agent)
complaint: $(agent) has reported no pods since its manifests were applied again. Give it no more rights than it needs.
hints:
  - Its log names the user and what that user may not do.
  - "`describe rolebinding` shows who has the role."
  - A ServiceAccount is known by its name and its namespace. Correct the binding's subject.
evidence:
  - {kubectl: logs deploy/$(agent), output: Forbidden}
  - {kubectl: describe rolebinding $(agent), output: $(elsewhere)}
repair:
  - kubectl: >
      patch rolebinding $(agent) --type=json -p '[{"op":"replace","path":"/subjects/0/namespace","value":"default"}]'
explain: The RoleBinding named the ServiceAccount $(agent) of the namespace $(elsewhere), but the pod runs in default.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: access-2, title: A developer who cannot deploy, topic: access, level: 2}
uses: [web]
names:
  user: [jane, omar, mei, ravi]
break:
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: developer}
      rules:
        - {apiGroups: [""], resources: [pods, deployments], verbs: [get, list, patch, update]}
  - kubectl: create rolebinding $(user) --role=developer --user=$(user)
complaint: The user $(user) has the role developer and can list pods, but may not restart $(app). Grant no more than that takes.
hints:
  - Try it yourself, with `rollout restart deployment/$(app) --as $(user)`.
  - The error names an API group. Compare it with `get role developer -o yaml`.
  - Deployments are in the group apps, and need a rule for that group.
evidence:
  - {kubectl: get deployments --as $(user), exitCode: 1, output: API group "apps"}
  - {kubectl: get role developer -o yaml, output: '- ""'}
repair:
  - kubectl: >
      patch role developer --type=json -p '[{"op":"add","path":"/rules/0/apiGroups/-","value":"apps"}]'
check:
  - check: $(user) can restart $(app)
    run:
      - kubectl: rollout restart deployment/$(app) --as $(user)
keep:
  - {check: $(user) must not read Secrets, that: {user: $(user), cannot: list secrets}}
  - check: $(user) must not change other namespaces
    that: {user: $(user), cannot: patch deployments, namespace: kube-system}
explain: The Role listed deployments under the core API group. They belong to apps, so the rule matched nothing.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: access-3, title: Replicas that never appear, topic: access, level: 2}
uses: [web]
names:
  wanted: [5, 6, 7]
setup:
  - kubectl: create quota team --hard=pods=4
break:
  - kubectl: scale deployment $(app) --replicas=$(wanted)
complaint: We scaled $(app) to $(wanted) replicas, but there are only three, and none is Pending. More capacity is approved, but not without limit.
hints:
  - The missing pods were never created. Which object creates them?
  - Read the events in `describe replicaset`, or `get events`.
  - Raise the ResourceQuota. The ReplicaSet retries with a back-off, so give it time.
evidence:
  - {kubectl: describe replicasets -l app=$(app), output: exceeded quota}
repair:
  - kubectl: >
      patch quota team -p '{"spec":{"hard":{"pods":"12"}}}'
check:
  - check: $(app) has all its replicas, up to date
    that: {value: {rolledOut: deployment/$(app)}, atLeast: $(wanted)}
keep:
  - check: The namespace keeps a quota
    run:
      - {kubectl: get quota, output: pods}
  - {check: $(bystander) keeps running, that: {value: {pods: app=$(bystander)}, atLeast: 1}}
explain: A ResourceQuota allowed four pods in the namespace, so the API server refused the ReplicaSet's new ones.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: access-4, title: No pods at all, topic: access, level: 2}
uses: [web]
setup:
  - kubectl: >
      patch deployment $(app) -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"web","securityContext":{"privileged":true}}]}}}}'
  - kubectl: rollout status deployment/$(app)
break:
  - kubectl: label namespace default pod-security.kubernetes.io/enforce=baseline
  - kubectl: delete pods -l app=$(app)
complaint: $(app) was restarted and now has no pods at all. The platform team's new rules are not up for discussion.
hints:
  - Pods that do not exist have no events. Their ReplicaSet does.
  - The namespace enforces a Pod Security level. What in the pod violates it?
  - nginx does not need to be privileged. Remove that from the Deployment.
evidence:
  - {kubectl: get events, output: violates PodSecurity}
repair:
  - kubectl: >
      patch deployment $(app) -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"web","securityContext":null}]}}}}'
keep:
  - check: The namespace still refuses privileged pods
    run:
      - {kubectl: run probe --image=nginx --privileged --dry-run=server, exitCode: 1}
explain: The namespace began to enforce the baseline level, which refuses privileged pods. Those already running were spared.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: access-5, title: Nothing new can start, topic: access, level: 2}
uses: [web]
names:
  tool: [policy-guard, image-check, sidecar-injector]
break:
  - apply:
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: $(tool)}
      webhooks:
        - name: $(tool).example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {name: $(tool), namespace: $(tool)}}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  - kubectl: delete pods -l app=$(app)
complaint: $(app) lost its pods and gets no new ones. All we did lately was uninstall a tool that we had tried out.
hints:
  - Try to create a pod yourself, or read the ReplicaSet's events.
  - The API server calls something before it admits a pod. Does that still exist?
  - Delete the ValidatingWebhookConfiguration. The ReplicaSet retries with a back-off, so give it time.
evidence:
  - {kubectl: get events, output: failed calling webhook}
  - {kubectl: get validatingwebhookconfigurations, output: $(tool)}
repair:
  - kubectl: delete validatingwebhookconfiguration $(tool)
explain: The webhook of $(tool) outlived its Service. Its failure policy is Fail, so the API server refused every new pod.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: access-6, title: Gone after a clean-up, topic: access, level: 1}
uses: [agent]
break:
  - kubectl: delete serviceaccount $(agent)
  - kubectl: delete pods -l app=$(agent)
complaint: $(agent) has had no pod since somebody cleaned up "unused" objects.
hints:
  - The Deployment is still there. What does its ReplicaSet report?
  - The events name an object that every pod of $(agent) needs.
  - Create the ServiceAccount again. Bindings refer to it by name.
evidence:
  - {kubectl: get events, output: serviceaccount "$(agent)" not found}
repair:
  - kubectl: create serviceaccount $(agent)
explain: The ServiceAccount $(agent) was deleted, and the API server refuses a pod whose account does not exist.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: access-7, title: Refused twice, topic: access, level: 3}
uses: [access-4, access-5]
complaint: $(app) has had no pods since the platform team's changes. Their security rules stay, but a tool that they tried out is gone.
hints:
  - Admission stops at the first refusal. Read the ReplicaSet's events again after each repair.
  - One refusal comes from Pod Security, and the other from a webhook.
  - Make the container unprivileged, and delete the ValidatingWebhookConfiguration.
