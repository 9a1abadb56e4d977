# The expected output is that of a real 1.34 control plane.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: priority}
cluster: {masters: 1, workers: 1}
timeline:
  - until: converged
  - kubectl: create priorityclass high --value=1000 --description=hi --global-default --dry-run=client -o yaml
    output: |-
      apiVersion: scheduling.k8s.io/v1
      description: hi
      globalDefault: true
      kind: PriorityClass
      metadata:
        name: high
      preemptionPolicy: PreemptLowerPriority
      value: 1000
  - kubectl: create priorityclass high --value=1000 --description=hi --global-default
  - kubectl: create priorityclass two --value=1 --global-default
    exitCode: 1
    output: 'error: failed to create priorityclass: priorityclasses.scheduling.k8s.io "two"
      is forbidden: PriorityClass high is already marked as default. Only one default can
      exist'
  - kubectl: create priorityclass system-x --value=1
    exitCode: 1
    output: 'error: failed to create priorityclass: PriorityClass.scheduling.k8s.io "system-x"
      is invalid: metadata.name: Forbidden: priority class names with ''system-'' prefix are
      reserved for system use only. error: system-x is not a known system priority class'
  - kubectl: create priorityclass huge --value=2000000000
    exitCode: 1
    output: 'error: failed to create priorityclass: PriorityClass.scheduling.k8s.io "huge"
      is invalid: value: Forbidden: maximum allowed value of a user defined priority is 1000000000'
  - kubectl: patch pc high -p '{"value":3}'
    exitCode: 1
    output: 'The PriorityClass "high" is invalid: value: Forbidden: may not be changed in
      an update.'
  - kubectl: delete pc system-node-critical
    exitCode: 1
    output: 'Error from server (Forbidden): priorityclasses.scheduling.k8s.io "system-node-critical"
      is forbidden: this is a system priority class and cannot be deleted'
  - kubectl: get pc
    output: system-node-critical      2000001000   false
  - kubectl: describe pc high
    output: |-
      Name:              high
      Value:             1000
      GlobalDefault:     true
      PreemptionPolicy:  PreemptLowerPriority
      Description:       hi
      Annotations:       <none>
      Events:            <none>
  - kubectl: run p --image=nginx -o yaml
    output: 'priorityClassName: high'
  - kubectl: delete pc high
    output: priorityclass.scheduling.k8s.io "high" deleted
