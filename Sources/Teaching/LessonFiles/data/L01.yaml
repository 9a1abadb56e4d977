apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L01
  title: Life of a Deployment
  description: Name the components that turn a Deployment into running pods, in order.
  minutes: 8
  level: beginner
  beats: presented
cluster: {masters: 3, workers: 3, turns: true}
scenes:
  - title: What kubectl does
    stage: [masters, kubectl, api-server, etcd, workloads]
    focus: [API server]
    say: >
      These are the masters of the tour's last picture. There, you typed a command, and pods appeared.
      Now we take that apart: we create a Deployment, and stop the clock when kubectl returns.
    predict:
      question: kubectl prints "created". What exists at that moment?
      options: [Three running containers, Three scheduled pods, A record in etcd]
      answer: c
      feedback:
        a: kubectl does not wait for containers. They take seconds to start.
        b: Pods come later, from controllers that have yet to act on the Deployment.
    run:
      - {kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=3}
      - let: {delay: {since: run}}
      - {check: The Deployment is stored, that: {object: {kind: deployment, name: web}}}
      - {check: No pod exists yet, that: {pods: {selector: app=web, count: 0}}}
    slow: write
    beats:
      - {command: create deployment, hop: client, say: "kubectl sends the Deployment to one of the API servers."}
      - command: create deployment
        hop: commit
        say: "etcd commits it, once two of its three members have it."
        that: {etcd: {healthy: 3}}
      - {check: No pod exists yet, say: "kubectl prints \"created\". No pod exists yet."}
    explain: >
      kubectl had its answer as soon as etcd had stored the Deployment. So "created" does not mean
      that anything runs, or ever will.
    notes: >
      Ask what a script that deploys and then tests at once would find. `rollout status` waits for the pods.

  - title: The Deployment controller
    stage: [masters, api-server, scheduler, controller-manager, leaders, application, decision]
    decider: replicaset
    focus: [ReplicaSet, wants 3]
    setup:
      - let: {scheduler: {leader: kube-scheduler}}
    say: >
      We pause the scheduler, to see one step at a time. web says how many pods it wants, and
      describes them in its pod template. Its own controller is the first to see it. A pod that has
      not started is [[Pending]].
    predict:
      question: What does it create?
      options: [A ReplicaSet, Three pods, Three containers]
      answer: a
      feedback:
        b: The pods come from a second controller, which watches ReplicaSets.
        c: Controllers only write objects. Only a kubelet starts containers.
    run:
      - {fail: process/$(scheduler)/kube-scheduler, how: pause}
      - until: {pods: {selector: app=web, count: 3}}
      - let: {pod: {podName: app=web}}
      - wait: 500ms
      - check: The pods have no node yet
        that: {field: {kind: pod, name: $(pod), path: spec.nodeName, exists: false}}
      - check: A ReplicaSet owns the pods
        that:
          field: {kind: pod, name: $(pod), path: "metadata.ownerReferences[0].kind", equals: ReplicaSet}
    beats:
      - step: deployment
        say: "The Deployment controller creates a ReplicaSet, and no pod."
        that: {pods: {selector: app=web, count: 0}}
      - step: replicaset
        say: "The ReplicaSet controller wants three pods and counts none, so it creates three."
        that: {pods: {selector: app=web, count: 3}}
      - {check: The pods have no node yet, say: "They wait, because the scheduler is paused."}
    explain: >
      One ReplicaSet stands for one pod template, so a new version gets a second one. Another
      controller then counted its pods, and created three.
    notes: >
      The two controllers never call each other. The second only sees what the first has stored.

  - title: From a record to a container
    stage: [masters, workers, api-server, scheduler, leaders, loops]
    focus: kubelets
    say: >
      The pods are only records. We resume the scheduler. For each pod it writes a [[binding]], which
      names a node.
    predict:
      question: Which takes longer?
      options: [Choosing the nodes, Starting the containers]
      answer: b
      feedback:
        a: Choosing a node is a quick calculation and one write to the API.
    run:
      - heal: process/$(scheduler)/kube-scheduler
      - until: {event: {reason: Scheduled, atLeast: 3}}
      - let: {bound: {since: run}}
      - until: {pods: {selector: app=web, ready: 3}}
      - let: {ready: {since: run}}
      - {check: Scheduling takes milliseconds, that: {value: bound, below: 500ms}}
      - {check: Starting takes seconds, that: {value: ready, above: 1s}}
    beats:
      - step: scheduler
        say: "The scheduler writes a node into each pod."
        that: {pods: {selector: app=web, count: 3, ready: 0}}
      - {step: kubelet, say: "Each kubelet has its runtime pull the image, and start the container."}
      - {check: Starting takes seconds, say: "All three pods are ready.", that: {pods: {selector: app=web, ready: 3}}}
    explain: >
      The pods had nodes within $(bound). Each runtime then had to pull the image and start the
      container. All were ready after $(ready).
    notes: >
      A node that has the image already starts a pod in under a second.

  - title: Make it reachable
    stage: [application, requests, decision]
    decider: endpointslice
    focus: [Service web, 4 endpoints]
    setup:
      - kubectl: run stray --image=nginx:1.27 --labels=app=web
      - {until: {pods: {name: stray, ready: 1}}, within: 1m}
    say: >
      How does a Service know its pods? It has a [[selector]], and gets every ready pod with those
      labels. web's three pods have app=web. So has the pod stray, which somebody started by hand.
    task: Create a Service named web on port 80, and count its endpoints.
    hints:
      - The expose command creates a Service for the pods of a Deployment.
      - Type `kubectl expose deployment NAME --port=PORT`.
    solution:
      - kubectl: expose deployment web --port=80
    run:
      - {check: The Service has its endpoints, that: {endpoints: web, ready: 4}, within: 10s}
      - {check: Requests succeed, that: {traffic: web, atLeast: 100}, within: 10s}
      - wait: 2s
    explain: >
      expose copied the Deployment's selector into the Service. Nothing else joins the two, so stray
      gets a quarter of the requests, although it belongs to no Deployment.
    notes: >
      Let the room count the endpoints before the solution plays. Most say three.

  - title: A node without a kubelet
    stage: [masters, workers, api-server, scheduler, leaders, kubelet, runtime, node-status, heartbeats]
    focus: [pod/extra, worker-2]
    setup:
      - kubectl: delete pod stray
    say: >
      We [[cordon]] worker-1 and worker-3, which closes them to new pods. Then we stop worker-2's
      kubelet, and create one more pod, named extra.
    predict:
      question: What state is the pod in after 20 seconds?
      options: [Running, "Pending, with a node", "Pending, without a node"]
      answer: b
      feedback:
        a: Only a kubelet can start a pod, and the one on worker-2 is stopped.
        c: "The scheduler cannot tell yet: a node stays Ready for 50 silent seconds."
    run:
      - kubectl: cordon worker-1 worker-3
      - fail: process/worker-2/kubelet
      - kubectl: run extra --image=nginx:1.27
      - wait: 20s
      - check: The pod is bound but not started
        that: {pods: {name: extra, node: worker-2, count: 1, phase: Pending}}
    beats:
      - {command: cordon, say: "Only worker-2 is left for new pods."}
      - step: scheduler
        say: "Its kubelet is stopped, but it still looks Ready. So the scheduler binds extra to it."
        that: [{node: worker-2, condition: Ready, status: "True"}, {pods: {name: extra, node: worker-2, count: 1}}]
      - {check: The pod is bound but not started, say: "The pod has a node, and nobody there starts it."}
    explain: >
      worker-2 still looks Ready, so the scheduler chose it. The scheduler only writes a binding. It
      never contacts the node.
    notes: >
      A Pending pod with a node points at the kubelet. One without a node points at the scheduler.
