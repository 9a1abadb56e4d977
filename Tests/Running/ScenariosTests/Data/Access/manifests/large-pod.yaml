apiVersion: v1
kind: Pod
metadata: {name: big}
spec:
  containers:
  - name: a
    image: nginx
    resources:
      requests: {cpu: 10m}
      limits: {cpu: '3'}
