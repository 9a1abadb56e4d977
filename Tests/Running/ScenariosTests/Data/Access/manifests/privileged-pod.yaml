apiVersion: v1
kind: Pod
metadata: {name: wild}
spec:
  hostNetwork: true
  hostPID: true
  securityContext:
    runAsUser: 0
    runAsNonRoot: false
    sysctls:
    - {name: kernel.msgmax, value: '1'}
    seccompProfile: {type: Unconfined}
    seLinuxOptions: {type: spc_t, user: u}
  volumes:
  - name: h
    hostPath: {path: /}
  - name: nf
    nfs: {server: a, path: /}
  containers:
  - name: a
    image: nginx
    ports:
    - {containerPort: 80}
    livenessProbe:
      tcpSocket: {port: 80, host: example}
    securityContext:
      privileged: true
      appArmorProfile: {type: Unconfined}
      capabilities:
        add: [NET_ADMIN, CHOWN]
  - name: b
    image: nginx
    securityContext: {runAsUser: 0}
