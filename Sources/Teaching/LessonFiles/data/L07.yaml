apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L07
  title: Restore is not rewind
  description: Restore etcd from a snapshot, and explain why the rest of the cluster must catch up.
  minutes: 10
  level: advanced
  beats: presented
cluster: {masters: 3, workers: 2, turns: true}
scenes:
  - title: Take a snapshot
    stage: [masters, kubectl, api-server, etcd, raft, snapshot, workloads]
    focus: [etcd/$(follower)]
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=2
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 2}
      - wait: 2s
      - let: {follower: {follower: 1}}
    say: The cluster runs one Deployment, web. We want a backup of etcd.
    predict:
      question: Which member must the snapshot come from?
      options: [The leader, Any healthy member, One from each member]
      answer: b
      feedback:
        a: The leader orders the writes, but every member stores all of them.
        c: The members hold copies of the same data, not parts of it.
    run:
      - {etcdctl: snapshot save backup.db --endpoints $(follower), show: true}
      - let: {saved: {etcd: revision}}
      - {check: The snapshot came from a follower, that: {leader: etcd, isNot: $(follower)}}
    beats:
      - command: snapshot save
        output: false
        say: "etcdctl saves all that $(follower) holds. That member is a follower."
        that: {leader: etcd, isNot: $(follower)}
    explain: >
      Every member has all the data, so one file from the follower $(follower) can restore all
      three.
    notes: >
      A snapshot has every Secret in it, and no volume's data.

  - title: A plain restore
    stage: [masters, workers, api-server, etcd, kubelet, workloads, snapshot]
    focus: [deleted]
    setup:
      - kubectl: create deployment api --image=nginx:1.27 --replicas=2
      - until: {pods: {selector: app=api, ready: 2}}
      - wait: 35s
      - let: {latest: {etcd: revision}}
    say: >
      Since the snapshot we have deployed api, with two pods. Now we restore the snapshot and
      restart the API servers.
    predict:
      question: What happens to api?
      options: [It is gone and its containers stop, It is unchanged, It is gone but its containers run]
      answer: c
      shown: [a, b, {c: Its containers outlive it}]
      feedback:
        a: A restore sends no delete events, so no kubelet is told to stop them.
        b: The snapshot is older than api, so etcd no longer has it.
    run:
      - etcdutl: snapshot restore backup.db
      - kill: process/master-1/kube-apiserver
      - kill: process/master-2/kube-apiserver
      - kill: process/master-3/kube-apiserver
      - wait: 25s
      - {kubectl: get deployment api, exitCode: 1, output: NotFound}
      - let: {phantoms: {containers: phantom}}
      - {check: Containers run without pods, that: {value: phantoms, atLeast: 1}}
    beats:
      - {command: snapshot restore, output: false, say: "We restore the snapshot, which is older than api."}
      - command: get deployment api
        say: "The API server has never heard of api."
        that: {object: {kind: deployment, name: api, present: false}}
      - {check: Containers run without pods, say: "But its containers still run."}
    explain: >
      The pods marked deleted are gone from etcd, yet they run. The kubelets watch for changes after
      a revision that is now in the future, so they hear nothing.
    notes: >
      The revision has gone back, which no watcher expects.

  - title: Restore with a revision bump
    cluster: new
    focus: [node/worker-1, node/worker-2]
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=2
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 2}
      - etcdctl: snapshot save backup.db
      - kubectl: create deployment api --image=nginx:1.27 --replicas=2
      - until: {pods: {selector: app=api, ready: 2}}
    say: >
      We start again, and restore with --bump-revision and --mark-compacted. The revision jumps far
      ahead, and all earlier ones count as compacted.
    predict:
      question: What happens to the api containers now?
      options: [They are stopped, They keep running, Their pods reappear]
      answer: a
      feedback:
        b: This time the kubelets must list their pods again, and api is not there.
        c: Kubelets never write pods back. What etcd holds is what should run.
    run:
      - etcdutl: snapshot restore backup.db --bump-revision 1000000000 --mark-compacted
      - {check: The api containers are strays, that: {phantoms: 2}, within: 5s}
      - {check: The stray containers stop, that: {phantoms: 0}, within: 3m}
      - let: {delay: {since: run}}
    beats:
      - check: The api containers are strays
        say: "After the restore, the two containers of api have no pods in etcd."
      - {check: The stray containers stop, say: "The kubelets have listed their pods again, and stopped both."}
    explain: >
      They stopped after $(delay). A watch on a compacted revision fails, so each kubelet
      listed its pods again. Use both flags, then restart the control plane.
    notes: >
      etcd's own guide recommends both flags for Kubernetes.

  - title: Redo what was lost
    cluster: new
    stage: [masters, kubectl, api-server, etcd, workloads]
    focus: deployment/api
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=2
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 2}
    say: A restore leaves a cluster like this one. web runs, but every later change is lost.
    task: Bring back api with two replicas of nginx.
    earlierDigests: "97c771ea990dd9fe"
    hints:
      - etcd has no trace of api, so you must create it again.
      - Type `kubectl create deployment NAME --image=nginx:1.27 --replicas=2`.
    solution:
      - kubectl: create deployment api --image=nginx:1.27 --replicas=2
    run:
      - {check: api is available, that: {deployment: api, available: 2}, within: 2m}
    explain: >
      Keep your manifests outside the cluster, so that you can apply them again. Orrery's rewind
      key takes every component back in time. No real restore can do that.
    notes: >
      Ask what else has been lost since the snapshot: Secrets, scaled replicas, new nodes.
