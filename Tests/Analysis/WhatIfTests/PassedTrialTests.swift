import Basics
import Engine
import KubeAPI
import Kubectl
import Manifests
import Scenarios
import TestSupport
import Testing

@testable import WhatIf

/// Plays each failure that what-if has passed, and asks with curl from a pod on a master.
struct PassedTrialTests {
  private struct Application {
    var text: String = ""
    /// What curl calls, unless the workload behind it has accepted its findings.
    var targets: [String] = []
    /// Each Service, and whether its workload has accepted its findings.
    var services: [(name: String, isAccepted: Bool)] = []
    var isAutoscaled = false
    private var extras: PRNG
    private let hasExtras: Bool

    /// - Parameter hasExtras: whether to add autoscalers, members' Services, routes and annotations.
    init(seed: UInt64, hasExtras: Bool = true) {
      self.hasExtras = hasExtras
      var random = PRNG(seed: seed, stream: 136)
      extras = PRNG(seed: seed, stream: 145)
      for index in 0..<2 { addWorkload("app\(index)", &random) }
      targets = services.filter { !$0.isAccepted }.map(\.name)
      if drawsExtra(oneIn: 2) { addRoute() }
      if random.index(below: 2) == 0 { addProxy(to: services[0].name) }
    }

    private mutating func drawsExtra(oneIn count: Int) -> Bool {
      hasExtras && extras.index(below: count) == 0
    }

    private mutating func addRoute() {
      let paths = services.map {
        "{path: /\($0.name), pathType: Prefix, backend: {service: {name: \($0.name), port: {number: 80}}}}"
      }
      text += AssumptionTests.ingress(paths)
      targets += services.filter { !$0.isAccepted }.map { "\(Ingress.proxyAddress)/\($0.name)" }
    }

    private mutating func addWorkload(_ name: String, _ random: inout PRNG) {
      func sometimes(_ text: String) -> String { random.index(below: 3) == 0 ? text : "" }
      let isStateful = random.index(below: 3) == 0
      let replicas = 1 + random.index(below: 3)
      let startup = sometimes("annotations: {orrery/behavior: '{startup: 5m}'}")
      let probe = sometimes("readinessProbe: {httpGet: {port: 80}, periodSeconds: 5}")
      let target = random.index(below: 2) == 0 ? "http" : "80"
      let unready = random.index(below: 6) == 0 ? "publishNotReadyAddresses: true" : ""
      let isAccepted = drawsExtra(oneIn: 3)
      text += """
        ---
        apiVersion: apps/v1
        kind: \(isStateful ? "StatefulSet" : "Deployment")
        metadata: {name: \(name), annotations: {\(isAccepted ? "orrery/accept: known" : "")}}
        spec:
          replicas: \(replicas)
          selector: {matchLabels: {app: \(name)}}
          template:
            metadata: {labels: {app: \(name)}, \(startup)}
            spec:
              containers:
              - {name: a, image: "example.com/app:1", resources: {requests: {cpu: 100m}},
                 ports: [{name: http, containerPort: 80}], \(probe)}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: \(name)}
        spec: {selector: {app: \(name)}, ports: [{port: 80, targetPort: \(target)}], \(unready)}

        """
      text += sometimes(
        """
        ---
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: \(name)}
        spec: {maxUnavailable: 1, selector: {matchLabels: {app: \(name)}}}

        """)
      services.append((name, isAccepted))
      if isStateful, drawsExtra(oneIn: 2) {
        for member in (0..<replicas).map({ "\(name)-\($0)" }) {
          text += AssumptionTests.service(member, ofMember: member)
          services.append((member, isAccepted))
        }
      } else if drawsExtra(oneIn: 2) {
        text += AssumptionTests.autoscaler(
          name, kind: isStateful ? "StatefulSet" : "Deployment", minimum: 1 + extras.index(below: 2)
        )
        isAutoscaled = true
      }
    }

    private mutating func addProxy(to upstream: String) {
      text += """
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: front}
        data: {default.conf: "server { listen 80; location / { proxy_pass http://\(upstream); } }"}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: front}, spec: {selector: {app: front}, ports: [{port: 80}]}}

        """
      text += WhatIfTests.deployment(
        "front", replicas: 3, "volumes: [{name: c, configMap: {name: front}}]"
      )
      .replacing(
        "name: app,", with: "name: app, volumeMounts: [{name: c, mountPath: /etc/nginx/conf.d}],")
      targets.append("front")
    }
  }

