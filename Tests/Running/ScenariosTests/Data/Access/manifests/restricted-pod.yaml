apiVersion: v1
kind: Pod
metadata: {name: tame}
spec:
  securityContext:
    runAsNonRoot: true
    seccompProfile: {type: RuntimeDefault}
  containers:
  - name: a
    image: app
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop: [ALL]
