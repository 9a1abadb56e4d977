import Testing

/// Mistakes whose symptoms should look as they do in a real cluster.
struct SymptomTests {
  @Test func aScheduleThatNeverComesIsReported() throws {
    try expectPasses(
      """
      - until: converged
      - kubectl: create cronjob never --image=busybox --schedule='0 0 31 2 *'
      - expect: {event: {reason: InvalidSchedule}, within: 30s}
      """)
  }

  @Test func overlappingBudgetsAndAutoscalersAreReported() throws {
    try expectPasses(
      """
      - until: converged
      - kubectl: create pdb one --selector=app=web --min-available=1
      - kubectl: create pdb two --selector=app=web --min-available=1
      - kubectl: create deploy web --image=nginx
      - expect: {event: {reason: MultiplePodDisruptionBudgets}, within: 30s}
      - kubectl: autoscale deploy web --name=one --max=3
      - kubectl: autoscale deploy web --name=two --max=3
      - expect: {event: {reason: AmbiguousSelector}, within: 1m}
      """)
  }

  @Test func jobsAreSelectedBySuccesses() throws {
    try expectPasses(
      """
      - until: converged
      - kubectl: create job once --image=busybox -- sleep 5
      - kubectl: get jobs --field-selector status.successful=0
        output: once
      - kubectl: wait job once --for=condition=Complete --timeout=1m
      - kubectl: get jobs --field-selector status.successful=1
        output: once
      """)
  }

  @Test func aStatefulSetRestoresItsPodsLabel() throws {
    try expectPasses(
      """
      - until: converged
      - apply:
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: db}
          spec:
            selector: {matchLabels: {app: db}}
            template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: redis}]}}
      - until: {pods: {selector: app=db, ready: 1}}
      - kubectl: label pod db-0 statefulset.kubernetes.io/pod-name-
      - wait: 10s
      - kubectl: get pod db-0 --show-labels
        output: pod-name=db-0
      """)
  }

  @Test func aWebhookWithoutABackendRefusesWhatItMatches() throws {
    try expectPasses(
      """
      - until: converged
      - kubectl: create deploy warden --image=nginx
      - kubectl: expose deploy warden --port=443
      - until: converged
      - apply:
          apiVersion: admissionregistration.k8s.io/v1
          kind: ValidatingWebhookConfiguration
          metadata: {name: warden}
          webhooks:
            - name: pods.warden.example.com
              admissionReviewVersions: [v1]
              sideEffects: None
              objectSelector: {matchExpressions: [{key: exempt, operator: DoesNotExist}]}
              clientConfig: {service: {namespace: default, name: warden, path: /check}}
              rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
      - wait: 5s
      - kubectl: run admitted --image=nginx
      - kubectl: scale deploy warden --replicas=0
      - wait: 1m
      - kubectl: run exempt --image=nginx --labels=exempt=yes
      - kubectl: scale deploy warden --replicas=1
      - wait: 10s
      - expect: {pods: {selector: app=warden, count: 0}}
      - expect:
          event:
            reason: FailedCreate
            message: 'no endpoints available for service "warden"'
      - kubectl: delete validatingwebhookconfiguration warden
      - expect: {deployment: warden, available: 1, within: 2m}
      """)
  }

  @Test func anUnavailableAPIKeepsNamespacesTerminating() throws {
    try expectPasses(
      """
      - until: converged
      - apply:
          apiVersion: apiregistration.k8s.io/v1
          kind: APIService
          metadata: {name: v1.gauges.example.com}
          spec:
            group: gauges.example.com
            version: v1
            groupPriorityMinimum: 100
            versionPriority: 100
            service: {namespace: default, name: gauges}
      - wait: 10s
      - kubectl: get apiservices
        output: False (ServiceNotFound)
      - kubectl: create ns trial
      - kubectl: delete ns trial --wait=false
      - wait: 1m
      - kubectl: get ns trial -o yaml
        output: DiscoveryFailed
      - kubectl: create deploy gauges --image=nginx
      - kubectl: expose deploy gauges --port=443
      - expect: {object: {kind: namespace, name: trial, present: false}, within: 3m}
      """)
  }
}
