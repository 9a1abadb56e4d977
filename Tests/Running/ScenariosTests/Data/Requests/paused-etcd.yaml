# An API server leaves a paused external member when its keep-alive ping fails, after 40 s.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 1, etcd: external, etcdMembers: 3}
timeline:
  - {fail: process/etcd-1/etcd, how: pause}
  - wait: 20s
  - ssh: workstation
    run: for i in 1 2 3 4 5 6; do kubectl create configmap early-$i & done; wait
    output: keepalive ping failed
  - {kubectl: create configmap late, timeout: 2s}
  - heal: all
  - until: converged
