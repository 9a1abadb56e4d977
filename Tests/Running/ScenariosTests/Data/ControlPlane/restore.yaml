# The checks of etcdutl 3.6's snapshot restore.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 1}
timeline:
  - ssh: master-1
    run: cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /tmp/a.db
  - ssh: master-1
    run: etcdctl --endpoints=127.0.0.1:2379 snapshot restore /tmp/a.db --data-dir /tmp/new
    exitCode: 1
    output: "etcdutl snapshot restore /tmp/a.db --data-dir=/tmp/new"
  - ssh: master-1
    run: etcdutl snapshot restore /tmp/a.db --cacert=ca.crt
    exitCode: 1
    output: "unknown flag: --cacert"
  - ssh: master-1
    run: etcdutl snapshot status /tmp/a.db --data-dir=x
    exitCode: 1
    output: "unknown flag: --data-dir"
  - ssh: master-1
    run: etcdutl snapshot restore /tmp/a.db --initial-advertise-peer-urls master-1:2380
    exitCode: 1
    output: "URL scheme must be"
  - ssh: master-1
    run: etcdutl snapshot restore /tmp/a.db --initial-advertise-peer-urls 10.1.0.2:2380
    exitCode: 1
    output: "first path segment"
  - ssh: master-1
    run: etcdutl snapshot restore /tmp/a.db --initial-cluster default=https://master-1
    exitCode: 1
    output: "does not have the form"
  - ssh: master-1
    run: etcdutl snapshot restore /tmp/a.db --initial-cluster default=https://master-1:2380/
    exitCode: 1
    output: "must not contain a path"
  - ssh: master-1
    run: etcdutl snapshot restore /tmp/a.db --name m1
    exitCode: 1
    output: "couldn't find local name"
  - ssh: master-1
    run: etcdutl snapshot restore /tmp/a.db --initial-advertise-peer-urls http://127.0.0.1:2380
    exitCode: 1
    output: "resolved urls"
  - ssh: master-1
    run: etcdutl snapshot restore /tmp/a.db --initial-advertise-peer-urls http://localhost:2380,http://master-1:2380
    exitCode: 1
    output: "has http://master-1:2380 but missing from --initial-cluster"
  - ssh: master-1
    run: etcdutl snapshot restore /tmp/a.db --initial-cluster default=http://localhost:2380,b=http://localhost:2380
    exitCode: 1
    output: "has duplicate url"
  - ssh: master-1
    run: mkdir -p /tmp/disk/lost+found; etcdutl snapshot restore /tmp/a.db --data-dir /tmp/disk
    exitCode: 1
    output: "not empty"
  - ssh: master-1
    run: etcdutl snapshot restore /tmp/a.db --data-dir /tmp/a.db/new
    exitCode: 1
    output: "not a directory"
  - ssh: master-1
    run: etcdutl snapshot restore /tmp/none.db
    exitCode: 1
    output: "open /tmp/none.db"
  - ssh: master-1
    run: etcdutl snapshot restore /var/lib/etcd/member/snap/db
    exitCode: 1
    output: "missing hash"
  - ssh: master-1
    run: etcdutl snapshot restore /var/lib/etcd/member/snap/db --skip-hash-check
    exitCode: 1
    output: "not empty"
  - ssh: master-1
    run: rm -r default.etcd/*; etcdutl snapshot restore /tmp/a.db --initial-cluster default=https://master-1:2380 --initial-advertise-peer-urls https://10.1.0.2:2380
    exitCode: 0
    output: "restored snapshot"
