apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L12
  title: Stacked and external etcd
  description: Compare how the two etcd topologies respond to the same failures.
  minutes: 8
  level: intermediate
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
    explain: >
      etcd has a quorum, but each API server uses only its local member. This one fails /healthz, so
      the load balancer now sends requests to the other two.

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
    explain: >
      A stacked master takes its etcd member down with it. That leaves one member of three, and
      without a quorum no API server is ready.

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
    explain: Each API server knows all three members and uses the ones that answer.

  - title: External, how much more can fail?
    stage: [masters, kubectl, load-balancer, api-server, etcd, scheduler, leaders, raft]
    focus: [master-3]
    say: One etcd member is still down.
    task: Power off as many masters as you can while the API stays up.
    hints:
      - API servers do not vote, so they need no majority.
      - Leave one master running. Use :fail node/NAME for the others.
    solution:
      - fail: node/master-1
      - fail: node/master-2
    run:
      - wait: 30s
      - {check: Just enough API servers are left, that: {value: {apiServers: ready}, is: 1}}
      - {check: A scheduler is active, that: {leader: kube-scheduler}, within: 30s}
      - {kubectl: create configmap still-up, timeout: 10s}
    explain: >
      One master is enough, because only etcd needs a majority. The price is six hosts instead of
      three, and two failed etcd members still stop the cluster.
