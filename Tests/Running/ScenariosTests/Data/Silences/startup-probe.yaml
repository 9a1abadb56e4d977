# Tries: a startup probe runs only until it has passed once
apiVersion: orrery/v1
kind: Scenario
metadata: {name: startup-probe}
cluster: {masters: 1, workers: 2, seed: 1}
timeline:
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: probed}, spec: {containers: [{name: c, image: "nginx:1.27", startupProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1}}]}}
  - until: {pods: {name: probed, ready: 1}}
  - {fail: container/default/probed/c, probes: startup}
  - wait: 2m
  - expect: {pods: {name: probed, ready: 1}}
  - expect: {field: {kind: pod, name: probed, path: "status.containerStatuses[0].restartCount", equals: 0}}
