apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L01
  title: Life of a Deployment
  description: Name the components that turn a Deployment into running pods, in order.
  minutes: 8
cluster: {masters: 3, workers: 3}
scenes:
  - title: What kubectl does
    view: request
    say: We create a Deployment with three replicas, and stop the clock when kubectl returns.
    predict:
      question: kubectl prints "created". What exists at that moment?
      options: [Three running containers, Three scheduled pods, A record in etcd]
      answer: c
    run:
      - {kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=3, show: true}
      - let: {delay: {since: run}}
      - {check: The Deployment is stored, that: {object: {kind: deployment, name: web}}}
      - {check: No pod exists yet, that: {pods: {selector: app=web, count: 0}}}
    explain: >
      In $(delay) the API server validated the Deployment and stored it. It starts nothing.
      Other components watch the API and do the rest.

  - title: Controllers create the pods
    view: trace
    say: The Deployment controller watches Deployments, so it hears about the new one.
    predict:
      question: What does it create?
      options: [A ReplicaSet, Three pods, Three containers]
      answer: a
    run:
      - until: {pods: {selector: app=web, count: 3}}
      - let: {pod: {podName: app=web}, delay: {since: run}}
      - check: A ReplicaSet owns the pods
        that:
          field: {kind: pod, name: $(pod), path: "metadata.ownerReferences[0].kind", equals: ReplicaSet}
    explain: >
      It created a ReplicaSet, and the ReplicaSet controller created three pods, all within
      $(delay). The two never call each other. Each watches the API and writes to it.

  - title: Scheduler, then kubelet
    view: pods
    say: A pod starts as a record. The scheduler gives it a node, and that node runs its container.
    predict:
      question: Which takes longer?
      options: [Choosing the nodes, Starting the containers]
      answer: b
    run:
      - until: {event: {reason: Scheduled, atLeast: 3}}
      - let: {bound: {since: run}}
      - until: {pods: {selector: app=web, ready: 3}}
      - let: {ready: {since: run}}
      - {check: Scheduling takes milliseconds, that: {value: bound, below: 500ms}}
      - {check: Starting takes seconds, that: {value: ready, above: 1s}}
    explain: >
      The scheduler needed only milliseconds. Each kubelet saw its pod, had the runtime set
      up a sandbox, pull the image and start the container, and reported back. That took $(ready).

  - title: Make it reachable
    view: network
    filter: web
    say: The pods run, but their addresses change whenever they are replaced.
    task: Create a Service named web on port 80. Type a colon, then use the expose command.
    solution:
      - kubectl: expose deployment web --port=80
    run:
      - {check: The Service has three endpoints, that: {endpoints: web, ready: 3}, within: 10s}
      - {check: Requests succeed, that: {traffic: web, atLeast: 100}, within: 10s}
    explain: >
      The EndpointSlice controller listed the ready pods, and every kube-proxy turned the list into
      rules. The whole chain is Deployment, ReplicaSet, pod, binding, container, endpoint, rule.

  - title: The scheduler starts nothing
    view: pods
    say: We cordon two workers, stop the kubelet on the third, and create one more pod.
    predict:
      question: What state is the pod in after 20 seconds?
      options: [Running, "Pending, with a node", "Pending, without a node"]
      answer: b
    run:
      - kubectl: cordon worker-1 worker-3
      - fail: process/worker-2/kubelet
      - kubectl: run extra --image=nginx:1.27
      - wait: 20s
      - check: The pod is bound but not started
        that: {pods: {name: extra, node: worker-2, count: 1, phase: Pending}}
    explain: >
      worker-2 still looks Ready, so the scheduler chose it. The scheduler only writes a binding.
      It never contacts the node, and only a kubelet can start a pod.
