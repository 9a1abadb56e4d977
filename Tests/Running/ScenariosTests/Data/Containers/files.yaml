apiVersion: orrery/v1
kind: Scenario
metadata: {name: files}
cluster: {masters: 1, workers: 2, seed: 3}
timeline:
- until: converged
- kubectl: create configmap settings --from-literal=color=red
- kubectl: create secret generic login --from-literal=password=swordfish
- apply:
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      selector: {matchLabels: {app: db}}
      volumeClaimTemplates:
      - metadata: {name: data}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      template:
        metadata: {labels: {app: db}}
        spec:
          volumes:
          - {name: scratch, emptyDir: {}}
          - {name: settings, configMap: {name: settings}}
          containers:
          - name: main
            image: busybox
            command: [sh, -c, "trap 'echo trap >> /data/log; exit' TERM; sleep 9999 & wait"]
            lifecycle: {preStop: {exec: {command: [sh, -c, "sleep 2; echo hook >> /data/log"]}}}
            readinessProbe: {exec: {command: [test, "!", -f, /tmp/busy]}, periodSeconds: 1}
            envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: login}}]
            env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
            volumeMounts:
            - {name: data, mountPath: /data}
            - {name: scratch, mountPath: /scratch}
            - {name: settings, mountPath: /settings}
          - name: sidecar
            image: busybox
            command: [sh, -c, "trap exit TERM; tail -F /shared/note & wait"]
            volumeMounts: [{name: scratch, mountPath: /shared}]
- until: {pods: {name: db-0, ready: 1}}
- {kubectl: exec db-0 -- sh -c 'echo $POD $color $password', output: db-0 red swordfish}
- kubectl: exec db-0 -- sh -c 'echo written | tee /scratch/note /data/log'
- {kubectl: logs db-0 -c sidecar, output: written}
- {kubectl: exec db-0 -- touch /settings/x, exitCode: 1, output: Read-only file system}
- kubectl: exec db-0 -- touch /tmp/busy
- expect: {pods: {name: db-0, ready: 0}, within: 5s}
# A mounted ConfigMap changes; the environment does not.
- kubectl: patch configmap settings -p '{"data":{"color":"blue"}}'
- wait: 61s
- {kubectl: exec db-0 -- sh -c 'echo $color $(cat /settings/color)', output: red blue}
- kubectl: delete pod db-0 --timeout=10s
- until: {pods: {name: db-0, ready: 1}}
- {kubectl: exec db-0 -- cat /data/log, output: "written\nhook\ntrap"}
- {kubectl: exec db-0 -- cat /scratch/note, exitCode: 1, output: No such file}
