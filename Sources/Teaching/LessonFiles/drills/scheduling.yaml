# Drills of the topic "scheduling". The manual's page "writing-drills" describes the format.
apiVersion: orrery/v1
kind: Drill
metadata: {name: scheduling-1, title: Down since the maintenance, topic: scheduling, level: 1}
uses: [web]
names:
  taint: [maintenance, patching, upgrade]
break:
  - kubectl: taint nodes $(worker) $(worker2) $(worker3) $(taint)=true:NoSchedule
  - kubectl: delete pods -l app=$(app)
complaint: Last night's work on the nodes is finished and they are all Ready, but $(app) has not come back.
hints:
  - The pods are Pending. The scheduler says why in their events.
  - "`describe nodes` shows the taints."
  - Remove a taint with `taint nodes NAME KEY-`.
evidence:
  - {kubectl: get events, output: untolerated taint}
  - {kubectl: describe node $(worker), output: $(taint)=true}
repair:
  - kubectl: taint nodes $(worker) $(worker2) $(worker3) $(taint)-
keep:
  - check: The master takes no applications
    that: {value: {pods: app=$(app), node: $(master)}, is: 0}
explain: The taint $(taint) was left on the workers. NoSchedule spares running pods, but keeps new ones away.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: scheduling-2, title: No room in an empty cluster, topic: scheduling, level: 1}
uses: [fragile-web]
names:
  request: [cpu=100, cpu=250, memory=64Gi, memory=128Gi]
break:
  - kubectl: set resources deployment $(app) --requests=$(request)
complaint: $(app) has been down since a small tuning change. The nodes are almost idle.
hints:
  - The pods are Pending. What do their events say that the nodes lack?
  - Compare the pod's requests with a node's Allocatable.
  - The request has the wrong unit. Correct it with `set resources`.
evidence:
  - {kubectl: get events, output: Insufficient}
repair:
  - kubectl: set resources deployment $(app) --requests=cpu=100m,memory=64Mi
explain: Each pod requested $(request), a slip of the unit. The scheduler goes by requests, however idle a node is.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: scheduling-3, title: Nowhere to go, topic: scheduling, level: 1}
uses: [web]
names:
  label: [disk, storage, drive]
setup:
  - kubectl: label nodes $(worker) $(worker2) $(label)=ssd
  - kubectl: >
      patch deployment $(app) -p '{"spec":{"template":{"spec":{"nodeSelector":{"$(label)":"ssd"}}}}}'
  - kubectl: rollout status deployment/$(app)
break:
  - kubectl: label nodes $(worker) $(worker2) $(label)=SSD --overwrite
  - kubectl: delete pods -l app=$(app)
complaint: $(app) has been down since an inventory script ran. It must stay on the nodes with fast disks.
hints:
  - The pods are Pending. Which of the scheduler's filters rejects the workers?
  - Compare the pod's Node-Selectors with `get nodes --show-labels`.
  - Label values are case-sensitive. Correct them with `label --overwrite`.
evidence:
  - {kubectl: get events, output: node affinity/selector}
  - {kubectl: get nodes -L $(label), output: SSD}
repair:
  - kubectl: label nodes $(worker) $(worker2) $(label)=ssd --overwrite
keep:
  - check: $(app) stays off $(worker3), which has slow disks
    that: {value: {pods: app=$(app), node: $(worker3)}, is: 0}
explain: The script changed the label $(label) from ssd to SSD, so the pods' nodeSelector matched no node.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: scheduling-4, title: A scale-up that stops halfway, topic: scheduling, level: 2}
uses: [fragile-web]
names:
  wanted: [5, 6, 7]
setup:
  - kubectl: >
      patch deployment $(app) -p '{"spec":{"template":{"spec":{"affinity":{"podAntiAffinity":{
      "requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname",
      "labelSelector":{"matchLabels":{"app":"$(app)"}}}]}}}}}}'
  - kubectl: rollout status deployment/$(app)
break:
  - kubectl: scale deployment $(app) --replicas=$(wanted)
