# A backup is taken, then two of three etcd members lose their disks: nothing can be written, and
# the members refuse to begin anew. The one file is restored on all three hosts; what came after the
# backup is gone, and with the bump of the revision everybody notices.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: etcd-disaster, title: Two of three etcd disks are lost}
cluster: {masters: 3, workers: 2, etcd: stacked, seed: 7}
timeline:
  - kubectl: create deployment web --image=nginx:1.27 --replicas=3
  - until: converged
  # Any member will do: not the leader alone can give a backup.
  - etcdctl: snapshot save $TMPDIR/orrery-etcd-disaster.db --endpoints master-3
    output: Snapshot saved at
  - etcdutl: snapshot status $TMPDIR/orrery-etcd-disaster.db -w table
    output: TOTAL KEYS
  - kubectl: create deployment late --image=nginx:1.27 --replicas=2
  - until: {deployment: late, available: 2}
  - fail: disk/master-2
    how: lost
  - fail: disk/master-3
    how: lost
  - until: {etcd: {quorum: false}}
    timeout: 30s
  - etcdctl: put /anything 1
    exitCode: 1
    output: "Error: context deadline exceeded"
  - etcdctl: endpoint health
    exitCode: 1
    output: "Error: unhealthy cluster"
  # What this one member has can still be read, by itself.
  - etcdctl: get /registry/deployments/default/late --keys-only --consistency=s --endpoints master-1
    output: /registry/deployments/default/late
  - expect: {pods: {selector: app=web, ready: 3}}
  - etcdutl: snapshot restore $TMPDIR/orrery-etcd-disaster.db --bump-revision 1000000000 --mark-compacted
  - until: {etcd: {healthy: 3, revisionAtLeast: 1000000000}}
    timeout: 30s
  - etcdctl: member list
    output: ", started, master-3, "
  - etcdctl: endpoint health
    output: "https://master-2:2379 is healthy"
  - until: converged
  - expect: {object: {kind: deployment, name: late, present: false}}
  - expect: {pods: {selector: app=late, count: 0}}
  - expect: {pods: {selector: app=web, ready: 3}}
  - expect: {phantoms: 0}
    within: 2m
  - kubectl: scale deployment web --replicas=4
  - until: {deployment: web, available: 4}
    timeout: 2m
