apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L04
  title: Control plane down
  description: Say what keeps working without a control plane, and what does not.
  minutes: 8
  level: beginner
  beats: presented
cluster: {masters: 3, workers: 3, turns: true}
scenes:
  - title: All masters lose power
    stage: [masters, workers, api-server, etcd, kube-proxy, rules, requests]
    focus: [requests 100%, node/master-1]
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=6
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 6}
      - wait: 2s
    say: >
      In the tour, a lost master stopped no pod. How long can that last? Six web pods run on three
      workers, and all three masters are about to lose power.
    predict:
      question: What happens to requests to web?
      options: [They fail at once, They fail after 50 seconds, They keep succeeding]
      answer: c
      feedback:
        a: Requests go from node to node. They never pass through a master.
        b: The 50-second timer is in the controller manager, which is off too.
      shownFeedback:
        a: These requests go from worker to worker, and need no master.
    run:
      - track: {worst: {min: {traffic: web}}}
      - fail: node/master-1
      - fail: node/master-2
      - fail: node/master-3
      - wait: 70s
      - {check: No API server is ready, that: {value: {apiServers: ready}, is: 0}}
      - {check: Every request succeeds, that: {value: worst, is: 100}}
    slow: request web
    beats:
      - {step: you, say: "All three masters lose power.", that: {value: {apiServers: ready}, is: 0}}
      - {check: Every request succeeds, say: "No API server runs, and not one request has failed."}
    explain: >
      Even after more than a minute, every request succeeds. A worker needs no control plane to keep
      its containers and its rules.
    notes: >
      These requests use the Service's address. A lookup of its name would fail if CoreDNS ran only on the
      masters.

  - title: A container crashes
    stage: [masters, workers, api-server, kubelet, runtime, requests]
    focus: [kubelet, requests 100%]
    say: The masters are still down. Now a web container crashes.
    predict:
      question: Is it restarted?
      options: ["Yes, within seconds", Only when the masters return, Never]
      answer: a
      shown: [b, a, c]
      feedback:
        b: The kubelet restarts containers. It needs no permission from a master.
        c: "A Deployment's pods have restartPolicy: Always."
    run:
      - {fail: container/default/app=web, count: 1}
      - {check: Some requests fail, that: {traffic: web, atMost: 99}, within: 1s}
      - {check: The container serves again, that: {traffic: web, atLeast: 100}, within: 45s}
      - let: {delay: {since: fault}}
      - wait: 3s
    beats:
      - {check: Some requests fail, say: "One container has crashed, so its share of the requests fails."}
      - {check: The container serves again, say: "Its kubelet has restarted it, without any master."}
    explain: >
      The errors stopped after $(delay). The kubelet already knows its pods and restarts their
      containers by itself. It just cannot report the restart.
    notes: >
      Restarting a container is local. Replacing a pod needs the control plane.

  - title: A worker fails too
    stage: [masters, workers, api-server, controller-manager, kube-proxy, rules, node-status, requests]
    focus: [node/worker-3, still marked Ready]
    say: The masters are still down, and worker-3 loses power.
    predict:
      question: How many requests fail seven minutes later?
      options: [None, About a third, All of them]
      answer: b
      feedback:
        a: Routing around a dead node takes controllers, and they are all off.
        c: The pods on the other two workers still answer their share.
    run:
      - fail: node/worker-3
      - wait: 7m
      - track: {served: {mean: {traffic: web}}}
      - wait: 10s
      - {check: About a third of requests fail, that: {value: served, atLeast: 55, atMost: 78}}
      - {check: The rules are frozen, that: {proxy: worker-1, service: web, endpoints: 6}}
    slow: request web
    beats:
      - {step: you, say: "worker-3 loses power.", that: {value: {copies: web}, is: 4}}
      - check: The rules are frozen
        say: "The rules still lead to all six pods, and two of them are dead."
        that: {value: {copies: web}, is: 4}
    explain: >
      No controller is there to notice the node, so the rules still send requests to its pods. The
      cluster no longer repairs itself.
    notes: >
      Compare this with lesson L03, where the errors ended after a minute.

  - title: Bring it back
    cluster: new
    stage: [masters, workers, api-server, etcd, controller-manager, leaders, raft, node-status,
      requests]
    focus: [node/worker-3, NotReady, requests 100%]
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=6
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 6}
      - wait: 2s
      - fail: node/master-1
      - fail: node/master-2
      - fail: node/master-3
      - fail: node/worker-3
      - wait: 1m
    say: The masters and worker-3 are off. Power is scarce, so worker-3 must stay off.
    task: Power on as few masters as will do, with :heal node/NAME.
    hints:
      - Each master runs one of the three etcd members, and etcd needs a majority.
      - No real command switches a machine on. Type :heal node/master-1, then do the same for one more master.
    solution:
      - heal: node/master-1
      - heal: node/master-2
    run:
      - check: The lost worker is noticed
        that: {node: worker-3, condition: Ready, status: Unknown}
        within: 4m
      - {check: Every request succeeds, that: {traffic: web, atLeast: 100}, within: 2m}
      - {check: No more masters run than needed, that: {etcd: {healthy: 2}}}
      - wait: 2s
    explain: >
      etcd needs two of its three members. Even then recovery is slow: a controller manager must
      win the Lease, and it gives every node a fresh 50 seconds to send a heartbeat.
    notes: >
      Ask for a show of hands first: one master, two or three?