  private static let client = """
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: client, annotations: {orrery/accept: "the test's own"}}
    spec: {nodeName: master-3, containers: [{name: a, image: "nginx:1.27"}]}

    """

  /// The targets at which eight requests each met a failure, at three moments that span over two
  /// minutes. The check would allow neither a total nor a partial outage that long.
  private func outages(after failure: SingleFailure, in start: World, _ services: [String]) throws
    -> [String]
  {
    var world = start
    switch try #require(failure.action) {
    case .fail(let fault): try world.apply(.fail(fault))
    case .kubectl(let words, _):
      var drain = KubectlInvocation(words + ["--timeout=10s"], context: KubectlContext())
      world.run(&drain, for: .seconds(15))
    default: Issue.record("no step for \(failure.target)")
    }
    var failedInARow: [String: Int] = [:]
    var found: Set<String> = []
    for _ in 0..<7 {
      world.advance(to: world.now + .seconds(65))
      for service in services {
        failedInARow[service] =
          answers(service, in: world) ? 0 : failedInARow[service, default: 0] + 1
        if failedInARow[service] == 3 { found.insert(service) }
      }
    }
    return found.sorted()
  }

  private func answers(_ service: String, in world: World) -> Bool {
    var copy = world
    return (0..<8).allSatisfy { _ in
      var curl = KubectlInvocation(line: "exec client -- curl -fsS -m 1 \(service)")
      copy.run(&curl, for: .seconds(5))
      return curl.exitCode == 0
    }
  }

  /// What was passed although curl shows an outage, and how many trials were played.
  private func disagreements(seed: UInt64, planting bug: PlantedBug? = nil) throws
    -> (wrong: [String], played: Int)
  {
    let application = Application(seed: seed, hasExtras: bug == nil)
    var world = WhatIfTests.baseline(application.text + Self.client, masters: 3, workers: 3).world
    if let bug { world.plant(bug) }
    let baseline = Baseline(world)
    // What-if passes nothing then, as for a StatefulSet whose slow pods are still starting.
    let minimum = baseline.atMinimum { false }
    guard baseline.unjudged.isEmpty, minimum?.unjudged.isEmpty != false else { return ([], 0) }
    var starts = [baseline.world]
    if application.isAutoscaled {
      // The autoscalers themselves remove the idle pods.
      starts.append(baseline.world)
      starts[1].advance(to: baseline.world.now + .minutes(15))
    }
    let check = Check(limit: .seconds(60))
    let outcomes = world.singleFailures.filter { $0.name.hasPrefix("worker") }.compactMap {
      baseline.outcome(of: $0, lasting: .minutes(10), minimum: minimum) { false }
    }
    let failed = outcomes.filter { outcome in
      outcome.findings.contains { check.fails($0, in: outcome.failure) }
    }.map(\.failure)
    var wrong: [String] = []
    var played = 0
    for failure in outcomes.map(\.failure) where !failed.contains(failure) {
      played += 1
      // An autoscaler may leave its pods on other nodes than what-if does.
      let isKindPassed = !failed.contains { $0.kind == failure.kind }
      for start in isKindPassed ? starts : [baseline.world] {
        wrong += try outages(after: failure, in: start, application.targets).map {
          "seed \(seed), \(failure.target): \($0)"
        }
      }
    }
    return (wrong, played)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func whatPassesHasNoOutage() throws {
    let seeds: [UInt64] = Array(Repository.sweep(1...24, cutTo: 5))
    let results = try seeds.map { try disagreements(seed: $0) }
    #expect(results.flatMap(\.wrong) == [])
    #expect(results.reduce(0) { $0 + $1.played } >= results.count)
  }

  /// In these seeds, a proxy calls a workload that has accepted its findings and loses some pods.
  @Test(.enabled(if: Repository.playsLongTests), arguments: [9, 11] as [UInt64])
  func aPartialOutageIsSeenThroughAProxy(seed: UInt64) throws {
    #expect(try disagreements(seed: seed).wrong == [])
  }

  @Test func theSeedsCoverEachFeature() {
    let texts = (UInt64(1)...24).map { Application(seed: $0).text }
    for feature in ["HorizontalPodAutoscaler", "pod-name", "Ingress", "orrery/accept"] {
      #expect(texts.count { $0.contains(feature) } >= 3, "\(feature)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func trustingReadinessIsCaught() throws {
    #expect(
      try (UInt64(1)...24).contains {
        try !disagreements(seed: $0, planting: .whatIfTrustsReadiness).wrong.isEmpty
      })
  }
}
