# Tries: the cloud's controllers act only when nodes, load balancers or disks change
apiVersion: orrery/v1
kind: Scenario
metadata: {name: cloud}
cluster: {masters: 1, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - fail: process/master-1/cloud-controller-manager
  - wait: 6m
  - expect: {traffic: web, atLeast: 100}
  - expect: {event: {reason: NodeNotReady, present: false}}
  - kubectl: scale deployment web --replicas=4
  - expect: {within: 1m, pods: {selector: app=web, ready: 4}}
  - kubectl: expose deployment web --name=front --type=LoadBalancer --port=80
  - apply: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: db}, spec: {containers: [{name: c, image: "nginx:1.27"}], volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}
  - wait: 1m
  - expect: {field: {kind: service, name: front, path: status.loadBalancer.ingress, exists: false}}
  - expect: {pods: {name: db, ready: 0}}
  - heal: all
  - expect: {within: 2m, pods: {name: db, ready: 1}}