complaint: We scaled $(app) to $(wanted) replicas for the sale, but only three run. There is no budget for more nodes.
hints:
  - Where do the three run? Use `get pods -o wide`, and read a Pending pod's events.
  - The pods refuse to share a node. Find the rule in the Deployment's YAML.
  - Make the anti-affinity preferred instead of required, or replace it with a topology spread constraint.
evidence:
  - {kubectl: get events, output: anti-affinity}
repair:
  - kubectl: >
      patch deployment $(app) -p '{"spec":{"template":{"spec":{"affinity":null,"topologySpreadConstraints":[{
      "maxSkew":1,"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway",
      "labelSelector":{"matchLabels":{"app":"$(app)"}}}]}}}}'
check:
  - check: $(app) has all its replicas, up to date
    that: {value: {rolledOut: deployment/$(app)}, atLeast: $(wanted)}
explain: A required anti-affinity allowed one pod of $(app) on each node, and there are three workers.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: scheduling-5, title: Pending without a word, topic: scheduling, level: 2}
uses: [fragile-web]
names:
  scheduler: [batch-scheduler, gpu-scheduler, kube-scheduler]
break:
  - kubectl: >
      patch deployment $(app) -p '{"spec":{"template":{"spec":{"schedulerName":"$(scheduler)"}}}}'
complaint: $(app) has been down since we copied some settings from another cluster. Other applications deploy as usual.
hints:
  - The pods are Pending and have no events. Who would write those events?
  - A new pod from `run` is scheduled at once. Compare its YAML with that of a pod of $(app).
  - Set schedulerName to default-scheduler, or remove it.
evidence:
  - {kubectl: get pods -l app=$(app) -o yaml, output: "schedulerName: $(scheduler)"}
repair:
  - kubectl: >
      patch deployment $(app) -p '{"spec":{"template":{"spec":{"schedulerName":"default-scheduler"}}}}'
explain: The pods asked for a scheduler named $(scheduler). The only one here answers to default-scheduler, and ignored them.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: scheduling-6, title: Pushed out, topic: scheduling, level: 2}
uses: [web]
cluster:
  machines:
    - {name: master-1, role: master}
    - {name: worker-1, cpu: 2}
    - {name: worker-2, cpu: 2}
names:
  team: [analytics, research, reporting]
break:
  - kubectl: create namespace $(team)
  - kubectl: create priorityclass urgent --value=100000
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: crunch, namespace: $(team)}
      spec:
        replicas: 4
        selector: {matchLabels: {app: crunch}}
        template:
          metadata: {labels: {app: crunch}}
          spec:
            priorityClassName: urgent
            containers: [{name: main, image: "registry.k8s.io/pause:3.10", resources: {requests: {cpu: 1}}}]
complaint: $(app) went down by itself, with no deploy. It matters more than anything else here, but do not stop other teams' work entirely.
hints:
  - Its pods are new, and Pending. `get events` tells what became of the old ones.
  - "`describe nodes` shows who holds the CPUs, in every namespace."
  - Give $(app) a higher PriorityClass than crunch has, or make crunch smaller.
evidence:
  - {kubectl: get events, output: Preempted}
  - {kubectl: describe node $(worker), output: crunch}
repair:
  - kubectl: create priorityclass production --value=1000000
  - kubectl: >
      patch deployment $(app) -p '{"spec":{"template":{"spec":{"priorityClassName":"production"}}}}'
keep:
  - check: The team $(team) keeps at least one pod
    that: {value: {pods: app=crunch, namespace: $(team)}, atLeast: 1}
explain: The pods of crunch in $(team) had a higher priority and requested every CPU, so the scheduler preempted $(app).
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: scheduling-7, title: Still Pending, topic: scheduling, level: 3}
uses: [scheduling-1, scheduling-3]
complaint: $(app) has been down since last night's work on the nodes. It must stay on the nodes with fast disks.
hints:
  - The scheduler reports only the first filter that rejects a node. Read the events again after each repair.
  - Look at both the taints and the labels of the workers.
  - Remove the taint $(taint), and make the label $(label) match the nodeSelector.
