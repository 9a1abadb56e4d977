apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L05
  title: Three leaders, three clocks
  description: Tell the three leader elections apart, and say how fast each one fails over.
  minutes: 8
cluster: {masters: 3, workers: 1, etcd: external}
scenes:
  - title: The etcd leader
    view: topology
    setup:
      - let:
          etcd: {leader: etcd}
          manager: {leader: kube-controller-manager}
          scheduler: {leader: kube-scheduler}
    say: >
      No single master is in charge. The etcd leader is $(etcd), the active controller manager is
      on $(manager), and the active scheduler is on $(scheduler).
    predict:
      question: We kill the etcd leader. Which leaders change?
      options: [Only etcd's, All three, None]
      answer: a
    run:
      - fail: etcd/$(etcd)
      - {check: etcd elects a leader, that: {leader: etcd, isNot: $(etcd)}, within: 5s}
      - let: {raft: {since: fault}}
      - wait: 30s
      - {check: The controller manager stays, that: {leader: kube-controller-manager, is: $(manager)}}
      - {check: The scheduler stays, that: {leader: kube-scheduler, is: $(scheduler)}}
    explain: >
      Raft elected a new leader in $(raft). The other two lead by renewing a Lease object, and only
      give up after failing to renew it for 10 seconds.

  - title: The controller manager
    say: etcd failed over in $(raft). Now we kill the controller manager on $(manager).
    predict:
      question: When does a standby take over?
      options: [Just as fast, In about 20 seconds, In five minutes]
      answer: b
    run:
      - fail: process/$(manager)/kube-controller-manager
      - {until: {leader: kube-controller-manager, isNot: $(manager)}, within: 1m}
      - let: {lease: {since: fault}}
      - {check: The standby waits for the Lease, that: {value: lease, atLeast: 12s, atMost: 26s}}
    explain: >
      It took $(lease). A standby cannot tell a dead leader from a slow one, so it waits until the
      Lease has been unchanged for 15 seconds. A gap is safer than two leaders.

  - title: The scheduler
    say: The scheduler uses the same kind of Lease. We stop it gracefully, with SIGTERM.
    predict:
      question: When does a standby take over?
      options: [In about 20 seconds, Never, Within five seconds]
      answer: c
    run:
      - {fail: process/$(scheduler)/kube-scheduler, how: terminate}
      - {check: A standby takes over early, that: {leader: kube-scheduler, isNot: $(scheduler)}, within: 5s}
      - let: {released: {since: fault}}
    explain: >
      It took $(released), against $(lease) after a crash. The scheduler releases its Lease as it
      exits, and the next standby to look takes it.

  - title: The API servers
    say: Finally we kill two of the three API servers.
    predict:
      question: What must the last one do before it can accept writes?
      options: [Win an election, Nothing, Wait for a majority]
      answer: b
    run:
      - fail: process/master-1/kube-apiserver
      - fail: process/master-2/kube-apiserver
      - {check: One API server is ready at once, that: {value: {apiServers: ready}, is: 1}}
      - wait: 10s
      - {kubectl: create namespace shop, show: true}
    explain: API servers have no leader. They are all active, and a load balancer picks a healthy one.
