apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L18
  title: Slow disk, full disk
  description: Explain how disks limit etcd, and recover from a NOSPACE alarm.
  minutes: 10
  level: advanced
cluster: {masters: 0, workers: 0, etcd: external, etcdMembers: 3}
scenes:
  - title: One slow disk
    view: etcd
    stage: [members, log]
    focus: [etcd/$(a), $(latency)]
    setup:
      - let: {leader: {leader: etcd}, a: {follower: 1}, b: {follower: 2}}
    say: >
      A member syncs each write to disk before it acknowledges it. We add 400 ms to every sync on
      $(a), a follower.
    predict:
      question: How long does a write to the leader take?
      options: [A few milliseconds, At least 400 ms, It fails]
      answer: a
      shown: [c, b, a]
      feedback:
        b: The leader waits for a majority, not for every member.
        c: A slow member is no obstacle while two fast ones form a majority.
    run:
      - {fail: disk/$(a), slow: 400ms}
      - etcdctl: put /a 1 --endpoints $(leader)
      - let: {latency: {since: run}}
      - {check: The write is fast, that: {value: latency, below: 100ms}}
    slow: write
    explain: It took $(latency). The leader and $(b) are a majority, so the write did not wait for $(a).

  - title: Two slow disks
    stage: [members, log]
    focus: [etcd/$(a), etcd/$(b)]
    setup:
      - wait: 2s
    say: Now $(b) gets a slow disk too. The leader's disk is still fast.
    predict:
      question: How long does a write take now?
      options: [A few milliseconds, At least 400 ms, It fails]
      answer: b
      feedback:
        a: "The leader's own disk is not enough: a follower must sync the write too."
        c: The followers are slow, but they answer long before the request times out.
    run:
      - {fail: disk/$(b), slow: 400ms}
      - etcdctl: put /a 2 --endpoints $(leader)
      - let: {latency: {since: run}}
      - {check: The write waits for a slow disk, that: {value: latency, atLeast: 400ms}}
    slow: write
    explain: >
      It took $(latency), because every majority now includes a slow disk. In Kubernetes, every API
      write and every heartbeat would wait that long.

  - title: The database fills up
    cluster:
      masters: 1
      workers: 1
      flags: {etcd: {quota-backend-bytes: 480000}}
    stage: [members, log]
    focus: [alarm NOSPACE, database space exceeded]
    say: >
      This idle cluster has a tiny etcd quota: 468Ki instead of 2Gi. Every heartbeat adds a
      revision, so the database file grows.
    predict:
      question: What happens at the quota?
      options: [etcd drops old data, etcd crashes, Writes fail but reads work]
      answer: c
      shown: [a, b, {c: etcd refuses writes}]
      feedback:
        a: Reaching the quota deletes nothing. Only a compaction drops old revisions.
        b: The quota is there to stop writes before a full disk can crash etcd.
    run:
      - {check: etcd raises an alarm, that: {value: {etcd: alarms}, atLeast: 1}, within: 9m}
      - {etcdctl: put /a 1, exitCode: 1, output: space exceeded, show: true}
      - etcdctl: get /registry/namespaces/default --keys-only
      - let: {full: {etcd: size}, used: {etcd: sizeInUse}, revision: {etcd: revision}}
    explain: >
      The file outgrew its quota, so etcd raised the NOSPACE alarm. It now accepts only reads and
      deletes.

  - title: Compact
    stage: [members, log]
    keys: v z
    focus: [DB size]
    say: Much of the file is history. We compact to the current revision, $(revision).
    predict:
      question: What happens to the database file?
      options: [It shrinks, It stays the same size]
      answer: b
      shown: [b, a]
      feedback:
        a: Only defragmenting gives the freed pages back to the file system.
    run:
      - etcdctl: compact $(revision) --physical
      - wait: 1s
      - let: {size: {etcd: size}, left: {etcd: sizeInUse}}
      - {check: Less space is in use, that: {value: left, below: $(used)}}
      - {check: The file does not shrink, that: {value: size, atLeast: $(full)}}
    explain: >
      Only about half of the file is in use now, but it is as large as before. Compaction frees
      pages inside it, and the quota applies to the whole file.

  - title: Recover
    spoilers: [say, task]
    stage: [members, log]
    focus: [file]
    say: Half of the file is free pages now, but the alarm is still raised.
    task: Shrink the file, and make etcd accept writes again.
    hints:
      - Two etcdctl commands are needed. :etcdctl help lists them all.
      - ":etcdctl defrag rewrites the file without its free pages."
      - The alarm stays until you clear it with :etcdctl alarm disarm
    solution:
      - etcdctl: defrag
      - etcdctl: alarm disarm
    run:
      - wait: 5s
      - let: {size: {etcd: size}}
      - {check: The file is smaller, that: {value: size, below: $(full)}}
      - {check: No alarm is raised, that: {value: {etcd: alarms}, is: 0}}
      - etcdctl: put /a 1
    explain: >
      The file is well below its quota again. The order is compact, defragment, disarm.
      Defragmenting blocks a member, so do one member at a time.
