apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L19
  title: Gray failure
  description: Predict what a partly broken network does to etcd, and say what PreVote prevents.
  minutes: 10
  level: advanced
cluster: {masters: 3, workers: 1, turns: true}
scenes:
  - title: One broken link
    view: etcd
    stage: [members, log]
    focus: [etcd/$(leader), etcd/$(cut)]
    setup: &roles
      - let: {leader: {leader: etcd}, cut: {follower: 1}, other: {follower: 2}, term: {etcd: term}}
    say: >
      Networks often fail only in part. We cut the link between the etcd leader, $(leader), and
      $(cut). Both can still reach $(other).
    predict:
      question: What happens to the leadership?
      options: [Nothing, It moves once, It moves back and forth]
      answer: a
      feedback:
        b: $(cut) needs a second vote, and $(other) still hears from the leader.
        c: $(cut) gets no support, so it never even starts an election.
    run:
      - fail: link/$(leader)/$(cut)
      - wait: 30s
      - {check: The leader stays, that: {leader: etcd, is: $(leader)}}
      - {check: No election is held, that: {value: {etcd: term}, is: $(term)}}
    slow: election
    explain: >
      $(leader) still leads term $(term). $(cut) keeps asking for support, but $(other) ignores it
      as long as it hears from a leader.

  - title: The API servers
    spoilers: [say]
    view: overview
    stage: [masters, kubectl, load-balancer, api-server, etcd, raft]
    focus: [node/$(cut)]
    say: etcd has a leader and a quorum, and all three members are running.
    predict:
      question: How many of the three API servers can write?
      options: [Three, Two, One]
      answer: b
      feedback:
        a: A write must reach the leader, and the member on $(cut) cannot.
        c: Followers forward writes to the leader, so $(other) can write too.
    run:
      - {etcdctl: put /a 1 --endpoints $(cut), exitCode: 1, show: true}
      - {check: The API server beside it is not ready, that: {apiserver: $(cut), ready: false}}
      - {check: The other two are ready, that: {value: {apiServers: ready}, is: 2}}
      - expect: {value: {apiServers: inRotation}, is: 2}
    explain: >
      The API server on $(cut) uses only its local member, which cannot reach the leader. Monitor
      each member, not just the quorum.

  - title: Work around it
    spoilers: [task]
    view: etcd
    stage: [members]
    focus: [etcd/$(other)]
    setup:
      - let: {id: {memberID: $(other)}}
    say: The link between $(leader) and $(cut) cannot be repaired today.
    task: Get all three API servers ready with :etcdctl move-leader.
    hints:
      - Which member can reach both of the others? It should lead.
      - move-leader takes an ID from :etcdctl member list.
      - Type :etcdctl move-leader $(id)
    solution:
      - etcdctl: move-leader $(id)
    run:
      - {check: The best connected member leads, that: {leader: etcd, is: $(other)}, within: 10s}
      - {check: All API servers are ready, that: {value: {apiServers: ready}, is: 3}, within: 6m}
    explain: Followers only need to reach the leader, and both can reach $(other).

  - title: A flapping link without PreVote
    cluster: {masters: 0, workers: 0, etcd: external, flags: {etcd: {pre-vote: false}}}
    stage: [members, log]
    focus: [term $(last)]
    setup: *roles
    say: >
      This etcd runs with --pre-vote=false, the default before version 3.5. Both links of $(cut), a
      follower, keep going down and coming back.
    predict:
      question: The other two members are a healthy majority. Are they disturbed?
      options: ["No", Once, Again and again]
      answer: c
      feedback:
        a: A leader steps down when it sees a higher term, even from a minority.
        b: The follower raises its term again each time that it is cut off.
    run:
      - track: {leaderless: {mean: {etcd: leaderless}}}
      - {fail: link/$(cut)/$(leader), flap: 2s/4s}
      - {fail: link/$(cut)/$(other), flap: 2s/4s}
      - wait: 2m
      - let: {last: {etcd: term}}
      - {check: The cluster is often leaderless, that: {value: leaderless, atLeast: 4}}
    explain: >
      There was no leader $(leaderless)% of the time, and the term rose from $(term) to $(last).
      While it is cut off, $(cut) starts elections and raises its term. When it returns, that higher
      term forces the leader to step down.

  - title: The same link with PreVote
    cluster: {masters: 0, workers: 0, etcd: external}
    stage: [members]
    focus: [etcd/$(leader), term $(term)]
    setup: *roles
    say: >
      With PreVote, a member first asks whether it could win, and only then raises its term. The
      links of $(cut) flap as before.
    predict:
      question: Are the other two disturbed now?
      options: ["No", Once, Again and again]
      answer: a
      feedback:
        b: $(cut) cannot win a pre-vote, so its term never rises.
        c: That took a higher term, and $(cut) no longer raises its own.
    run:
      - track: {leaderless: {max: {etcd: leaderless}}}
      - {fail: link/$(cut)/$(leader), flap: 2s/4s}
      - {fail: link/$(cut)/$(other), flap: 2s/4s}
      - {check: The follower is cut off, that: {etcd: {healthy: 2}}, within: 10s}
      - wait: 2m
      - {check: There is always a leader, that: {value: leaderless, is: 0}}
      - {check: No election is held, that: {value: {etcd: term}, is: $(term)}}
    explain: >
      $(leader) led term $(term) throughout. $(cut) never won a pre-vote, so it rejoined quietly
      each time. PreVote has been the default since etcd 3.5.
