apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L08
  title: Unreachable is not dead
  description: Lose a node in three ways, and see why a StatefulSet does not fail over by itself.
  minutes: 10
  level: intermediate
  beats: presented
cluster: {masters: 1, workers: 2, turns: true}
scenes:
  - title: The kubelet stops
    stage: [masters, workers, api-server, controller-manager, kubelet, runtime, heartbeats, node-status]
    focus: [worker-2]
    setup: &deploy
      - kubectl: cordon worker-1
      - kubectl: create deployment web --image=nginx:1.27
      - apply:
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: db}
          spec:
            selector: {matchLabels: {app: db}}
            template:
              metadata: {labels: {app: db}}
              spec: {containers: [{name: db, image: "redis:7"}]}
      - until: {pods: {selector: app, ready: 2}}
      - kubectl: uncordon worker-1
    say: >
      worker-2 runs two pods: one of the Deployment web, and db-0 of the [[StatefulSet]] db. We stop its
      kubelet.
    predict:
      question: What happens to the containers on worker-2?
      options: [They stop at once, They stop when the node turns NotReady, They keep running]
      answer: c
      feedback:
        a: The container runtime runs them, and it does not need the kubelet for that.
        b: NotReady is only a status in etcd. It changes nothing on the machine.
    run:
      - fail: process/worker-2/kubelet
      - &unknown
        check: The node's status is Unknown
        that: {node: worker-2, condition: Ready, status: Unknown}
        within: 70s
      - let: {delay: {since: fault}}
      - {check: db-0 still runs, that: {value: {copies: db}, is: 1}}
    beats:
      - {step: you, say: "The kubelet on worker-2 stops, and its heartbeats with it."}
      - check: db-0 still runs
        say: "The node is marked NotReady. Its containers still run."
        that: {node: worker-2, condition: Ready, status: Unknown}
    explain: >
      After $(delay) of silence, the Ready condition became Unknown, shown as NotReady. Both pods
      still run, but nothing reports on them.
    notes: >
      Keep this picture in mind. The control plane sees the same in the next two scenes.

  - title: The power fails
    cluster: new
    stage: [masters, workers, api-server, controller-manager, kubelet, heartbeats, node-status,
      decision]
    decider: node controller
    focus: [worker-2, NotReady]
    setup: *deploy
    say: We start again with the same pods. This time worker-2 loses power, so db-0 really stops.
    predict:
      question: What does the node's Ready condition say?
      options: ["False, because it is off", "Unknown, as before"]
      answer: b
      shown: [b, a]
      feedback:
        a: Only the kubelet reports False, and it went down with the machine.
    run:
      - fail: node/worker-2
      - *unknown
      - {check: db-0 runs nowhere, that: {value: {copies: db}, is: 0}}
    beats:
      - {step: you, say: "worker-2 loses power, and db-0 stops.", that: {value: {copies: db}, is: 0}}
      - check: db-0 runs nowhere
        say: "The node's status is Unknown, just as before."
        that: {node: worker-2, condition: Ready, status: Unknown}
    explain: >
      The node controller sees only that heartbeats are missing. It cannot tell a dead machine from
      one that is running but silent.
    notes: >
      Only the room can see that the machine is off. The cluster cannot.

  - title: The network fails
    spoilers: [say]
    cluster: new
    stage: [masters, workers, api-server, controller-manager, heartbeats, node-status, workloads]
    focus: [worker-1, statefulset/db]
    setup: *deploy
    say: >
      We start again, and cut worker-2 off the network. Its status will be Unknown too, and five
      minutes later its pods will be evicted.
    predict:
      question: Which pods get a replacement on worker-1?
      options: [Both, Only web, Only db-0, Neither]
      answer: b
      feedback:
        a: The old db-0 may still be running, so the StatefulSet waits.
        c: "It is the other way around: only a Deployment can risk an extra copy."
        d: A ReplicaSet replaces a pod as soon as it is marked for deletion.
    run:
      - {fail: node/worker-2, how: cut}
      - *unknown
      - {check: web runs twice, that: {value: {copies: web}, is: 2}, within: 6m}
      - wait: 35s
      - {check: db-0 is not replaced, that: {value: {pods: app=db}, is: 0}}
    beats:
      - check: "The node's status is Unknown"
        say: "worker-2 is cut off, and marked NotReady. Both its pods still run."
        that: [{value: {copies: db}, is: 1}, {value: {copies: web}, is: 1}]
      - {check: web runs twice, say: "Its pods are evicted. web gets a new pod, and now runs twice."}
      - {check: db-0 is not replaced, say: "db-0 gets none.", that: {value: {copies: db}, is: 1}}
    explain: >
      web now runs twice, which a Deployment accepts. A StatefulSet promises at most one db-0, so it
      waits for the kubelet to confirm that the old one stopped.
    notes: >
      Ask what two copies of a database would do to one disk.

  - title: Force the deletion
    stage: [workers, kubelet, node-status, workloads]
    focus: [worker-1, worker-2, "[db-0]"]
    say: >
      The database is down, and someone runs kubectl delete pod db-0 --force. That removes the
      object without waiting for the kubelet.
    predict:
      question: How many copies of db-0 will be running?
      options: [None, One, Two]
      answer: c
      feedback:
        a: The name db-0 is free again, so the StatefulSet creates a new pod.
        b: The API shows one, but worker-2 never heard about the deletion.
    run:
      - kubectl: delete pod db-0 --force
      - {check: db-0 runs twice, that: {value: {copies: db}, is: 2}, within: 1m}
      - until: {pods: {selector: app=db, ready: 1}}
    beats:
      - {command: delete pod db-0, output: false, say: "The object is gone at once. worker-2 does not hear of that."}
      - {check: db-0 runs twice, say: "The StatefulSet has made a new db-0, so two copies run."}
    explain: >
      The old db-0, in brackets, is gone from etcd but still runs. Both copies can accept writes, so
      force a deletion only if you know that the pod has stopped.
    notes: >
      kubectl warns of exactly this when it is given --force.

  - title: Back to one copy
    spoilers: [title, say, task]
    stage: [workers, node-status, workloads]
    focus: [worker-2, worker-1]
    say: No kubectl command can reach the old db-0 while worker-2 is cut off.
    task: Leave exactly one db-0 running.
    hints:
      - The old copy stops if its machine stops, or if its kubelet reconnects.
      - No real command reaches a machine that is cut off. Power worker-2 off with :fail node/worker-2, or repair it with :heal all.
    solution:
      - fail: node/worker-2
    run:
      - {check: One db-0 runs, that: {value: {copies: db}, is: 1}, within: 2m}
      - {check: It is ready, that: {pods: {selector: app=db, ready: 1}}, within: 30s}
    explain: >
      Powering a node off to be sure that its pods have stopped is called fencing. After that,
      delete the Node or taint it node.kubernetes.io/out-of-service, and its StatefulSet pods move
      safely.
    notes: >
      Both ways work here. Only powering off works if nobody can repair the network.
