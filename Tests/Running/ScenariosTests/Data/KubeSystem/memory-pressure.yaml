apiVersion: orrery/v1
kind: Scenario
metadata: {name: memory-pressure}
cluster: {masters: 1, workers: 1}
timeline:
  # 17Gi on a node of 16Gi. The largest pod is within its request, and the next has a priority.
  - apply:
      - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 100}
      - apiVersion: v1
        kind: Pod
        metadata: {name: honest, annotations: {orrery/behavior: "{memory: 8Gi}"}}
        spec: {containers: [{name: main, image: app, resources: {requests: {memory: 8Gi}}}]}
      - apiVersion: v1
        kind: Pod
        metadata: {name: important, annotations: {orrery/behavior: "{memory: 5Gi}"}}
        spec: {priorityClassName: high, containers: [{name: main, image: app}]}
      - apiVersion: v1
        kind: Pod
        metadata: {name: small, annotations: {orrery/behavior: "{memory: 1Gi}"}}
        spec: {containers: [{name: main, image: app}]}
      - apiVersion: v1
        kind: Pod
        metadata: {name: greedy, annotations: {orrery/behavior: "{memory: 3Gi}"}}
        spec: {containers: [{name: main, image: app}]}
      - apiVersion: v1
        kind: Pod
        metadata: {name: writer, annotations: {orrery/behavior: "{disk: 2Gi}"}}
        spec: {containers: [{name: main, image: app, resources: {limits: {ephemeral-storage: 1Gi}}}]}
  - {until: {node: worker-1, condition: MemoryPressure, status: "True"}, within: 1m}
  - wait: 25s
  - expect: {pods: {ready: 3}}
  - expect: {field: {kind: pod, name: greedy, path: status.reason, equals: Evicted}}
  - {kubectl: get pod greedy -o yaml, output: TerminationByKubelet}
  - expect: {event: {name: writer, message: exceeds the total limit of containers 1Gi}}
