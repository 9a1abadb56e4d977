# A pod waits in its init container for a service, w says for which, and it goes on once that is there.
size 100 32
file app.yaml
apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  initContainers:
  - {name: wait, image: busybox, command: [sh, -c, until nslookup db; do sleep 2; done]}
  containers: [{name: app, image: nginx}]
end
file db.yaml
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {ports: [{port: 5432}]}
end
see PAUSE
press 4
see 8 Running
press :
type apply -f $DIR/app.yaml
press enter
see pod/app created
press esc :
type goto 1m
press enter
see 0:01:00.0
see app | Init:0/1
press g
press w w
see looks up the name db
press esc :
type apply -f $DIR/db.yaml
press enter
see service/db created
press esc :
type goto 70s
press enter
see 0:01:10.0
see app | Running | 1/1
press :
type logs app -c wait --tail 3
press enter
see db.default.svc.cluster.local
