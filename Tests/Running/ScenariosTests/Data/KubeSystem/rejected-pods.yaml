apiVersion: orrery/v1
kind: Scenario
metadata: {name: rejected-pods}
cluster: {masters: 1, workers: 2}
timeline:
  - kubectl: label node worker-1 rack=north
  - kubectl: create deployment web --image=nginx:1.27
  - kubectl: >-
      patch deployment web -p '{"spec":{"template":{"spec":{"nodeSelector":{"rack":"north"}}}}}'
  - kubectl: rollout status deployment web
  - kubectl: label node worker-2 rack=north
  - kubectl: label node worker-1 rack-
  - wait: 5s
  - {ssh: worker-1, run: systemctl restart kubelet}
  - expect: {within: 1m, pods: {selector: app=web, node: worker-2, ready: 1}}
  - kubectl: get pods --field-selector status.phase=Failed
    output: NodeAffinity
  - kubectl: delete pods --field-selector status.phase=Failed
  # A lower limit rejects the younger pod.
  - kubectl: scale deployment web --replicas=2
  - until: {pods: {selector: app=web, node: worker-2, ready: 2}}
  - ssh: worker-2
    run: "echo maxPods: 1 >> /var/lib/kubelet/config.yaml; systemctl restart kubelet"
  - wait: 20s
  - kubectl: get pods --field-selector status.phase=Failed
    output: OutOfpods
  - kubectl: delete pods --field-selector status.phase=Failed
