apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L07
  title: Restore is not rewind
  description: Restore etcd from a snapshot, and explain why the rest of the cluster must catch up.
  minutes: 10
cluster: {masters: 3, workers: 2}
scenes:
  - title: Take a snapshot
    view: etcd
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
    run:
      - {etcdctl: snapshot save backup.db --endpoints $(follower), show: true}
      - let: {saved: {etcd: revision}}
      - {check: The snapshot came from a follower, that: {leader: etcd, isNot: $(follower)}}
    explain: Every member has all the data, so one file from a follower can restore all three.

  - title: A plain restore
    view: beliefs
    setup:
      - kubectl: create deployment api --image=nginx:1.27 --replicas=2
      - until: {pods: {selector: app=api, ready: 2}}
      - wait: 35s
      - let: {latest: {etcd: revision}}
    say: >
      Since the snapshot we have deployed api, with two pods. Now we restore etcd from revision
      $(latest) back to $(saved), and restart the API servers.
    predict:
      question: What happens to api?
      options: [It is gone and its containers stop, It is unchanged, It is gone but its containers run]
      answer: c
    run:
      - etcdutl: snapshot restore backup.db
      - kill: process/master-1/kube-apiserver
      - kill: process/master-2/kube-apiserver
      - kill: process/master-3/kube-apiserver
      - wait: 25s
      - {kubectl: get deployment api, exitCode: 1, output: NotFound}
      - let: {phantoms: {containers: phantom}}
      - {check: Containers run without pods, that: {value: phantoms, atLeast: 1}}
    explain: >
      Containers still run for $(phantoms) pods that etcd has never heard of. Only etcd went back
      in time. The kubelets are watching for changes after a revision that now lies in the future,
      so they hear nothing.

  - title: Restore with a revision bump
    cluster: new
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=2
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 2}
      - etcdctl: snapshot save backup.db
      - kubectl: create deployment api --image=nginx:1.27 --replicas=2
      - until: {pods: {selector: app=api, ready: 2}}
    say: >
      We start again, and this time restore with --bump-revision and --mark-compacted. The revision
      jumps far ahead, and all earlier revisions count as compacted.
    predict:
      question: What happens to the api containers now?
      options: [They are stopped, They keep running, Their pods reappear]
      answer: a
    run:
      - etcdutl: snapshot restore backup.db --bump-revision 1000000000 --mark-compacted
      - {check: The api containers are strays, that: {phantoms: 2}, within: 5s}
      - {check: The stray containers stop, that: {phantoms: 0}, within: 3m}
      - let: {delay: {since: run}}
    explain: >
      They were gone after $(delay). A watch on a compacted revision fails, so every component
      listed its objects again and saw the restored state. Use both flags for Kubernetes, and
      restart the control plane afterwards.

  - title: Redo what was lost
    view: pods
    cluster: new
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=2
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 2}
    say: A restore leaves a cluster like this one. web runs, but every later change is lost.
    task: Bring back api with two replicas of nginx. Use :create deployment.
    solution:
      - kubectl: create deployment api --image=nginx:1.27 --replicas=2
    run:
      - {check: api is available, that: {deployment: api, available: 2}, within: 2m}
    explain: >
      Keep your manifests outside the cluster, so that you can apply them again. Orrery's rewind
      key takes every component back in time. No real restore can do that.
