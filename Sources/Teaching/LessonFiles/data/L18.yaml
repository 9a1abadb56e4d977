apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L18
  title: Slow disk, full disk
  description: Explain how disks limit etcd, and recover from a NOSPACE alarm.
  minutes: 10
cluster: {masters: 0, workers: 0, etcd: external, etcdMembers: 3}
scenes:
  - title: One slow disk
    view: etcd
    setup:
      - let: {leader: {leader: etcd}, a: {follower: 1}, b: {follower: 2}}
    say: >
      A member syncs each write to disk before it acknowledges it. We add 400 ms to every sync on
      $(a), a follower.
    predict:
      question: How long does a write to the leader take?
      options: [A few milliseconds, At least 400 ms, It fails]
      answer: a
    run:
      - {fail: disk/$(a), slow: 400ms}
      - etcdctl: put /a 1 --endpoints $(leader)
      - let: {fast: {since: run}}
      - {check: The write is fast, that: {value: fast, below: 100ms}}
      - wait: 2s
    explain: It took $(fast). The leader and $(b) are a majority, so the write did not wait for $(a).

  - title: Two slow disks
    say: Now $(b) gets a slow disk too. The leader's disk is still fast.
    predict:
      question: How long does a write take now?
      options: [A few milliseconds, At least 400 ms, It fails]
      answer: b
    run:
      - {fail: disk/$(b), slow: 400ms}
      - etcdctl: put /a 2 --endpoints $(leader)
      - let: {slow: {since: run}}
      - {check: The write waits for a slow disk, that: {value: slow, atLeast: 400ms}}
    explain: >
      It took $(slow), up from $(fast). Every majority now includes a slow disk. In Kubernetes,
      every API write and every heartbeat would wait that long.

  - title: The database fills up
    cluster:
      masters: 1
      workers: 1
      flags: {etcd: {quota-backend-bytes: 480000}}
    say: >
      This is an idle Kubernetes cluster with a tiny etcd quota: 480 kB instead of 2 GiB. Every
      heartbeat adds a revision, so the database grows.
    predict:
      question: What happens when it reaches the quota?
      options: [etcd drops old data, etcd crashes, Writes fail but reads work]
      answer: c
    run:
      - {check: etcd raises an alarm, that: {value: {etcd: alarms}, atLeast: 1}, within: 9m}
      - {etcdctl: put /a 1, exitCode: 1, output: space exceeded, show: true}
      - etcdctl: get /registry/namespaces/default --keys-only
      - let: {full: {etcd: size}, used: {etcd: sizeInUse}, revision: {etcd: revision}}
    explain: At $(full), etcd raised the NOSPACE alarm. It now accepts only reads and deletes.

  - title: Compact
    say: Much of the $(full) is history. We compact to the current revision, $(revision).
    predict:
      question: What happens to the database file?
      options: [It shrinks, It stays the same size]
      answer: b
    run:
      - etcdctl: compact $(revision) --physical
      - wait: 1s
      - let: {size: {etcd: size}, left: {etcd: sizeInUse}}
      - {check: Less space is in use, that: {value: left, below: $(used)}}
      - {check: The file does not shrink, that: {value: size, atLeast: $(full)}}
    explain: >
      Only $(left) is in use, but the file is still $(size). Compaction frees pages inside the file,
      and the quota applies to the whole file.

  - title: Recover
    say: Two steps remain. Type :etcdctl help to see the commands.
    task: Shrink the file, and make etcd accept writes again.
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
      The file is now $(size). The order is compact, defragment, disarm. Defragmenting blocks a
      member, so do one member at a time.
