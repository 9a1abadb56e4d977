# A worker loses power. Its Ready turns Unknown 40 to 55 s later and its endpoints go with it; its
# pods get their deletion 300 s after the taint and are replaced at once; they stay Terminating
# until it returns, and nothing moves back.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: lose-a-worker, title: A worker loses power}
cluster: {masters: 3, workers: 3, etcd: stacked, seed: 42}
timeline:
  - apply: k8s/shop.yaml
  - until: converged
  - expect: {pods: {selector: app=shop, ready: 6}}
  - expect: {endpoints: shop, ready: 6}
  - expect: {pods: {selector: app=shop, node: worker-2, ready: 2}}
  - fail: node/worker-2
  - wait: 39s
  - expect: {node: worker-2, condition: Ready, status: "True"}
  - expect: {endpoints: shop, ready: 6}
  - until: {node: worker-2, condition: Ready, status: Unknown}
    timeout: 16s
  - expect: {node: worker-2, taint: node.kubernetes.io/unreachable, effect: NoSchedule}
    within: 100ms
  - expect: {endpoints: shop, ready: 4}
    within: 2s
  - expect: {node: worker-2, taint: node.kubernetes.io/unreachable, effect: NoExecute}
    within: 200ms
  - wait: 298s
  - expect: {pods: {selector: app=shop, node: worker-2, count: 2, terminating: 0}}
  - until: {pods: {selector: app=shop, node: worker-2, terminating: 2}}
    timeout: 4s
  - expect: {pods: {selector: app=shop, notOnNode: worker-2, ready: 6}}
    within: 20s
  - expect: {endpoints: shop, ready: 6}
    within: 5s
  - wait: 10m
  - expect: {pods: {selector: app=shop, node: worker-2, terminating: 2, count: 0}}
  - heal: node/worker-2
  - until: {node: worker-2, condition: Ready, status: "True"}
    timeout: 60s
  - expect: {pods: {selector: app=shop, node: worker-2, terminating: 0, count: 0}}
    within: 30s
  - until: converged
  - expect: {pods: {selector: app=shop, node: worker-2, count: 0}}
  - expect: {pods: {selector: app=shop, ready: 6}}
