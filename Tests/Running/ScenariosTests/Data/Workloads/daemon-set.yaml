# Tests/Comparisons/workloads.py runs this file against a real control plane.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: daemon-set, title: A DaemonSet follows nodes and rolls out}
cluster: {masters: 1, workers: 2}
timeline:
  - apply:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      spec:
        selector: {matchLabels: {app: agent}}
        template:
          metadata: {labels: {app: agent}}
          spec:
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms: [{matchExpressions: [{key: quiet, operator: DoesNotExist}]}]
            containers: [{name: agent, image: "nginx:1.26"}]
  - wait: 15s
  - kubectl: get ds agent -o jsonpath='<{.status}>'
    output: '<{"currentNumberScheduled":2,"desiredNumberScheduled":2,"numberAvailable":2,"numberMisscheduled":0,"numberReady":2,"observedGeneration":1,"updatedNumberScheduled":2}>'
  - kubectl: get pods --field-selector spec.nodeName=worker-1 -o jsonpath='<{..tolerations[*].effect} {..nodeSelectorTerms}>'
    output: '<NoExecute NoExecute NoSchedule NoSchedule NoSchedule NoSchedule [{"matchFields":[{"key":"metadata.name","operator":"In","values":["worker-1"]}]}]>'
  - kubectl: set image ds/agent agent=nginx:1.27
  - kubectl: rollout status ds/agent
    output: daemon set "agent" successfully rolled out
  - kubectl: get events --field-selector involvedObject.name=agent -o jsonpath='<{.items[*].reason}>'
    output: <SuccessfulCreate SuccessfulCreate SuccessfulDelete SuccessfulCreate SuccessfulDelete SuccessfulCreate>
  # With a surge, the new pod comes first.
  - kubectl: patch ds agent -p '{"spec":{"updateStrategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":0}}}}'
  - kubectl: rollout undo ds/agent
    output: daemonset.apps/agent rolled back
  - kubectl: rollout status ds/agent
  - kubectl: get events --field-selector involvedObject.name=agent -o jsonpath='<{.items[*].reason}>'
    output: SuccessfulCreate SuccessfulCreate SuccessfulDelete SuccessfulCreate SuccessfulDelete>
  - kubectl: rollout history ds/agent
    output: "CHANGE-CAUSE\n2         <none>\n3         <none>"
  - kubectl: rollout history ds/agent --revision 2
    output: nginx:1.27
  - kubectl: rollout undo ds/agent --to-revision 3
    output: skipped rollback (current template already matches revision 3)
  - kubectl: label node worker-2 quiet=yes
  - wait: 8s
  - kubectl: get pods -o jsonpath='<{..nodeName} {.items[*].spec..image} {..pod-template-generation}>'
    output: <worker-1 nginx:1.26 3>
  - kubectl: describe ds agent
    output: "Desired Number of Nodes Scheduled: 1"
  - kubectl: patch ds agent -p '{"spec":{"updateStrategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
    exitCode: 1
    output: "maxSurge: Invalid value: 1: may not be set when maxUnavailable is non-zero"
  # A pod that loses its label is released and replaced.
  - kubectl: label pods --all app=stray --overwrite
  - wait: 5s
  - kubectl: get pods -l app=agent -o jsonpath='<{..nodeName}>'
    output: <worker-1>
  - kubectl: delete ds agent
  - wait: 8s
  - kubectl: get pods,controllerrevisions -o jsonpath='<{..labels.app}>'
    output: <stray>
