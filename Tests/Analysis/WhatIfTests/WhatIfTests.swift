import Basics
import Engine
import Manifests
import Platform
import Scenarios
import TestSupport
import Testing
import WhatIf

struct WhatIfTests {
  static func deployment(_ name: String, replicas: Int, _ spec: String = "") -> String {
    """
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: \(name)}
    spec:
      replicas: \(replicas)
      selector: {matchLabels: {app: \(name)}}
      template:
        metadata: {labels: {app: \(name)}}
        spec: {containers: [{name: app, image: "nginx:1.27"}], \(spec)}

    """
  }

  /// Each workload has one weakness, and all of them show on worker-1.
  static let manifests: String =
    deployment("pinned", replicas: 1, "nodeSelector: {kubernetes.io/hostname: worker-1}")
    + deployment("single", replicas: 1, prefersFirstWorker)
    + deployment("guarded", replicas: 1, prefersFirstWorker)
    + deployment(
      "apart", replicas: 2,
      "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: "
        + "[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: apart}}}]}}")
    + deployment("web", replicas: 4) + """
      ---
      {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: guarded}
      spec: {minAvailable: 1, selector: {matchLabels: {app: guarded}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: bare}
      spec: {nodeName: worker-1, containers: [{name: app, image: "nginx:1.27"}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: db-1, annotations: {orrery/unknown-controller: Cluster/db}}
      spec: {nodeName: worker-1, containers: [{name: app, image: "nginx:1.27"}]}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      spec:
        selector: {matchLabels: {app: agent}}
        template:
          metadata: {labels: {app: agent}}
          spec: {containers: [{name: app, image: "nginx:1.27"}]}
      """

  static let prefersFirstWorker: String =
    "affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, "
    + "preference: {matchFields: [{key: metadata.name, operator: In, values: [worker-1]}]}}]}}"

  static let baseline: Baseline = baseline(manifests)

  static func baseline(_ text: String, masters: Int = 1, workers: Int = 2) -> Baseline {
    let documents =
      (try? ManifestReader.read(bytes: Array(text.utf8), file: "test", keepsUnknown: true)) ?? []
    let scenario = Scenario(
      name: "test", cluster: ClusterSpec(masters: masters, workers: workers),
      steps: [ScenarioStep(.apply(documents, exitCode: 0))])
    let standIns = StandIns(scenario, manifestSteps: 1)
    var runner = ScenarioRunner(standIns.scenario)
    try? runner.run()
    runner.comeToRest()
    return Baseline(runner.world, standIns: standIns)
  }

  static let report: Report = Analysis().run(baseline, threads: 3, triesRemedies: false)

  private func findings(_ failure: SingleFailure) throws -> [String: Impact] {
    let outcome = try #require(Self.report.outcomes.first { $0.failure == failure })
    return Dictionary(uniqueKeysWithValues: outcome.findings.map { ($0.workload.name, $0) })
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theLossOfANodeIsJudgedForEachWorkload() throws
  {
    let found = try findings(.node("worker-1"))
    #expect(
      found.mapValues(\.severity) == [
        "pinned": .staysDown, "bare": .staysDown, "db": .unknown, "single": .down,
        "guarded": .down, "apart": .staysShort, "web": .losesRequests,
      ])
    #expect(Set(found.filter(\.value.recovers).keys) == ["single", "guarded", "web"])
    #expect(found["pinned"]?.downSeconds == 1800)
    #expect((335...365).contains(try #require(found["single"]).downSeconds))
    // Half of ten requests a second, until the node is marked NotReady.
    #expect((190...290).contains(try #require(found["web"]).lostRequests))
    #expect(found["db"]?.workload.kind == "Cluster")
    #expect(found["bare"]?.cause.first?.contains("not replaceable") == true)
    #expect(found["apart"]?.cause.first?.contains("anti-affinity") == true)
    #expect(found["pinned"]?.cause.first == "Its nodeSelector lets it run only on worker-1.")
    #expect(found["single"]?.cause.last?.contains("tolerationSeconds 300") == true)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aDrainIsShortButABudgetBlocksIt() throws {
    let found = try findings(.drain("worker-1"))
    #expect(found["guarded"]?.severity == .blocksDrain)
    #expect(found["guarded"]?.cause.first?.contains("budget guarded") == true)
    #expect(found["pinned"]?.severity == .staysDown)
    #expect(try #require(found["single"]).downSeconds < 15)
    #expect(found["agent"] == nil)
  }

  @Test func theWorstComesFirstAndTheOnlyMasterMatters() {
    #expect(Self.report.outcomes.first?.failure == .node("worker-1"))
    #expect(Self.report.total == 7)
    #expect(Self.report.criticalMachines == ["worker-1", "master-1"])
    var report = Self.report
    report.check = Check(limit: .hours(24))
    #expect(report.breach?.hasPrefix("exceeded by 3 of 7 failures") == true)
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aStatefulSetAndAnAttachedVolumeWaitForTheirNode() throws {
    let text =
      Self.deployment(
        "disk", replicas: 1,
        Self.prefersFirstWorker
          + ", volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]"
      ).replacing("name: app,", with: "name: app, volumeMounts: [{name: data, mountPath: /data}],")
      + Self.deployment("set", replicas: 1, Self.prefersFirstWorker).replacing(
        "Deployment", with: "StatefulSet") + """
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: data}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """
    let report = Analysis().run(Self.baseline(text), threads: 1)
    let found = try #require(report.outcomes.first).findings
    #expect(found.map(\.workload.name) == ["disk", "set"])
    #expect(found.map(\.severity) == [.staysDown, .staysDown])
    #expect(found.first?.remedy?.commands.first?.contains("out-of-service") == true)
    #expect(found.last?.remedy?.commands.first?.contains(#""replicas":2"#) == true)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func oneThreadGivesTheSameReport() {
    #expect(Analysis().run(Self.baseline, threads: 1, triesRemedies: false) == Self.report)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func cancellingKeepsWhatWasFound() {
    let analysis = Analysis()
    let report = analysis.run(Self.baseline, threads: 1) { if $0.done == 1 { analysis.cancel() } }
    #expect(report.outcomes.map(\.failure) == [.upgrade])
    #expect(report.text { $0.target }.hasPrefix("Interrupted: 1 of 7 single failures"))
  }

  @Test(arguments: [1, 2, 7]) func theParallelMapKeepsTheOrderAndStopsAtAnError(threads: Int) {
    struct Enough: Error {}
    var seen: [Int] = []
    #expect(throws: Enough.self) {
      try Parallel.map(count: .max, threads: threads) {
        $0 * 2
      } deliver: {
        seen.append($0)
        if seen.count == 1000 { throw Enough() }
      }
    }
    #expect(seen == (0..<1000).map { $0 * 2 })
  }
}
