apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L16
  title: Maintenance window
  description: Drain a node under a disruption budget, and restart the masters one at a time.
  minutes: 10
  level: intermediate
cluster: {masters: 3, workers: 3, turns: true}
scenes:
  - title: A drain meets a budget
    stage: [application, budgets, decision]
    focus: [budget]
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=3
      - kubectl: expose deployment web --port=80
      - kubectl: create pdb web --selector=app=web --min-available=3
      - until: {endpoints: web, ready: 3}
      - wait: 1s
      - let: {node: {nodeOf: app=web}}
    say: >
      $(node) needs a new kernel, so we [[drain]] it. web has three pods, and its [[PodDisruptionBudget]]
      says that three must stay available.
    predict:
      question: What happens to the web pod on $(node)?
      options: [It is evicted, A replacement starts first, It stays and the drain is blocked]
      answer: c
      feedback:
        a: That would leave two pods, and the budget demands three.
        b: A drain only evicts. The ReplicaSet replaces a pod after it has gone.
    run:
      - {kubectl: drain $(node) --ignore-daemonsets --timeout=10s, exitCode: 1, output: disruption budget}
      - check: The pod is still on its node
        that: {value: {readyPods: app=web, node: $(node)}, atLeast: 1}
    explain: >
      A drain asks the API server to evict each pod. With no pod to spare, the server refuses, and
      kubectl retries every five seconds.

  - title: Unblock the drain
    spoilers: [title, say, task]
    stage: [workers, node-status, application, budgets]
    focus: [node/$(node), budget]
    say: $(node) is cordoned, but still runs web. PgDn will drain it again.
    task: Let the drain finish with three pods ready throughout.
    hints:
      - The budget allows an eviction only if more than three pods are ready.
      - Add a pod with :scale deployment web --replicas=4
    solution:
      - kubectl: scale deployment web --replicas=4
    run:
      - {check: web has a pod to spare, that: {value: {readyPods: app=web}, atLeast: 4}, within: 30s}
      - kubectl: drain $(node) --ignore-daemonsets --timeout=60s
      - {check: The node is empty, that: {value: {pods: app=web, node: $(node)}, is: 0}}
      - {check: The budget still holds, that: {value: {readyPods: app=web}, atLeast: 3}}
    explain: >
      A fourth pod allows one eviction at a time. A budget equal to the replica count blocks every
      drain, so maxUnavailable is usually the better choice.

  - title: A budget meets a crash
    focus: [node/$(victim), budget]
    setup:
      - kubectl: uncordon $(node)
      - kubectl: scale deployment web --replicas=3
      - wait: 5s
      - let: {victim: {nodeOf: app=web}}
    say: web is back at three pods, and the budget allows no disruption. Now $(victim) loses power.
    predict:
      question: Does the budget keep three pods available?
      options: ["Yes, a replacement starts at once", "No, it only limits evictions"]
      answer: b
      feedback:
        a: A budget starts no pods. The lost pod is replaced after about six minutes.
    run:
      - fail: node/$(victim)
      - {check: web falls below its budget, that: {value: {readyPods: app=web}, below: 3}, within: 70s}
      - wait: 2s
      - let: {left: {readyPods: app=web}}
    explain: >
      web is down to $(left) of its 3 pods. A budget cannot stop a crash, or kubectl delete. Lost pods do
      count against it, so no drain can make things worse until they are replaced.

  - title: One master at a time
    cluster: {masters: 3, workers: 1}
    stage: [masters, kubectl, api-server, etcd, raft]
    focus: [node/master-1, node/master-2, node/master-3, configmap/without-master-3]
    say: >
      The masters need the new kernel too. We reboot each in turn, and wait for its etcd member and
      API server to return before we go on.
    predict:
      question: Do writes work with a master down?
      options: ["Yes, whichever master it is", Only if it was not the etcd leader, "No"]
      answer: a
      feedback:
        b: Requests can fail for a few seconds, but the other two then elect a leader.
        c: A write needs a majority of the etcd members, not all of them.
    run:
      - fail: node/master-1
      - wait: 15s
      - {check: Two etcd members remain, that: {etcd: {healthy: 2}}}
      - kubectl: create configmap without-master-1
      - heal: node/master-1
      - until: {apiserver: master-1, ready: true}
      - wait: 10s
      - fail: node/master-2
      - wait: 15s
      - kubectl: create configmap without-master-2
      - heal: node/master-2
      - until: {apiserver: master-2, ready: true}
      - wait: 10s
      - fail: node/master-3
      - wait: 15s
      - {kubectl: create configmap without-master-3, show: true}
      - heal: node/master-3
      - {check: All members are back, that: {etcd: {healthy: 3}}, within: 1m}
    explain: >
      All three writes succeeded, because two of three members are a quorum. No budget guards the
      masters, so waiting between them is up to you.
