# Up to "behavior", the sizes, events and their times are those of kube-controller-manager 1.34
# with a mock metrics API that shared 350m among the pods, plus 1m each.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: autoscaling}
cluster: {masters: 1, workers: 1, seed: 3}
timeline:
  - until: converged
  - kubectl: create deployment web --image nginx
  - kubectl: set resources deployment web --requests cpu=100m
  - kubectl: expose deployment web --port 80
  - kubectl: create deployment bare --image nginx
  - until: converged
  - kubectl: autoscale deployment bare --max 3
  - apply:
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: {name: old}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: nope}, maxReplicas: 3}
  - wait: 20s
  - expect: {event: {reason: FailedGetResourceMetric, name: bare, message: missing request for cpu in container nginx}}
  - expect: {event: {reason: FailedComputeMetricsReplicas, name: bare, message: invalid metrics (1 invalid out of 1)}}
  - expect: {event: {reason: FailedGetScale, name: old, message: deployments.apps "nope" not found}}

  - kubectl: autoscale deployment web --cpu 50% --max 10
  - {load: web, rate: 352}
  - wait: 14s
  - {kubectl: get hpa web, output: "cpu: <unknown>/50%   1         10        0"}
  - wait: 2s
  - {kubectl: get hpa web, output: "cpu: 352%/50%   1         10        1"}
  - expect: {event: {reason: SuccessfulRescale, message: "New size: 4; reason: cpu resource utilization (percentage of request) above target"}}
  - expect: {event: {reason: SuccessfulRescale, message: "New size: 8; reason: "}, within: 15s}
  - wait: 1m
  - {kubectl: describe hpa web, output: 44% (44m) / 50%}
  - {load: web, rate: 0}
  - wait: 4m40s
  - {kubectl: describe hpa web, output: "AbleToScale     True    ScaleDownStabilized"}
  - expect: {deployment: web, available: 8}
  - expect: {event: {reason: SuccessfulRescale, message: "New size: 1; reason: All metrics below target"}, within: 30s}

  # behavior: one more pod a minute, and down at once.
  - kubectl: patch hpa web -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":0},"scaleUp":{"policies":[{"type":"Pods","value":1,"periodSeconds":60}]}}}}'
  - {load: deployment/web, rate: 800}
  - wait: 70s
  - expect: {field: {kind: deployment, name: web, path: spec.replicas, equals: 2}}
  - expect: {field: {kind: deployment, name: web, path: spec.replicas, equals: 3}, within: 20s}
  - {load: deployment/web, rate: 0}
  - expect: {field: {kind: deployment, name: web, path: spec.replicas, equals: 1}, within: 31s}

  - kubectl: patch hpa web -p '{"spec":{"minReplicas":2}}'
  - expect: {event: {message: "New size: 2; reason: Current number of replicas below Spec.MinReplicas"}, within: 16s}
  - kubectl: autoscale deployment web --name rival --max 5
  - expect: {event: {reason: AmbiguousSelector, name: rival}, within: 16s}
