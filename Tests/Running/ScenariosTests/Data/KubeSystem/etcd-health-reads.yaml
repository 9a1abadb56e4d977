# A member that still believes in its leader fails /health without a quorum, because the read times out.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 3, workers: 0}
timeline:
  - until: converged
  - fail: etcd/master-2
  - fail: etcd/master-3
  - {ssh: master-1, run: "curl -s '127.0.0.1:2381/health?serializable=true'", output: '"health":"true"'}
  - {ssh: master-1, run: "curl -s 127.0.0.1:2381/health", output: "RANGE ERROR:context deadline exceeded"}
