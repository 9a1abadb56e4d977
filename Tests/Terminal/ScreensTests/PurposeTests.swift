import Basics
import Engine
import Foundation
import Lessons
import Scenarios
import TestSupport
import Testing
import WorldSupport

@testable import Screens

/// The details of a component, and its term in the glossary, say how Kubernetes is built. Each such
/// sentence has a scenario that tries to disprove it, or else a rule about who may call whom.
struct PurposeTests {
  private static let folder = Repository.path("Tests/Terminal/ScreensTests/Data/Purposes")
  private static let files = ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? [])
    .filter { $0.hasSuffix(".yaml") }.sorted()

  private struct CallRule {
    let sentences: [String]
    let callee: ProcessRole
    let admits: @Sendable (_ caller: Engine.Process, _ callee: Engine.Process, World) -> Bool
  }

  private static let callRules = [
    CallRule(
      sentences: [
        "It is the only component that talks to etcd.", "Only the API server talks to it.",
      ],
      callee: .etcd
    ) { caller, _, _ in [.apiServer, .etcd].contains(caller.role) },
    CallRule(
      sentences: ["Only the leading cloud controller manager calls its API."], callee: .cloud
    ) { caller, _, world in caller.role == .cloudControllerManager && world.believesToLead(caller)
    },
    CallRule(
      sentences: ["The kubelet controls it through the Container Runtime Interface (CRI)."],
      callee: .containerRuntime
    ) { caller, callee, _ in caller.role == .kubelet && caller.host == callee.host },
  ]

  /// This is about Orrery, and not about Kubernetes.
  private static let hints = [
    "After a write, :request steps through what happened to it.",
    "A narrow card calls it \"controllers\".",
  ]

  @Test func everySentenceIsTried() throws {
    let machines: [Engine.Host.Role] = [.master, .worker, .etcd]
    let texts =
      machines.map(\.purpose) + ProcessRole.allCases.map(\.purpose)
      + Glossary.all.filter { $0.part != nil }.map(\.meaning)
    let said = texts.flatMap { $0.replacing(". ", with: ".\n").split(separator: "\n") }
    let inScenarios = try Self.files.flatMap {
      try String(contentsOfFile: Self.folder + "/" + $0, encoding: .utf8).matches(
        of: /# Tries: (.*)/)
    }
    let tried = inScenarios.map { String($0.1) } + Self.callRules.flatMap(\.sentences)
    #expect(Set(said.map(String.init)).symmetricDifference(tried + Self.hints) == [])
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: Repository.sweep(files, takingEvery: 3))
  func theEngineDoesNotDisproveIt(file: String) throws {
    var runner = ScenarioRunner(try ScenarioReader.read(path: Self.folder + "/" + file))
    try runner.run()
    #expect(runner.failed.map { "\($0.source): found \($0.found)" } == [])
    #expect(runner.isFinished)
  }

  /// Watches every message while pods, a disk and a load balancer are made, and the leaders fail.
  @Test(.enabled(if: Repository.playsLongTests))
  func nobodyElseCallsThem() throws {
    var world = try World.booted()
    var heard: Set<ProcessRole> = []
    var strangers: Set<String> = []
    func listen(for span: Basics.Span) {
      let end = world.now + span
      repeat {
        guard let next = world.nextDelivery, let from = next.from else { continue }
        let (caller, callee) = (world.processes[from], world.processes[next.process])
        guard let rule = Self.callRules.first(where: { $0.callee == callee.role }) else { continue }
        heard.insert(callee.role)
        if !rule.admits(caller, callee, world) {
          strangers.insert("\(world.name(of: from)) calls \(next.owner)")
        }
      } while world.step(through: end)
    }
    try world.create(yaml: Self.application)
    listen(for: .seconds(30))
    let leader = try #require(world.leaders(of: ProcessRole.cloudControllerManager.name).first)
    try world.apply(.fail(Fault(.host(leader))))
    listen(for: .seconds(30))
    try world.apply(.fail(Fault(.host("worker-1"))))
    listen(for: .seconds(70))
    #expect(strangers == [])
    #expect(heard == Set(Self.callRules.map(\.callee)))
  }

  private static let application = """
    apiVersion: v1
    kind: Service
    metadata: {name: db}
    spec: {type: LoadBalancer, selector: {app: db}, ports: [{port: 80}]}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 2
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec: {containers: [{name: db, image: nginx}]}
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    """
}
