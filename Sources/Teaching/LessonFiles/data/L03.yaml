apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L03
  title: Kill a worker
  description: Say how long each stage of recovery from a node failure takes, and why.
  minutes: 10
  level: beginner
cluster: {masters: 3, workers: 3, turns: true}
scenes:
  - title: The first seconds
    view: overview
    stage: [masters, workers, api-server, etcd, scheduler, controller-manager, kubelet,
      heartbeats, node-status, workloads, actions, requests]
    focus: [node/worker-2, still marked Ready, "want 6, alive 4"]
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=6
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 6}
      - wait: 2s
    say: Six web pods run on three workers, behind one Service. worker-2 is about to lose power.
    predict:
      question: How many requests fail in the next 20 seconds?
      options: [None, About a third, All of them]
      answer: b
      feedback:
        a: The Service does not retry, and it still lists the two dead pods.
        c: The four pods on the other workers still answer their share.
    run:
      - fail: node/worker-2
      - track: {served: {mean: {traffic: web}}}
      - wait: 20s
      - {check: About a third of requests fail, that: {value: served, atLeast: 55, atMost: 78}}
      - {check: The node still looks Ready, that: {node: worker-2, condition: Ready, status: "True"}}
    explain: >
      On average $(served)% succeeded; the header shows the last second. The Service still uses the
      dead pods, and the kubelet that would probe them is dead too.

  - title: The heartbeats stop
    view: overview
    focus: [node/worker-2, NotReady, requests 100%]
    say: A kubelet renews its node's Lease every 10 seconds. worker-2 has stopped doing so.
    predict:
      question: How long after the power loss do requests stop failing?
      options: [Just under a minute, Five minutes, Not until the node returns]
      answer: a
      feedback:
        b: Replacing the pods takes five minutes. Avoiding them is quicker.
        c: The control plane notices the silence and routes around the node.
    run:
      - {until: {node: worker-2, condition: Ready, status: Unknown}, within: 1m}
      - let: {delay: {since: fault}}
      - {check: NotReady follows the grace period, that: {value: delay, atLeast: 35s, atMost: 60s}}
      - {check: Every request succeeds again, that: {traffic: web, atLeast: 100}, within: 3s}
      - check: The node is tainted
        that: {node: worker-2, taint: node.kubernetes.io/unreachable, effect: NoExecute}
        within: 10s
    explain: >
      It took $(delay). Fifty seconds after the last heartbeat, a controller marked the node and its
      pods not ready, which took the pods out of the Service.

  - title: The pods on the dead node
    view: pods
    filter: web
    focus: [pod/$(old), Terminating]
    setup:
      - let: {ready: {readyPods: app=web}, old: {podName: app=web, node: worker-2}}
    say: >
      worker-2 is now tainted as unreachable. Its pods (▲) still show their last report, Running,
      but only $(ready) of the six pods are available.
    predict:
      question: What happens to the pods on worker-2?
      options: [They move now, They move in five minutes, New pods replace them in five minutes]
      answer: c
      feedback:
        a: Pods tolerate the taint for 300 seconds, in case the node comes back.
        b: A pod is bound to its node for life. It can only be replaced.
    run:
      - {until: {pods: {selector: app=web, ready: 6}}, within: 7m}
      - let: {total: {since: fault}}
      - {check: Eviction waits five minutes, that: {value: {since: run}, atLeast: 295s, atMost: 320s}}
      - {check: The old pod stays Terminating, that: {pods: {name: $(old), terminating: 1}}}
    explain: >
      After 300 seconds the pods were evicted, and the ReplicaSet created new ones. The old ones
      stay Terminating: no kubelet can confirm that they stopped.

  - title: The node returns
    view: overview
    stage: {drop: [requests]}
    focus: node/worker-2
    cluster:
      masters: 3
      workers: 3
      flags:
        kube-controller-manager: {node-monitor-grace-period: 15s}
        kube-apiserver: {default-unreachable-toleration-seconds: 1}
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=6
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 6}
      - fail: node/worker-2
      - {until: {pods: {selector: app=web, notOnNode: worker-2, ready: 6}}, within: 1m}
    say: >
      Here is the same failure, replayed with shorter timeouts. We power worker-2 on again and wait
      two minutes.
    predict:
      question: How many web pods run on it then?
      options: [None, The two old ones, Two new ones]
      answer: a
      feedback:
        b: They were evicted, so the kubelet removes them instead of restarting them.
        c: The ReplicaSet already has six pods, so it creates no more.
    run:
      - heal: node/worker-2
      - wait: 2m
      - {check: The node is Ready, that: {node: worker-2, condition: Ready, status: "True"}}
      - {check: The node is empty, that: {pods: {node: worker-2, count: 0, terminating: 0}}}
    explain: >
      Its kubelet finished deleting the old pods. The scheduler only places new pods, so nothing
      rebalances the ones that are running.

  - title: Rebalance
    view: overview
    stage: {drop: [kubelet]}
    focus: node/worker-2
    cluster: new
    setup:
      - kubectl: cordon worker-2
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=6
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 6}
      - kubectl: uncordon worker-2
    say: Two workers carry all the load while worker-2 is idle.
    task: Get a web pod onto worker-2, and keep six replicas.
    hints:
      - Running pods never move. The scheduler places only new ones.
      - Delete a pod, or replace them all with :rollout restart deployment NAME.
    solution:
      - kubectl: rollout restart deployment web
    run:
      - check: A web pod is ready on worker-2
        that: {value: {readyPods: app=web, node: worker-2}, atLeast: 1}
        within: 1m
      - {check: Six pods are ready, that: {pods: {selector: app=web, count: 6, ready: 6}}, within: 1m}
    explain: Deleting a pod or restarting the rollout gives the scheduler new pods to spread.
