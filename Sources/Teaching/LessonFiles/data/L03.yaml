apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L03
  title: Kill a worker
  description: Say how long each stage of recovery from a node failure takes, and why.
  minutes: 10
  level: beginner
  beats: presented
cluster: {masters: 3, workers: 3, turns: true}
scenes:
  - title: The first seconds
    stage: [workers, kube-proxy, rules, node-readiness, workloads, requests]
    focus: [node/worker-2, still marked Ready]
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=6
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 6}
      - wait: 2s
    say: >
      The tour showed how lost pods are replaced. But what do users see meanwhile? Six web pods run
      behind one Service, and worker-2 is about to lose power.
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
    slow: request web
    beats:
      - {step: you, say: "worker-2 loses power, with two of the six pods.", that: {value: {copies: web}, is: 4}}
      - check: The node still looks Ready
        say: "It still looks Ready, so about a third of the requests go to dead pods."
        that: {traffic: web, atMost: 85}
    explain: >
      The other workers' rules still list the two dead pods, and a Service never tries a second pod.
      Nobody knows yet that worker-2 is gone.
    notes: >
      A client that retries hides most of this. A Service itself never does.

  - title: The heartbeats stop
    stage: [masters, workers, api-server, controller-manager, heartbeats, node-status, kubelet,
      requests, decision]
    decider: node controller
    focus: [node/worker-2, NotReady, requests 100%]
    say: >
      A kubelet's heartbeat is a Lease, which it renews every 10 seconds. worker-2 has stopped doing
      so.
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
    beats:
      - step: node controller
        say: "The node controller gives up waiting, and marks worker-2 NotReady."
        that: {node: worker-2, condition: Ready, status: Unknown}
      - {check: Every request succeeds again, say: "Its pods have left the Service, so every request succeeds."}
      - {check: The node is tainted, add: [taints], say: "A taint on the node starts the five minutes until its pods are evicted."}
    explain: >
      It took $(delay). Fifty seconds after the last heartbeat, a controller marked the node and its
      pods not ready, which took the pods out of the Service.
    notes: >
      A shorter grace period notices sooner, and mistakes more slow nodes for dead ones.

  - title: The pods on the dead node
    earlierDigests: "2de71f048a07c52e"
    stage: [masters, workers, api-server, controller-manager, heartbeats, node-status, workloads]
    focus: [node/worker-2, Terminating]
    setup:
      - let: {ready: {readyPods: app=web}, old: {podName: app=web, node: worker-2}}
    say: >
      worker-2 now has a taint, which its pods tolerate for five minutes. Then the [[taint eviction]]
      controller deletes them, and two new pods join the $(ready) that are ready.
    predict:
      question: How many web pods does kubectl list after that?
      options: [Four, Six, Eight]
      earlier: [They move now, They move in five minutes, New pods replace them in five minutes]
      answer: c
      feedback:
        a: The ReplicaSet replaces a pod as soon as it is marked for deletion.
        b: A deleted pod stays until its kubelet confirms that it has stopped.
    run:
      - {until: {pods: {selector: app=web, ready: 6}}, within: 7m}
      - let: {total: {since: fault}}
      - {check: Eviction waits five minutes, that: {value: {since: run}, atLeast: 295s, atMost: 320s}}
      - {check: The old pod stays Terminating, that: {pods: {name: $(old), terminating: 1}}}
      - kubectl: get pods
    beats:
      - step: taint-eviction
        with: evicts
        say: "The five minutes are over, and the two pods are evicted."
        that: {pods: {selector: app=web, terminating: 2}}
      - command: get pods
        slide: true
        say: "Six pods are ready, and the two old ones are still listed. That makes eight."
        that: {pods: {selector: app=web, ready: 6, terminating: 2}}
    explain: >
      The two old pods stay Terminating, because no kubelet can confirm that they have stopped. The
      ReplicaSet no longer counts them.
    notes: >
      Pods never move. These are new ones, with new names and addresses.

  - title: The node returns
    cluster:
      masters: 3
      workers: 3
      flags:
        kube-controller-manager: {node-monitor-grace-period: 15s}
        kube-apiserver: {default-unreachable-toleration-seconds: 1}
    stage: [workers, kubelet, node-status, workloads]
    focus: node/worker-2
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
    beats:
      - {step: you, say: "We power worker-2 on again."}
      - check: The node is empty
        say: "It is Ready, and runs no pod of web."
        that: {node: worker-2, condition: Ready, status: "True"}
    explain: >
      Its kubelet finished deleting the old pods. The scheduler only places new pods, so nothing
      rebalances the ones that are running.
    notes: >
      The next new pod will probably go there, because the scheduler prefers an empty node.

  - title: Rebalance
    spoilers: [title, say, task]
    cluster: new
    stage: [masters, workers, api-server, scheduler, workloads]
    focus: node/worker-2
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
      - Delete a pod, or replace them all with `kubectl rollout restart deployment NAME`.
    solution:
      - kubectl: rollout restart deployment web
    run:
      - check: A web pod is ready on worker-2
        that: {value: {readyPods: app=web, node: worker-2}, atLeast: 1}
        within: 1m
      - {check: Six pods are ready, that: {pods: {selector: app=web, count: 6, ready: 6}}, within: 1m}
    explain: Deleting a pod or restarting the rollout gives the scheduler new pods to spread.
    notes: >
      Any way that makes new pods will do. Deleting one pod is the smallest.
