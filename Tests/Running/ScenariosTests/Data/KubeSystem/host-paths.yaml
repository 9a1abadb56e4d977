apiVersion: orrery/v1
kind: Scenario
metadata: {name: host-paths}
cluster: {masters: 1, workers: 1}
timeline:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: reader}
      spec:
        containers: [{name: c, image: "nginx:1.27", volumeMounts: [{name: d, mountPath: /d}]}]
        volumes: [{name: d, hostPath: {path: /data/shelf, type: Directory}}]
  - wait: 10s
  - {kubectl: describe pod reader, output: /data/shelf is not a directory}
  - {ssh: worker-1, run: mkdir -p /data/shelf; echo by hand > /data/shelf/first}
  - expect: {within: 1m, pods: {name: reader, ready: 1}}
  - {kubectl: exec reader -- cat /d/first, output: by hand}
  - {kubectl: exec reader -- cat /d/second, exitCode: 1, output: No such file}
