# Tries: The cloud controller manager connects the cluster to the cloud provider's API.
# Tries: It sets up load balancers and routes, and removes nodes whose instances are gone.
# Tries: The cloud provider supplies instances, routes and load balancers.
# Tries: The component that orders load balancers and routes from a cloud provider, and asks it about the nodes' machines.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: cloud}
cluster: {masters: 1, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - fail: process/master-1/cloud-controller-manager
  - kubectl: expose deployment web --name=front --type=LoadBalancer --port=80
  - fail: cloud/worker-2
  - addNode: worker
  - wait: 3m
  - expect: {field: {kind: service, name: front, path: status.loadBalancer.ingress, exists: false}}
  - expect: {object: {kind: node, name: worker-2}}
  - expect: {event: {reason: NodeReady, name: worker-3}}
  - kubectl: get node worker-3 -o 'jsonpath=routes [{.status.conditions[?(@.reason=="RouteCreated")].type}]'
    output: routes []
  - heal: process/master-1/cloud-controller-manager
  - expect: {within: 2m, field: {kind: service, name: front, path: status.loadBalancer.ingress, exists: true}}
  - expect: {within: 2m, object: {kind: node, name: worker-2, present: false}}
  - expect: {within: 2m, node: worker-3, condition: NetworkUnavailable, status: "False"}
  - {kubectl: describe node worker-3, output: RouteCreated}
