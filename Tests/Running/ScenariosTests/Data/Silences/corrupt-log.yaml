# Tries: etcd reads its log only when it starts
apiVersion: orrery/v1
kind: Scenario
metadata: {name: corrupt-log}
cluster: {masters: 3, workers: 2, seed: 1}
timeline:
  - {fail: disk/master-1, how: corrupt-log}
  - wait: 3m
  - expect: {etcd: {healthy: 3}}
  - kill: process/master-1/etcd
  - wait: 1m
  - expect: {etcd: {healthy: 2}}
