apiVersion: orrery/v1
kind: Scenario
metadata: {name: virtual-resources}
cluster: {masters: 1, workers: 1, seed: 3}
timeline:
  - until: converged
  - apply:
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        maxReplicas: 3
        targetCPUUtilizationPercentage: 30
  - expect: {field: {kind: hpa, name: web, path: "spec.metrics[0].resource.target.averageUtilization", equals: 30}}
  # A v1 write keeps what only v2 can say.
  - kubectl: patch hpa web -p '{"spec":{"behavior":{"scaleDown":{"selectPolicy":"Min"}}}}'
  - kubectl: patch hpa.v1.autoscaling web -p '{"spec":{"targetCPUUtilizationPercentage":40}}'
  - {kubectl: "get hpa web -o jsonpath='{..averageUtilization} {..scaleDown.selectPolicy}'", output: 40 Min}
  - {kubectl: get hpa.v1.autoscaling web -o yaml, output: "targetCPUUtilizationPercentage: 40"}
  - {kubectl: get hpa.v1.autoscaling, output: "cpu: <unknown>/40%"}

  - apply: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {schedulerName: mine, containers: [{name: c, image: nginx}]}}
  - kubectl: create -f binding.json
  - until: {field: {kind: pod, name: a, path: status.phase, equals: Running}}
  - {kubectl: create -f binding.json, exitCode: 1, output: already assigned}
  - {kubectl: get bindings, exitCode: 1, output: MethodNotAllowed}
  - kubectl: get events.events.k8s.io --field-selector regarding.name=a,reason=Pulling -o jsonpath={..note}
    output: Pulling image "nginx"

  - {kubectl: get servicecidr kubernetes, output: 10.96.0.0/}
  - {kubectl: get cs scheduler, output: "scheduler   Healthy   ok"}
  - fail: process/master-1/kube-scheduler
  - {kubectl: get cs, output: "127.0.0.1:10259: connect: connection refused"}
