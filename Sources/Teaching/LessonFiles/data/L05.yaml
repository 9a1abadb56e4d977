apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L05
  title: Three leaders, three clocks
  description: Tell the three leader elections apart, and say how fast each one fails over.
  minutes: 8
  level: intermediate
  beats: presented
cluster: {masters: 3, workers: 1, etcd: external, turns: true}
scenes:
  - title: The etcd leader
    stage: [masters, api-server, etcd, scheduler, controller-manager, leaders, raft]
    focus: [etcd/$(etcd)]
    setup:
      - let:
          etcd: {leader: etcd}
          manager: {leader: kube-controller-manager}
          scheduler: {leader: kube-scheduler}
    say: >
      Each filled box is a leader: $(etcd) for etcd, $(manager) for the controller managers and
      $(scheduler) for the schedulers.
    predict:
      question: We kill the etcd leader. Which leaders change?
      options: [Only etcd's, All three, None]
      answer: a
      feedback:
        b: The three elections are separate. The other two leaders are still alive.
        c: The other two etcd members are a majority, so they elect a new leader.
    run:
      - fail: etcd/$(etcd)
      - {check: etcd elects a leader, that: {leader: etcd, isNot: $(etcd)}, within: 5s}
      - let: {raft: {since: fault}, new: {leader: etcd}}
      - wait: 30s
      - {check: The controller manager stays, that: {leader: kube-controller-manager, is: $(manager)}}
      - {check: The scheduler stays, that: {leader: kube-scheduler, is: $(scheduler)}}
    slow: election
    beats:
      - {step: you, say: "The etcd leader on $(etcd) is killed.", that: {leader: etcd, exists: false}}
      - {check: etcd elects a leader, say: "The other two members elect $(new).", that: {leader: etcd, is: $(new)}}
      - check: The scheduler stays
        say: "The other two leaders are where they were."
        that: {leader: kube-controller-manager, is: $(manager)}
    explain: >
      Raft elected $(new) in $(raft). The other two have won a leader election: each holds a Lease, and gives up only after
      failing to renew it for 10 seconds.
    notes: >
      Both Leases are stored in etcd. An outage of more than 10 seconds would end those leaders too.

  - title: The controller manager
    stage: [masters, api-server, controller-manager, leaders, node-status, decision]
    focus: [node/$(successor)]
    say: That took $(raft). Now we kill the controller manager on $(manager).
    predict:
      question: When does a standby take over?
      options: [Just as fast, In about 20 seconds, In five minutes]
      answer: b
      feedback:
        a: Standbys hold no vote. They wait for the Lease to expire.
        c: Five minutes is how long pods tolerate a dead node. A Lease is far shorter.
    run:
      - fail: process/$(manager)/kube-controller-manager
      - {until: {leader: kube-controller-manager, isNot: $(manager)}, within: 1m}
      - let: {lease: {since: fault}, successor: {leader: kube-controller-manager}}
      - {check: The standby waits for the Lease, that: {value: lease, atLeast: 12s, atMost: 26s}}
    beats:
      - step: you
        say: "The active controller manager is killed. Nobody else knows that."
        that: {leader: kube-controller-manager, exists: false}
      - check: The standby waits for the Lease
        say: "The Lease has expired, and $(successor) takes it."
        that: {leader: kube-controller-manager, is: $(successor)}
    explain: >
      $(successor) took over after $(lease). A standby cannot tell a dead leader from a slow one, so
      it waits until the Lease has not changed for 15 seconds.
    notes: >
      A takeover comes after 13 to 24 seconds, because standbys look at the Lease only every few seconds.

  - title: The scheduler
    stage: [masters, api-server, scheduler, leaders, node-status, decision]
    focus: [node/$(heir)]
    say: The scheduler uses the same kind of Lease. We stop it gracefully, with SIGTERM.
    predict:
      question: When does a standby take over?
      options: [In about 20 seconds, Never, Within five seconds]
      answer: c
      feedback:
        a: That is the wait after a crash. This leader has time to give up its Lease.
        b: Standbys take a free Lease, whatever the reason that it is free.
    run:
      - {fail: process/$(scheduler)/kube-scheduler, how: terminate}
      - {check: A standby takes over early, that: {leader: kube-scheduler, isNot: $(scheduler)}, within: 5s}
      - let: {released: {since: fault}, heir: {leader: kube-scheduler}}
    beats:
      - {step: you, say: "The active scheduler gets SIGTERM, and gives up its Lease."}
      - check: A standby takes over early
        say: "$(heir) finds the Lease free, and takes it."
        that: {leader: kube-scheduler, is: $(heir)}
    explain: >
      $(heir) took over after $(released), against $(lease) after a crash. The scheduler releases
      its Lease as it exits, and the next standby to look takes it.
    notes: >
      This is why a planned restart costs less than a crash.

  - title: The API servers
    stage: [masters, kubectl, load-balancer, api-server, etcd]
    focus: [API server, namespace/shop created]
    say: Finally we kill two of the three API servers.
    predict:
      question: What must the last one do before it can accept writes?
      options: [Win an election, Nothing, Wait for a majority]
      answer: b
      feedback:
        a: API servers hold no election. All three were already accepting writes.
        c: Only etcd needs a majority, and it still has one.
    run:
      - fail: process/master-1/kube-apiserver
      - fail: process/master-2/kube-apiserver
      - {check: One API server is ready at once, that: {value: {apiServers: ready}, is: 1}}
      - wait: 10s
      - {kubectl: create namespace shop, show: true}
    slow: write
    beats:
      - {check: One API server is ready at once, say: "Two API servers are dead. The third was at work all along."}
      - command: create namespace
        say: "The load balancer has dropped the other two, and the write succeeds."
        that: {value: {apiServers: inRotation}, is: 1}
    explain: API servers have no leader. All are active, behind a load balancer.
    notes: >
      API servers keep no state of their own, so there is nothing to agree on.
