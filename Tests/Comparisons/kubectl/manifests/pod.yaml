apiVersion: v1
kind: Pod
metadata: {name: full}
spec:
  schedulerName: none
  initContainers: [{name: init, image: busybox, command: ["true"]}]
  containers:
    - name: app
      image: nginx:1.27
      ports: [{containerPort: 80, name: http}]
      resources: {requests: {cpu: 0.1}, limits: {cpu: 1, memory: 1Gi}}
      livenessProbe: {tcpSocket: {port: http}}
      volumeMounts: [{name: scratch, mountPath: /tmp}]
  volumes: [{name: scratch, emptyDir: {}}]
