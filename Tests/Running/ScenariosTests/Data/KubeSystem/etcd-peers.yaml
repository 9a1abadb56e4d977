apiVersion: orrery/v1
kind: Scenario
metadata: {name: etcd-peers}
cluster: {masters: 3, workers: 0}
timeline:
  - until: converged
  - fail: link/master-1/master-2
  - fail: etcd/master-3
  - wait: 12s
  - ssh: master-1
    run: crictl logs $(crictl ps -q --name etcd) > log 2>&1; grep -F "10.1.0.3:2380" log
    output: i/o timeout
  - {ssh: master-1, run: 'grep -F "10.1.0.4:2380" log', output: connection refused}
