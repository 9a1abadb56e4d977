import Engine
import Scenarios
import Testing

/// Init containers that wait for a service, as the documentation's example does.
struct ServiceWaitTests {
  private func run(_ steps: String) throws {
    var runner = ScenarioRunner(
      sharingBoot: try ScenarioReader.read(
        bytes: Array((Self.head + steps).utf8), file: "inline.yaml"))
    try runner.run()
    for outcome in runner.failed {
      Issue.record("\(outcome.source): \(outcome.text): found \(outcome.found)")
    }
    let isFinished = runner.isFinished
    #expect(isFinished)
  }

  private static let head = """
    apiVersion: orrery/v1
    kind: Scenario
    metadata: {name: inline}
    cluster: {masters: 1, workers: 2, seed: 5}
    timeline:

    """

  /// A DNS lookup succeeds as soon as the service exists, but a connection needs a ready pod.
  @Test func aPodStaysInItsInitContainersUntilTheServicesAreThere() throws {
    try run(
      """
        - apply:
            apiVersion: v1
            kind: Pod
            metadata: {name: app}
            spec:
              initContainers:
              - {name: a, image: busybox, command: [sh, -c, until nslookup cache; do sleep 2; done]}
              - {name: b, image: busybox, command: [sh, -c, until nc -z db 80; do sleep 2; done]}
              containers: [{name: app, image: nginx}]
        - wait: 30s
        - kubectl: get pod app
          output: Init:0/2
        - apply: {apiVersion: v1, kind: Service, metadata: {name: cache}, spec: {ports: [{port: 80}]}}
        - wait: 10s
        - kubectl: get pod app
          output: Init:1/2
        - apply:
            apiVersion: v1
            kind: Service
            metadata: {name: db}
            spec: {ports: [{port: 80, targetPort: 5432}], selector: {app: db}}
        - wait: 10s
        - kubectl: get pod app
          output: Init:1/2
        - kubectl: run db --image=postgres --env=POSTGRES_PASSWORD=x --labels=app=db
        - wait: 20s
        - kubectl: get pod app
          output: 1/1
      """)
  }
}
