apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L06
  title: Quorum arithmetic
  description: Work out how many failures an etcd cluster of any size survives.
  minutes: 8
  level: intermediate
  beats: presented
cluster: {masters: 0, workers: 0, etcd: external, etcdMembers: 3}
scenes:
  - title: Three members
    spoilers: [run]
    view: etcd
    stage: [members]
    focus: [1 healthy, quorum 2, QUORUM LOST]
    say: This is etcd by itself, with three members. Each holds a full copy of the data.
    predict:
      question: How many members can fail before writes stop?
      options: [None, One, Two]
      answer: b
      feedback:
        a: A write does not wait for every member. Two of three are enough.
        c: The last member has all the data, but one of three is not a majority.
    run:
      - fail: etcd/etcd-1
      - wait: 6s
      - {etcdctl: put /failed one, show: true}
      - fail: etcd/etcd-2
      - wait: 6s
      - {etcdctl: put /failed two, exitCode: 1, show: true}
      - {check: One of three is no quorum, that: {etcd: {healthy: 1, quorum: false}}}
    slow: write
    beats:
      - command: put /failed one
        say: "One member is stopped. The other two are a majority, so the write succeeds."
        that: {etcd: {healthy: 2, quorum: true}}
      - command: put /failed two
        say: "A second member is stopped. One of three is no majority, so this write fails."
        that: {etcd: {healthy: 1, quorum: false}}
    explain: A write needs a quorum, which is more than half of all members, alive or not.
    notes: >
      The quorum counts all members, alive or not. Ask why it cannot count only the living.

  - title: Two members
    cluster: {masters: 0, workers: 0, etcd: external, etcdMembers: 2}
    stage: [members]
    focus: [quorum 2, needs 2 pre-votes]
    say: Two members sound safer than one. We cut the link between them, and both keep running.
    predict:
      question: Which member accepts writes?
      options: [Both, The leader, Neither]
      answer: c
      feedback:
        a: If both accepted writes, their copies would no longer agree.
        b: A leader that cannot reach a majority commits nothing, and steps down.
    run:
      - fail: link/etcd-1/etcd-2
      - wait: 6s
      - {etcdctl: put /a 1 --endpoints etcd-1, exitCode: 1}
      - {etcdctl: put /a 1 --endpoints etcd-2, exitCode: 1}
      - {check: The leader steps down, that: {leader: etcd, exists: false}}
    beats:
      - {step: you, say: "We cut the link. Both members still run."}
      - check: The leader steps down
        say: "Each asks for pre-votes, a trial election, and gets only its own. Neither has accepted our write."
    explain: >
      The quorum of two is two. Like a single member, this cluster survives no failure, and it has
      more parts that can fail.
    notes: >
      Neither member can tell a cut link from a dead peer.

  - title: Four members
    spoilers: [say, run]
    cluster: {masters: 0, workers: 0, etcd: external, etcdMembers: 4}
    stage: [members]
    focus: [2 healthy, quorum 3, QUORUM LOST]
    say: Three members survive one failure. This cluster has four.
    predict:
      question: How many failures does it survive?
      options: [One, Two, Three]
      answer: a
      feedback:
        b: Two of four is exactly half, and a quorum is more than half.
        c: One member has all the data, but cannot commit a write alone.
    run:
      - fail: etcd/etcd-1
      - wait: 6s
      - etcdctl: put /failed one
      - fail: etcd/etcd-2
      - wait: 6s
      - {etcdctl: put /failed two, exitCode: 1, show: true}
      - {check: Two of four is no quorum, that: {etcd: {healthy: 2, quorum: false}}}
    beats:
      - command: put /failed one
        say: "One member is stopped. Three of four are a majority."
        that: {etcd: {healthy: 3, quorum: true}}
      - command: put /failed two
        say: "A second one is stopped. Two of four are only half, so the write fails."
        that: {etcd: {healthy: 2, quorum: false}}
    explain: >
      The quorum of four is three. If half were enough, both halves of a split cluster could accept
      conflicting writes.
    notes: >
      The fourth member adds a machine that can fail, and no safety.

  - title: Five members
    cluster: {masters: 0, workers: 0, etcd: external, etcdMembers: 5}
    stage: [members]
    focus: [3 healthy, quorum 3, can lose 0 more]
    say: This cluster has five members.
    task: Stop as many as you can without stopping writes. Use `ssh etcd-1 systemctl stop etcd` and so on.
    earlierDigests: ["d62d37660ac717f4", "9aeb218927ae28e0"]
    puzzle: true
    hints:
      - Writes need more than half of the five members.
      - Three members must stay up, so stop the other two.
    solution:
      - {ssh: etcd-1, run: systemctl stop etcd}
      - {ssh: etcd-2, run: systemctl stop etcd}
    run:
      # A leader that hands over to a member that has just stopped gives up only after 7s.
      - wait: 12s
      - {check: Exactly a quorum is left, that: {etcd: {healthy: 3, quorum: true}}}
      - {check: etcd has a leader, that: {leader: etcd}}
      - {etcdctl: put /failed two, show: true}
    slow: write
    explain: >
      Clusters of 1, 2, 3, 4 and 5 members survive 0, 0, 1, 1 and 2 failures. That is why etcd runs
      with an odd number of members.
    notes: >
      More members make each write slower, so few clusters have more than five.
