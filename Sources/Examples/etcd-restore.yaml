# Restoring a snapshot rewinds etcd and nothing else: kubelets, proxies and caches know revisions
# that etcd has not reached again, and hear nothing until it has. The same file with the revision
# bumped and marked as compacted breaks every watch, and everybody starts over.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: etcd-restore, title: A restored snapshot is a rewind of etcd alone}
cluster: {masters: 3, workers: 2, etcd: stacked, seed: 11}
timeline:
  - kubectl: create deployment web --image=nginx:1.27 --replicas=3
  - kubectl: create deployment old --image=nginx:1.27 --replicas=2
  - until: converged
  - etcdctl: snapshot save $TMPDIR/orrery-etcd-restore.db
  - kubectl: create deployment api --image=nginx:1.27 --replicas=2
  - kubectl: delete deployment old
  - kubectl: scale deployment web --replicas=5
  - until: converged
  - expect: {phantoms: 0}
  # Plain, and the API servers started anew as the runbook says.
  - etcdutl: snapshot restore $TMPDIR/orrery-etcd-restore.db
  - kill: process/master-1/kube-apiserver
  - kill: process/master-2/kube-apiserver
  - kill: process/master-3/kube-apiserver
  - until: {etcd: {healthy: 3}}
    timeout: 30s
  - wait: 20s
  - kubectl: get deployments
    output: old
  - expect: {object: {kind: deployment, name: api, present: false}}
  # Their containers run on all the same: no kubelet has heard that the pods are gone.
  - expect: {phantoms: 4}
  - etcdutl: snapshot restore $TMPDIR/orrery-etcd-restore.db --bump-revision 1000000000 --mark-compacted
  - until: {etcd: {healthy: 3, revisionAtLeast: 1000000000}}
    timeout: 30s
  - until: converged
  - expect: {phantoms: 0}
    within: 2m
  - expect: {deployment: web, available: 3}
    within: 2m
  - expect: {deployment: old, available: 2}
    within: 2m
