apiVersion: orrery/v1
kind: Scenario
metadata: {name: "recording"}
cluster: {"etcd":"stacked","seed":1,"masters":3,"workers":2,"zones":1}
engineRevision: 1
start: power-on
timeline:
  - request: {"verb":"create","kind":"deployments","group":"apps","version":"v1","dialsAnew":true,"namespace":"default","name":"web","object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"labels":{"app":"web"},"name":"web","namespace":"default"},"spec":{"replicas":3,"selector":{"matchLabels":{"app":"web"}},"strategy":{},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"nginx","name":"nginx","resources":{}}]}}},"status":{}},"options":{"fieldManager":"kubectl-create"}}
    command: {"id":1,"line":"kubectl create deployment web --image=nginx --replicas=3"}
    at: 32042065us
    events: 7976
  - request: {"verb":"get","kind":"deployments","group":"apps","version":"v1","dialsAnew":true,"namespace":"default","name":"web"}
    command: {"id":2,"line":"kubectl expose deployment web --port=80 --type=LoadBalancer"}
    at: 32045562us
    events: 7995
  - request: {"verb":"create","kind":"services","version":"v1","namespace":"default","name":"web","object":{"apiVersion":"v1","kind":"Service","metadata":{"labels":{"app":"web"},"name":"web","namespace":"default"},"spec":{"ports":[{"port":80,"protocol":"TCP","targetPort":80}],"selector":{"app":"web"},"type":"LoadBalancer"},"status":{"loadBalancer":{}}},"options":{"fieldManager":"kubectl-expose"}}
    command: 2
    at: 32049945us
    events: 8037
  - client: ["open","master-1"]
    command: {"id":3,"line":"etcdctl put /sample yes"}
    at: 42053904us
    events: 10711
  - client: ["request",1,["put",["L3NhbXBsZQ==","eWVz",0,false,false,false]]]
    command: 3
    at: 42053904us
    events: 10711
  - client: ["close",1]
    command: 3
    at: 42055550us
    events: 10722
  - fault: "node/worker-2 power"
    at: 42055550us
    events: 10722
  - kill: "process/master-1/etcd"
    at: 42055550us
    events: 10722
  - heal: all
    at: 102055550us
    events: 20583
  - request: {"verb":"get","kind":"deployments","group":"apps","version":"v1","dialsAnew":true,"namespace":"default","name":"web"}
    command: {"id":4,"line":"kubectl set image deployment/web nginx=nginx:1.28"}
    at: 102055550us
    events: 20583
  - request: {"verb":"patch","kind":"deployments","group":"apps","version":"v1","namespace":"default","name":"web","patch":{"format":"strategic","document":{"spec":{"template":{"spec":{"$setElementOrder/containers":[{"name":"nginx"}],"containers":[{"image":"nginx:1.28","name":"nginx"}]}}}}},"options":{"fieldManager":"kubectl-set"}}
    command: 4
    at: 102058834us
    events: 20594
  - reach: 132061628us
    events: 28147
    digest: "b6b1bb556ebcc103"
