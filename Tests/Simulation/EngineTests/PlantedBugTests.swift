import Basics
import Engine
import KubeAPI
import TestSupport
import Testing
import WorldSupport

/// Each rule of the invariant monitor catches a matching planted bug within a few seeds. Without
/// the bug, the same runs pass.
@Suite(.enabled(if: PlantedBug.isCompiled))
struct PlantedBugTests {
  /// A bug, the scenario that triggers it, and the rule that it breaks.
  struct Case: Sendable, CustomTestStringConvertible {
    let rule: InvariantMonitor.Rule
    let bug: PlantedBug
    let provoke: @Sendable (inout World) throws -> Void
    var seeds: ClosedRange<UInt64> = 1...3

    var testDescription: String { "\(bug): \(rule.rawValue)" }
  }

  static let cases: [Case] = [
    Case(
      rule: .oneLeaderPerTerm, bug: .refusedVotesCount, provoke: contendForLeadership, seeds: 1...12
    ),
    Case(
      rule: .acknowledgedWritesSurvive, bug: .diskForgets(records: 60),
      provoke: powerCycleAllMasters),
    Case(rule: .logsMatch, bug: .diskForgets(records: 60), provoke: powerCycleAllMasters),
    Case(rule: .votesKept, bug: .etcd(.votesNotWritten), provoke: powerCycleAllMastersTwice),
    Case(rule: .volumesOnOneNode, bug: .volumesSeemShared, provoke: shareAClaim),
    Case(rule: .evictionsWithinBudget, bug: .budgetsOverlooked, provoke: evictEveryPod),
    Case(rule: .onePodPerOrdinal, bug: .controllerForcesDeletion, provoke: isolateAStatefulPod),
    Case(rule: .revisionsGrow, bug: .storeGoesBack(member: 1), provoke: runUntilViolation),
    Case(rule: .watchesComplete, bug: .watchEventDropped, provoke: scaleUpAndDown),
    Case(rule: .watchesComplete, bug: .watchEventRepeated, provoke: scaleUpAndDown),
    Case(rule: .podsBoundOnce, bug: .boundPodMoves(to: "worker-1"), provoke: scaleUpAndDown),
    Case(
      rule: .nodesNotOvercommitted, bug: .everyBindingTo("worker-2"), provoke: askForManyCores),
    Case(rule: .quotasKept, bug: .quotaNotCharged, provoke: scaleUnderAQuota),
    Case(rule: .timersBounded, bug: .timersArmedTwice, provoke: runUntilViolation),
    Case(rule: .statusesStored, bug: .finalPhaseLost, provoke: rejectARunningPod),
    Case(rule: .deletedPodsGo, bug: .kubeletKeepsPods, provoke: deleteAPod),
    Case(rule: .objectsWrittenByAPIServers, bug: .writePastAPIServer, provoke: goOn),
  ]

  @Test(.enabled(if: Repository.playsLongTests), arguments: cases)
  func isCaught(_ planted: Case) throws {
    var found: [InvariantMonitor.Violation] = []
    for seed in planted.seeds {
      var world = try Self.prepared(seed)
      world.plant(planted.bug)
      try? planted.provoke(&world)
      found = world.monitor.violations
      if found.contains(where: { $0.rule == planted.rule }) {
        print("planted \(planted.bug), seed \(seed): \(found.map(\.evidence))")
        return
      }
    }
    Issue.record("\(planted.bug) went unnoticed; found \(found.map(\.evidence))")
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: Repository.sweep(cases, takingEvery: 4))
  func nothingBreaksWithoutIt(_ planted: Case) throws {
    var world = try Self.prepared(planted.seeds.lowerBound)
    try? planted.provoke(&world)
    #expect(world.monitor.violations == [])
  }

  @Test func everyRuleHasACase() {
    for rule in InvariantMonitor.Rule.allCases {
      #expect(Self.cases.contains { $0.rule == rule }, "\(rule.rawValue)")
    }
  }

  private static func prepared(_ seed: UInt64) throws -> World {
    var world = try World.booted(seed: seed)
    try world.create(yaml: World.web(replicas: 3))
    world.converge(deadline: world.now + .minutes(3))
    return world
  }

  // MARK: What brings the bugs out

  private static let goOn: @Sendable (inout World) throws -> Void = { world in
    world.advance(to: world.now + .minutes(1))
  }

  private static let rejectARunningPod: @Sendable (inout World) throws -> Void = { world in
    try world.create(
      yaml: """
        apiVersion: v1
        kind: Pod
        metadata: {name: solo}
        spec: {nodeName: worker-1, containers: [{name: web, image: nginx}]}
        """)
    world.advance(to: world.now + .seconds(15))
    var request = APIRequest(.patch, .pod, namespace: "default", name: "solo")
    let labels = #"{"metadata": {"labels": {"kubernetes.io/os": "windows"}}}"#
    request.body = .patch(Patch(.strategicMerge, try JSONParser.parse(labels)))
    try world.apply(.request(request))
    world.advance(to: world.now + .seconds(1))
    try world.apply(.kill(host: "worker-1", process: "kubelet"))
    world.advance(to: world.now + .minutes(3))
  }

