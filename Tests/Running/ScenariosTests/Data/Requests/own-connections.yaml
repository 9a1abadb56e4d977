# With TCP checks, only every third command reaches the master that has lost etcd.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 3, workers: 1, balancerCheck: tcp}
timeline:
  - until: converged
  - fail: etcd/master-1
  - wait: 10s
  - ssh: workstation
    run: for n in 1 2 3 4 5 6; do timeout 2 kubectl get ns default; done | grep -c Active
    output: "4"
