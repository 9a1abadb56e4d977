# Tries: A master (control plane node) runs the components that manage the cluster.
# Tries: Like every node, it also runs a container runtime, a kubelet and kube-proxy.
# Tries: A worker node runs the pods of your applications.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: master}
cluster: {masters: 1, workers: 2, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - expect: {pods: {selector: app=web, node: master-1, count: 0}}
  - expect: {pods: {namespace: kube-system, selector: tier=control-plane, notOnNode: master-1, count: 0}}
  - expect: {proxy: master-1, service: web, endpoints: 2, within: 5s}
  - {ssh: master-1, run: systemctl is-active containerd kubelet}
  - {ssh: master-1, run: crictl ps, output: kube-proxy}
  - fail: node/master-1
  - wait: 2m
  - expect: {traffic: web, atLeast: 100}
  - expect: {leader: kube-scheduler, exists: false}
  - {kubectl: get nodes, exitCode: 1}
