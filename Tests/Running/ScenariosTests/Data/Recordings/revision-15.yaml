apiVersion: orrery/v1
kind: Scenario
metadata: {name: "recording"}
cluster: {"etcd":"stacked","seed":1,"masters":3,"workers":2,"zones":1}
engineRevision: 15
start: power-on
timeline:
  - request: {"verb":"create","kind":"deployments","group":"apps","version":"v1","dialsAnew":true,"namespace":"default","name":"web","object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"labels":{"app":"web"},"name":"web","namespace":"default"},"spec":{"replicas":3,"selector":{"matchLabels":{"app":"web"}},"strategy":{},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"nginx","name":"nginx","resources":{}}]}}},"status":{}},"options":{"command":32042704,"fieldManager":"kubectl-create"}}
    command: {"id":1,"line":"kubectl create deployment web --image=nginx --replicas=3"}
    at: 32042704us
    events: 10667
  - request: {"verb":"get","kind":"deployments","group":"apps","version":"v1","dialsAnew":true,"namespace":"default","name":"web","options":{"command":32048142}}
    command: {"id":2,"line":"kubectl expose deployment web --port=80 --type=LoadBalancer"}
    at: 32048142us
    events: 10687
  - request: {"verb":"create","kind":"services","version":"v1","namespace":"default","name":"web","object":{"apiVersion":"v1","kind":"Service","metadata":{"labels":{"app":"web"},"name":"web","namespace":"default"},"spec":{"ports":[{"port":80,"protocol":"TCP","targetPort":80}],"selector":{"app":"web"},"type":"LoadBalancer"},"status":{"loadBalancer":{}}},"options":{"command":32048142,"fieldManager":"kubectl-expose"}}
    command: 2
    at: 32051187us
    events: 10701
  - client: ["open","master-1"]
    command: {"id":3,"line":"etcdctl put /sample yes"}
    at: 42053358us
    events: 13491
  - client: ["request",1,["put",["L3NhbXBsZQ==","eWVz",0,false,false,false]]]
    command: 3
    at: 42053358us
    events: 13491
  - client: ["close",1]
    command: 3
    at: 42055830us
    events: 13504
  - fault: "node/worker-2 power"
    at: 42055830us
    events: 13504
  - kill: "process/master-1/etcd"
    at: 42055830us
    events: 13504
  - heal: all
    at: 102055830us
    events: 23903
  - request: {"verb":"get","kind":"deployments","group":"apps","version":"v1","dialsAnew":true,"namespace":"default","name":"web","options":{"command":102055830}}
    command: {"id":4,"line":"kubectl set image deployment/web nginx=nginx:1.28"}
    at: 102055830us
    events: 23903
  - request: {"verb":"patch","kind":"deployments","group":"apps","version":"v1","namespace":"default","name":"web","patch":{"format":"strategic","document":{"spec":{"template":{"spec":{"$setElementOrder/containers":[{"name":"nginx"}],"containers":[{"image":"nginx:1.28","name":"nginx"}]}}}}},"options":{"command":102055830,"fieldManager":"kubectl-set"}}
    command: 4
    at: 102060388us
    events: 23914
  - reach: 132063075us
    events: 31768
    failed: []
    digest: "56ae9e51bef695ef"