  private static let deleteAPod: @Sendable (inout World) throws -> Void = { world in
    try world.scale("web", to: 2)
    world.advance(to: world.now + .minutes(3))
  }

  private static let shareAClaim: @Sendable (inout World) throws -> Void = { world in
    try world.create(
      yaml: """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: data}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """)
    for node in ["worker-1", "worker-2"] {
      try world.create(
        yaml: """
          apiVersion: v1
          kind: Pod
          metadata: {name: on-\(node)}
          spec:
            nodeSelector: {kubernetes.io/hostname: \(node)}
            containers: [{name: web, image: nginx}]
            volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
          """)
    }
    try goOn(&world)
  }

  private static let isolateAStatefulPod: @Sendable (inout World) throws -> Void = { world in
    try world.create(
      yaml: """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db}
        spec:
          selector: {matchLabels: {app: db}}
          template:
            metadata: {labels: {app: db}}
            spec:
              nodeSelector: {kubernetes.io/hostname: worker-1}
              tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 0}]
              containers: [{name: db, image: nginx}]
        """)
    world.advance(to: world.now + .seconds(15))
    try world.apply(.fail(Fault(.host("worker-1"), .cut)))
    world.advance(to: world.now + .seconds(70))
  }

  private static let evictEveryPod: @Sendable (inout World) throws -> Void = { world in
    try world.create(
      yaml: """
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: web}
        spec: {maxUnavailable: 1, selector: {}}
        """)
    try goOn(&world)
    for pod in world.objects(.pod) where pod.key.namespace == "default" {
      var request = APIRequest(.create, .pod, namespace: "default", name: pod.key.name)
      request.subresource = .eviction
      try world.apply(.request(request))
    }
    try goOn(&world)
  }

  /// Forces repeated elections among members with slow links, so that vote requests cross in
  /// flight.
  private static let contendForLeadership: @Sendable (inout World) throws -> Void = { world in
    let masters = world.spec.masters.map(\.name)
    for (index, one) in masters.enumerated() {
      for other in masters[(index + 1)...] {
        try world.apply(
          .fail(
            Fault(.link(from: one, to: other, isOneWay: false), .delay(.milliseconds(350)))))
      }
    }
    for _ in 0..<10 {
      world.advance(to: world.now + .seconds(20))
      guard let leader = world.leaders(of: "etcd").first else { continue }
      let target = Fault.Target.process(host: leader, name: "etcd")
      try world.apply(.fail(Fault(target)))
      world.advance(to: world.now + .seconds(10))
      try world.apply(.heal(target))
      if !world.monitor.violations.isEmpty { return }
    }
  }

  /// Stops at the first violation, because a member whose store rolled back would crash on its next
  /// new watch.
  private static let runUntilViolation: @Sendable (inout World) throws -> Void = { world in
    for _ in 0..<600 where world.monitor.violations.isEmpty {
      world.advance(to: world.now + .milliseconds(100))
    }
  }

  private static let scaleUnderAQuota: @Sendable (inout World) throws -> Void = { world in
    try world.create(
      yaml: "apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: q}\nspec: {hard: {pods: 4}}")
    world.advance(to: world.now + .seconds(15))
    try scaleUpAndDown(&world)
  }

  private static let powerCycleAllMasters: @Sendable (inout World) throws -> Void = { world in
    for master in world.spec.masters { try world.apply(.fail(Fault(.host(master.name)))) }
    world.advance(to: world.now + .seconds(2))
    try world.apply(.healAll)
    world.advance(to: world.now + .minutes(2))
  }

  /// The first power cycle activates the bug in the members.
  private static let powerCycleAllMastersTwice: @Sendable (inout World) throws -> Void = { world in
    try powerCycleAllMasters(&world)
    try powerCycleAllMasters(&world)
  }

  private static let scaleUpAndDown: @Sendable (inout World) throws -> Void = { world in
    for replicas in [8, 2, 6] as [Int32] {
      try world.scale("web", to: replicas)
      world.advance(to: world.now + .seconds(40))
    }
    world.advance(to: world.now + .minutes(2))
  }

  private static let askForManyCores: @Sendable (inout World) throws -> Void = { world in
    try world.create(
      yaml: World.web(replicas: 20, cpu: "1500m")
        .replacing("metadata: {name: web}", with: "metadata: {name: heavy}")
        .replacing("app: web", with: "app: heavy"))
    world.advance(to: world.now + .minutes(1))
  }
}
