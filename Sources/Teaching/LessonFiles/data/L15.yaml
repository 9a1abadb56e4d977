apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L15
  title: Replace an etcd member
  description: Replace a failed member in the right order, without losing quorum.
  minutes: 10
cluster: {masters: 0, workers: 0, etcd: external, etcdMembers: 3}
scenes:
  - title: Add first, without the safety check
    view: etcd
    cluster:
      masters: 0
      workers: 0
      etcd: external
      flags: {etcd: {strict-reconfig-check: false}}
    setup: &failure
      - etcdctl: put /color red
      - {fail: disk/etcd-3, how: lost}
      - wait: 10s
    say: >
      etcd-3 has lost its disk. We add a replacement before removing it, but mistype the address.
      This cluster runs with --strict-reconfig-check=false.
    predict:
      question: Two healthy members remain. Do writes still work?
      options: ["Yes, as before", "No, quorum is lost"]
      answer: b
    run:
      - expect: {etcd: {healthy: 2}}
      - etcdctl: member add etcd-4 --peer-urls=https://ectd-4:2380
      - wait: 5s
      - {etcdctl: put /color blue, exitCode: 1, show: true}
      - {check: Quorum is lost, that: {etcd: {quorum: false}}}
    explain: >
      A member counts as soon as it is added, so the quorum is now three of four. We cannot even
      undo the mistake, because removing a member needs a quorum.

  - title: Add first, with the defaults
    cluster: new
    setup: *failure
    say: We start again with etcd's default settings and make the same mistake.
    predict:
      question: What happens?
      options: [etcd refuses the new member, Quorum is lost again, etcd-3 is removed for us]
      answer: a
    run:
      - etcdctl: member add etcd-4 --peer-urls=https://ectd-4:2380
        exitCode: 1
        output: unhealthy cluster
        show: true
      - {check: Membership is unchanged, that: {value: {etcd: voters}, is: 3}}
    explain: By default, etcd adds no voting member while an existing one is unreachable.

  - title: Remove first
    setup:
      - let: {dead: {memberID: etcd-3}}
    say: The safe order is to remove, then add. Type :etcdctl member list to see the IDs.
    task: Remove etcd-3 from the cluster.
    solution:
      - etcdctl: member remove $(dead)
    run:
      - {check: etcd-3 is no longer a member, that: {value: {memberID: etcd-3}, is: none}, within: 5s}
      - {check: etcd has a quorum, that: {etcd: {healthy: 2, quorum: true}}}
    explain: The quorum was two of three and is now two of two, so removing the member cost nothing.

  - title: Add a learner
    say: We add etcd-3 back as a learner, and start it with an empty disk.
    predict:
      question: How many members vote now?
      options: [One, Two, Three]
      answer: b
    run:
      - etcdctl: member add etcd-3 --learner --peer-urls=https://etcd-3:2380
      - etcd: --name etcd-3 --initial-cluster-state existing
      - wait: 10s
      - etcdctl: put /color blue
      - let: {learner: {memberID: etcd-3}}
      - {check: The learner does not vote, that: {value: {etcd: voters}, is: 2}}
    explain: >
      A learner receives the log but does not count toward the quorum. If its address were wrong,
      we could simply remove it.

  - title: Promote it
    say: The learner has caught up. Its new ID is $(learner).
    task: Make it a voting member, with :etcdctl member promote.
    solution:
      - etcdctl: member promote $(learner)
    run:
      - {check: Three voters are healthy, that: {etcd: {healthy: 3}}, within: 10s}
    explain: The cluster survives one failure again. Remove, add as a learner, start, promote.
