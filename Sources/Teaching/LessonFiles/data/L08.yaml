apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L08
  title: Unreachable is not dead
  description: Lose a node in three ways, and see why a StatefulSet does not fail over by itself.
  minutes: 10
cluster: {masters: 1, workers: 2}
scenes:
  - title: The kubelet stops
    view: nodes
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
      worker-2 runs two pods: one of the Deployment web, and db-0 of the StatefulSet db. We stop its
      kubelet.
    predict:
      question: What happens to the containers on worker-2?
      options: [They stop at once, They stop when the node turns NotReady, They keep running]
      answer: c
    run:
      - fail: process/worker-2/kubelet
      - &unknown
        check: The node's status is Unknown
        that: {node: worker-2, condition: Ready, status: Unknown}
        within: 70s
      - let: {delay: {since: fault}}
      - {check: db-0 still runs, that: {value: {copies: db}, is: 1}}
    explain: >
      After $(delay) without a heartbeat, the node's Ready condition became Unknown. The container
      runtime keeps both pods running, but nothing reports on them.

  - title: The power fails
    cluster: new
    view: nodes
    setup: *deploy
    say: We start again with the same pods. This time worker-2 loses power, so db-0 really stops.
    predict:
      question: What does the node's Ready condition say?
      options: ["False, because it is off", "Unknown, as before"]
      answer: b
    run:
      - fail: node/worker-2
      - *unknown
      - {check: db-0 runs nowhere, that: {value: {copies: db}, is: 0}}
    explain: >
      Unknown again. The node controller sees only that heartbeats are missing. It cannot tell a
      dead machine from one that is running and silent.

  - title: The network fails
    cluster: new
    view: pods
    setup: *deploy
    say: >
      We start again, and cut worker-2 off the network. Its status will be Unknown too, and five
      minutes later its pods will be evicted.
    predict:
      question: Which pods get a replacement on worker-1?
      options: [Both, Only web, Only db-0, Neither]
      answer: b
    run:
      - {fail: node/worker-2, how: cut}
      - *unknown
      - {check: web runs twice, that: {value: {copies: web}, is: 2}, within: 6m}
      - wait: 10s
      - {check: db-0 is not replaced, that: {value: {pods: app=db}, is: 0}}
    explain: >
      web now runs twice, which a Deployment accepts. A StatefulSet promises at most one db-0. The
      old pod stays Terminating until its kubelet confirms that it has stopped, and until then its
      name is taken.

  - title: Force the deletion
    view: pods
    say: >
      The database is down, and someone runs kubectl delete pod db-0 --force. That removes the
      object without waiting for the kubelet.
    predict:
      question: How many copies of db-0 will be running?
      options: [None, One, Two]
      answer: c
    run:
      - kubectl: delete pod db-0 --force
      - {check: db-0 runs twice, that: {value: {copies: db}, is: 2}, within: 1m}
      - until: {pods: {selector: app=db, ready: 1}}
    explain: >
      The API shows one db-0, but the old one still runs on worker-2. Two databases with one
      identity can both accept writes. Force a deletion only when you know that the pod has stopped.

  - title: Back to one copy
    view: nodes
    say: No kubectl command can reach the old db-0 while worker-2 is cut off.
    task: Leave exactly one db-0 running. Power worker-2 off, or repair its network.
    solution:
      - fail: node/worker-2
    run:
      - {check: One db-0 runs, that: {value: {copies: db}, is: 1}, within: 2m}
      - {check: It is ready, that: {pods: {selector: app=db, ready: 1}}, within: 30s}
    explain: >
      Powering a node off to be sure of it is called fencing. Do that first. Then delete the Node, or
      taint it node.kubernetes.io/out-of-service, and its StatefulSet pods move safely.
