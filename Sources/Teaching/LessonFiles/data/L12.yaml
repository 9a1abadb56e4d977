apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L12
  title: Stacked and external etcd
  description: Compare how the two etcd topologies respond to the same failures.
  minutes: 8
  level: intermediate
  beats: presented
cluster: {masters: 3, workers: 1, turns: true}
scenes:
  - title: Stacked, one member down
    stage: [masters, kubectl, load-balancer, api-server, etcd, raft]
    focus: [master-1, API server not ready]
    say: In a stacked cluster, each master runs an etcd member. We stop the member on master-1.
    predict:
      question: How many of the three API servers stay ready?
      options: [Three, Two, None]
      answer: b
      feedback:
        a: The API server on master-1 knows only the member that we stopped.
        c: Two of the three members are still a quorum.
    run:
      - fail: etcd/master-1
      - wait: 20s
      - {check: Its API server is not ready, that: {apiserver: master-1, ready: false}}
      - {check: The other two are ready, that: {value: {apiServers: ready}, is: 2}}
      - {check: The load balancer uses only those, that: {value: {apiServers: inRotation}, is: 2}}
      - expect: {etcd: {quorum: true}}
      - {kubectl: create configmap first, timeout: 2s}
      - {kubectl: create configmap second, timeout: 2s}
      - {kubectl: create configmap third, timeout: 2s}
    slow: write
    beats:
      - step: you
        say: "The member on master-1 stops. etcd keeps its quorum."
        that: {etcd: {healthy: 2, quorum: true}}
      - check: The load balancer uses only those
        say: "The API server beside it is not ready, so two are left."
        that: {apiserver: master-1, ready: false}
      - {command: configmap third, say: "kubectl works through those."}
    explain: >
      etcd has a quorum, but each API server uses only its local member. This one fails /healthz, so
      the load balancer now sends requests to the other two.
    notes: >
      kubeadm gives each stacked API server only the address of its own member.

  - title: Stacked, a master down too
    focus: [master-3, no quorum]
    say: Now master-2 loses power. Everything on master-3 keeps running.
    predict:
      question: How many API servers stay ready?
      options: [Two, One, None]
      answer: c
      feedback:
        a: master-1 has no etcd member, and master-2 has no power.
        b: master-3's member is running, but one of three is not a quorum.
    run:
      - fail: node/master-2
      - wait: 20s
      - {check: etcd has no quorum, that: {etcd: {quorum: false}}}
      - {check: No API server is ready, that: {value: {apiServers: ready}, is: 0}}
    beats:
      - {step: you, say: "master-2 loses power, and its member with it.", that: {etcd: {healthy: 1}}}
      - check: No API server is ready
        say: "master-3 runs, but one member of three is no quorum."
        that: {etcd: {healthy: 1, quorum: false}}
    explain: >
      A stacked master takes its etcd member down with it. That leaves one member of three, and
      without a quorum no API server is ready.
    notes: >
      Two failures of different kinds have added up, because they share machines.

  - title: External, one member down
    cluster: {masters: 3, workers: 1, etcd: external}
    focus: [etcd-1, API server]
    say: In this cluster etcd has three hosts of its own. Again we stop one member.
    predict:
      question: How many of the three API servers stay ready?
      options: [Three, Two, None]
      answer: a
      feedback:
        b: That was the stacked cluster. Here no API server depends on one member.
        c: Two of the three members are still a quorum.
    run:
      - fail: etcd/etcd-1
      - wait: 20s
      - {check: Two members are left, that: {etcd: {healthy: 2}}}
      - {check: All API servers are ready, that: {value: {apiServers: ready}, is: 3}}
    beats:
      - {step: you, say: "The member on etcd-1 stops.", that: {etcd: {healthy: 2}}}
      - {check: All API servers are ready, say: "All three API servers are still ready."}
    explain: Each API server knows all three members and uses the ones that answer.
    notes: >
      The same failure cost the stacked cluster an API server.

  - title: External, how much more can fail?
    stage: [masters, kubectl, load-balancer, api-server, etcd, scheduler, leaders, raft]
    focus: [master-3]
    say: One etcd member is still down.
    task: Power off as many masters as you can while the API stays up.
    hints:
      - API servers do not vote, so they need no majority.
      - Leave one master running. Use `ssh NAME poweroff` for the others.
    solution:
      - {ssh: master-1, run: poweroff}
      - {ssh: master-2, run: poweroff}
    run:
      - wait: 30s
      - {check: Just enough API servers are left, that: {value: {apiServers: ready}, is: 1}}
      - {check: A scheduler is active, that: {leader: kube-scheduler}, within: 30s}
      - {kubectl: create configmap still-up, timeout: 10s}
    explain: >
      One master is enough, because only etcd needs a majority. The price is six hosts instead of
      three, and two failed etcd members still stop the cluster.
    notes: >
      Count the machines before the solution plays: six, of which three may be off.
