# Without the budget, the scheduler would preempt the pod that started last.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: preemption}
cluster: {masters: 1, workers: 2}
timeline:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: old, labels: {app: old}}
      spec:
        containers: [{name: web, image: nginx, ports: [{containerPort: 80, hostPort: 80}]}]
  - until: {pods: {selector: app=old, ready: 1}}
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: guarded, labels: {app: guarded}}
      spec:
        containers: [{name: web, image: nginx, ports: [{containerPort: 80, hostPort: 80}]}]
  - until: {pods: {selector: app=guarded, ready: 1}}
  - kubectl: create pdb guarded --selector=app=guarded --min-available=1
  - kubectl: create priorityclass high --value=100
  - wait: 3s
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: urgent, labels: {app: urgent}}
      spec:
        containers: [{name: web, image: nginx, ports: [{containerPort: 80, hostPort: 80}]}]
        priorityClassName: high
  - until: {pods: {selector: app=urgent, ready: 1}}
  - expect: {event: {name: old, reason: Preempted}}
