# With TCP checks, clients reach an API server that has no quorum. A new one gives up.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 3, workers: 0, balancerCheck: tcp}
timeline:
  - until: converged
  - fail: node/master-2
  - fail: node/master-3
  - wait: 20s
  - {kubectl: get --raw /healthz, exitCode: 1, output: "[-]etcd failed"}
  - {ssh: master-1, run: "curl -s 127.0.0.1:2381/livez", output: ok}
  - {ssh: master-1, run: "curl -s 127.0.0.1:2381/readyz", output: "[-]linearizable_read failed"}
  - {ssh: master-1, run: "curl -s 127.0.0.1:2381/health", output: RAFT NO LEADER}
  - kill: process/master-1/kube-apiserver
  - wait: 72s
  - ssh: master-1
    run: crictl logs $(crictl ps -aq --name kube-apiserver | head -1) 2>&1 | tail -n 1
    output: unable to perform initial IP and Port allocation check
