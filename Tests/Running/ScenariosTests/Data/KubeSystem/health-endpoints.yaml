# Everyone who asks a component about its health gets the same answer.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 0}
timeline:
  - until: converged
  - {kubectl: "get --raw /readyz?verbose", output: "[+]poststarthook/rbac/bootstrap-roles ok"}
  - {kubectl: "get --raw '/livez?verbose&exclude=x'", output: no matches for "x"}
  - {kubectl: get --raw /livez/etcd-readiness, exitCode: 1, output: NotFound}
  - {ssh: master-1, run: "curl -s 127.0.0.1:2381/health", output: '{"health":"true","reason":""}'}
  - {ssh: master-1, run: "curl -s '127.0.0.1:2381/readyz?verbose'", output: "[+]non_learner ok"}
  - {ssh: master-1, run: "curl -sk https://127.0.0.1:10259/readyz", output: ok}
  - {ssh: master-1, run: "curl -sk https://127.0.0.1:10257/readyz", output: 404 page not found}
  - {kubectl: "get --raw /livez?verbose", output: "[+]poststarthook/storage-readiness ok"}
  - {kubectl: get --raw /readyz/poststarthook/peer-endpoint-reconciler-controller, output: ok}
  - {ssh: master-1, run: "curl -sk 'https://127.0.0.1:10257/healthz?verbose'", output: "[+]job-controller ok"}
  - {ssh: master-1, run: "curl -sk https://127.0.0.1:10257/healthz/job-controller", output: ok}
  - {fail: process/master-1/kube-scheduler, how: pause}
  - {kubectl: get cs, output: TLS handshake timeout}
  - {ssh: master-1, run: "curl -sk -m 3 https://127.0.0.1:10259/livez", exitCode: 28}
  - fail: etcd/master-1
  - {kubectl: get --raw /readyz, timeout: 5s, exitCode: 1, output: 'readyz check failed") has prevented'}
  - {kubectl: get --raw /livez, timeout: 1s, exitCode: 130}
  - {kubectl: get --raw /readyz/etcd, timeout: 4s, exitCode: 1, output: error getting data from etcd}
  - {kubectl: "get --raw /livez?exclude=etcd", timeout: 1s, output: ok}
  - {kubectl: get --raw /version, timeout: 1s, output: gitVersion}
  - {ssh: master-1, run: "curl -sk https://127.0.0.1:6443/healthz", output: "[-]etcd failed"}
  - {kubectl: get cs etcd-0 -o yaml, timeout: 21s, output: "error: context deadline exceeded"}
