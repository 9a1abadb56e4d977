# cloud-provider's service controller, and the requests that come through its load balancer.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 2}
timeline:
  - kubectl: create deployment shop --image=nginx:1.27
  - kubectl: expose deployment shop --port=80 --type=LoadBalancer
  - wait: 20s
  - &served {ssh: workstation, run: curl -m 2 203.0.113.1, output: Welcome to nginx}
  - {ssh: workstation, run: "curl -m 2 203.0.113.1:81", exitCode: 28}
  - kubectl: patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'
  - wait: 3s
  - *served
  - kubectl: annotate service shop a=b
  - wait: 3s
  - kubectl: label service shop a=b
  - wait: 3s
  - kubectl: get events --field-selector reason=EnsuredLoadBalancer -o jsonpath=count={.items[0].count}
    output: count=3

  - kubectl: label node worker-1 worker-2 node.kubernetes.io/exclude-from-external-load-balancers=
  - wait: 3s
  - &unserved {ssh: workstation, run: curl -m 2 203.0.113.1, exitCode: 28}
  # kube-proxy's own rule takes a node's requests.
  - {ssh: worker-1, run: curl -m 2 203.0.113.1, output: Welcome to nginx}
  - kubectl: label nodes --all --overwrite node.kubernetes.io/exclude-from-external-load-balancers=false
  - wait: 3s
  - *served

  - kubectl: patch service shop -p '{"spec":{"loadBalancerSourceRanges":["172.16.0.0/12"]}}'
  - wait: 3s
  - *unserved
  - kubectl: patch service shop --type=merge -p '{"metadata":{"finalizers":null}}'
  - wait: 3s
  - {kubectl: "get service shop -o jsonpath=finalizers={.metadata.finalizers}.", output: finalizers=.}
  - kubectl: delete service shop
  - kubectl: expose deployment shop --port=80 --type=LoadBalancer
  - wait: 5s
  - *unserved
  - {ssh: workstation, run: curl -m 2 203.0.113.2, output: Welcome to nginx}
