apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L14
  title: Too many failures
  description: Explain why Kubernetes evicts fewer pods when more nodes fail.
  minutes: 10
  level: advanced
cluster: {masters: 3, workers: 5, turns: true}
scenes:
  - title: Four nodes of eight
    stage: [workers, kubelet, heartbeats, node-status, decision, masters, api-server,
      controller-manager]
    focus: [worker-1, worker-2, worker-3, worker-4, evict]
    setup: &web
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=10
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 10}
      - wait: 2s
    say: >
      A node that stops sending heartbeats gets a NoExecute taint, and its pods are evicted five
      minutes later. We stop the kubelets on four of the eight nodes.
    predict:
      question: How are the four tainted?
      options: [All at once, One every 10 seconds, Not at all]
      answer: b
      feedback:
        a: They turn NotReady together, but the taints are rate-limited.
        c: Half of the nodes are still healthy, so the controller carries on.
    run:
      - fail: process/worker-1/kubelet
      - fail: process/worker-2/kubelet
      - fail: process/worker-3/kubelet
      - fail: process/worker-4/kubelet
      - {until: {value: {nodes: evicting}, atLeast: 1}, within: 2m}
      - let: {first: {since: fault}}
      - wait: 15s
      - {check: Two are tainted after 15 seconds, that: {value: {nodes: evicting}, is: 2}}
      - {check: All four are tainted in the end, that: {value: {nodes: evicting}, is: 4}, within: 25s}
      - let: {last: {since: fault}}
    explain: >
      The first was tainted after $(first) and the last after $(last). The node lifecycle controller
      taints one node every 10 seconds, so the eviction countdowns are about 10 seconds apart.

  - title: Five nodes of eight
    cluster: new
    decider: node controller
    focus: [worker-5, NotReady]
    setup: *web
    say: We start again with a healthy cluster. This time five kubelets stop.
    predict:
      question: How many nodes have the NoExecute taint after three minutes?
      options: [All five, Four, Two at most]
      answer: c
      feedback:
        a: At the normal rate, yes. But with this many down, the controller stops.
        b: The limit is not a number of nodes. It depends on the share that is down.
    run:
      - fail: process/worker-1/kubelet
      - fail: process/worker-2/kubelet
      - fail: process/worker-3/kubelet
      - fail: process/worker-4/kubelet
      - fail: process/worker-5/kubelet
      - wait: 3m
      - let: {tainted: {nodes: evicting}}
      - {check: Five nodes are NotReady, that: {value: {nodes: notReady}, is: 5}}
      - {check: Tainting stops, that: {value: tainted, atMost: 2}}
    explain: >
      Once 55% of a zone's nodes are unhealthy, the zone is in PartialDisruption. The controller
      suspects a wider fault that evictions would make worse, so in a zone of up to 50 nodes it stops
      tainting.

  - title: All eight nodes
    cluster: new
    stage: [masters, workers, api-server, kubelet, node-status, workloads, requests]
    focus: [NotReady, deployment/web, requests 0%]
    setup: *web
    say: This time all eight kubelets stop. The control plane and all web containers keep running.
    predict:
      question: What happens to the web pods?
      options: [They stay but get no traffic, They stay and keep serving, They are all evicted]
      answer: a
      shown: [{a: They stay and get no traffic}, b, c]
      feedback:
        b: They still run, but a pod that is marked not ready gets no traffic.
        c: With every node down, there would be nowhere to move them.
    run:
      - fail: process/worker-1/kubelet
      - fail: process/worker-2/kubelet
      - fail: process/worker-3/kubelet
      - fail: process/worker-4/kubelet
      - fail: process/worker-5/kubelet
      - fail: process/master-1/kubelet
      - fail: process/master-2/kubelet
      - fail: process/master-3/kubelet
      - wait: 70s
      - {check: All nodes are NotReady, that: {value: {nodes: notReady}, is: 8}}
      - {check: No node has the taint, that: {value: {nodes: evicting}, is: 0}}
      - {check: No pod is evicted, that: {pods: {selector: app=web, count: 10, terminating: 0}}}
      - {check: No endpoint is ready, that: {endpoints: web, ready: 0}}
    explain: >
      When every node looks dead, the controller suspects its own view and evicts nothing. But the
      pods are still marked not ready, so no request reaches them.

  - title: Find the threshold
    spoilers: [say]
    cluster:
      masters: 3
      workers: 5
      flags: {kube-controller-manager: {node-monitor-grace-period: 15s}}
    stage: [masters, workers, api-server, controller-manager, kubelet, master-agents, node-status]
    focus: [kubelet, NotReady]
    setup:
      - fail: process/worker-1/kubelet
      - fail: process/worker-2/kubelet
      - fail: process/worker-3/kubelet
      - fail: process/worker-4/kubelet
      - fail: process/worker-5/kubelet
      - fail: process/master-1/kubelet
      - fail: process/master-2/kubelet
      - fail: process/master-3/kubelet
      - {until: {value: {nodes: notReady}, is: 8}, within: 1m}
    say: All eight kubelets are down. Evictions resume when fewer than 55% of the nodes are unhealthy.
    task: Start just enough kubelets for that, with :heal process/NODE/kubelet.
    hints:
      - What is the largest number of nodes that is less than 55% of eight?
      - Four may stay down, and masters count too. Start four kubelets.
    solution:
      - heal: process/master-1/kubelet
      - heal: process/master-2/kubelet
      - heal: process/master-3/kubelet
      - heal: process/worker-1/kubelet
    run:
      - wait: 30s
      - {check: Just enough nodes are Ready, that: {value: {nodes: ready}, is: 4}}
      - {check: The others are tainted, that: {value: {nodes: evicting}, is: 4}, within: 2m}
    explain: >
      Four of eight is 50%, so the zone is Normal again and evictions resume. Five would be 62.5%.
      Masters count like any other node.
