apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L15
  title: Replace an etcd member
  description: Replace a failed member in the right order, without losing quorum.
  minutes: 10
  level: advanced
cluster: {masters: 0, workers: 0, etcd: external, etcdMembers: 3}
scenes:
  - title: Add first, without the safety check
    cluster:
      masters: 0
      workers: 0
      etcd: external
      flags: {etcd: {strict-reconfig-check: false}}
    view: etcd
    stage: [members]
    focus: [4 members, quorum 3]
    setup: &failure
      - etcdctl: put /color red
      - {fail: disk/etcd-3, how: lost}
      - wait: 10s
    say: >
      etcd-3 has lost its disk. We add a replacement before removing it, but mistype the address.
      This cluster runs with --strict-reconfig-check=false.
    predict:
      question: Two members are healthy. Do writes work?
      options: ["Yes, as before", "No, quorum is lost"]
      answer: b
      feedback:
        a: etcd-4 counts although it never started, so two members are no majority.
    run:
      - expect: {etcd: {healthy: 2}}
      - etcdctl: member add etcd-4 --peer-urls=https://ectd-4:2380
      - wait: 5s
      - {etcdctl: put /color blue, exitCode: 1, show: true}
      - {check: Quorum is lost, that: {etcd: {quorum: false}}}
    explain: >
      A member counts once it is added, so the quorum is three of four. We cannot even remove it
      again, as that needs a quorum too.

  - title: Add first, with the defaults
    cluster: new
    stage: [members]
    focus: [unhealthy cluster]
    setup: *failure
    say: We start again with etcd's default settings and make the same mistake.
    predict:
      question: What happens?
      options: [etcd refuses the new member, Quorum is lost again, etcd-3 is removed for us]
      answer: a
      feedback:
        b: That took --strict-reconfig-check=false. The check is on by default.
        c: etcd never removes a member by itself, however long it is down.
    run:
      - etcdctl: member add etcd-4 --peer-urls=https://ectd-4:2380
        exitCode: 1
        output: unhealthy cluster
        show: true
      - {check: Membership is unchanged, that: {value: {etcd: voters}, is: 3}}
    explain: By default, etcd adds no voting member while another is unreachable.

  - title: Remove first
    stage: [members]
    focus: [etcd/etcd-3, 2 members]
    setup:
      - let: {dead: {memberID: etcd-3}}
    say: The safe order is to remove the dead member, and then add its replacement.
    task: Remove etcd-3 from the cluster.
    hints:
      - Members are removed by ID. :etcdctl member list shows the IDs.
      - Type :etcdctl member remove $(dead)
    solution:
      - etcdctl: member remove $(dead)
    run:
      - {check: etcd-3 is no longer a member, that: {value: {memberID: etcd-3}, is: none}, within: 5s}
      - {check: etcd has a quorum, that: {etcd: {healthy: 2, quorum: true}}}
    explain: The quorum was two of three and is now two of two, so this cost nothing.

  - title: Add a learner
    stage: [members, log]
    focus: [learner, quorum 2]
    say: We add etcd-3 back as a [[learner]], and start it with an empty disk.
    predict:
      question: How many members vote now?
      options: [One, Two, Three]
      answer: b
      feedback:
        a: etcd-1 and etcd-2 both keep their votes.
        c: A learner has no vote until you promote it.
    run:
      - etcdctl: member add etcd-3 --learner --peer-urls=https://etcd-3:2380
      - etcd: --name etcd-3 --initial-cluster-state existing
      - wait: 10s
      - etcdctl: put /color blue
      - let: {learner: {memberID: etcd-3}}
      - {check: The learner does not vote, that: {value: {etcd: voters}, is: 2}}
    slow: write
    explain: >
      A learner receives the log but does not count toward the quorum. If its address were wrong,
      we could simply remove it.

  - title: Promote it
    spoilers: [task]
    stage: [members]
    focus: [etcd/etcd-3, can lose 1 more]
    say: The learner, etcd-3, has caught up with the leader.
    task: Make it a voting member.
    hints:
      - It has a new ID, which :etcdctl member list shows.
      - Type :etcdctl member promote $(learner)
    solution:
      - etcdctl: member promote $(learner)
    run:
      - {check: Three voters are healthy, that: {etcd: {healthy: 3}}, within: 10s}
    explain: >
      The cluster can survive a failure again. The order is: remove, add as a learner, start,
      promote.
