import Basics
import Engine
import Inspection
import KubeAPI
import TestSupport
import Testing
import WorldSupport

struct HeldLoopTests {
  private static let masters = ["master-1", "master-2", "master-3"]
  private static let components = [
    "kube-controller-manager", "cloud-controller-manager", "kube-scheduler",
  ]
  private static let worlds: Memo<String, World> = Memo()
  /// Longer than any of the loops takes.
  private static let patience: Span = .seconds(100)

  /// The simulated controllers that `--controllers` can switch off.
  private static let controllers: [String] = ControllerSelection.all.started.filter { name in
    let selection = ControllerSelection("-\(name),*,bootstrapsigner,tokencleaner")
    return selection?.enables(name) == false && selection?.unsimulated == []
  }

  private static func lead(_ master: String, _ world: inout World) throws {
    let others = masters.filter { $0 != master }.flatMap { host in
      components.map { Fault.Target.process(host: host, name: $0) }
    }
    for process in others { try world.apply(.fail(Fault(process))) }
    let leads = world.advance(to: world.now + .minutes(1), every: .seconds(1)) { world in
      components.allSatisfy { world.leaders(of: $0) == [master] }
    }
    try #require(leads)
    for process in others { try world.apply(.heal(process)) }
    world.advance(to: world.now + .seconds(20))
  }

  private func world(ledBy master: String) throws -> World {
    try Self.worlds.value(for: master) {
      var world = try World.booted(workers: 1)
      try Self.lead(master, &world)
      return world
    }
  }

  private func hold(_ name: String, _ world: inout World) throws -> Fault.Target {
    let fault = try Fault(words: ["loop/" + name])
    try world.apply(.fail(fault))
    return fault.target
  }

  private func finishes(_ work: LoopWork, _ world: inout World) -> Bool {
    world.advance(to: world.now + Self.patience, every: .seconds(2), until: work.isDone)
  }

  private func expectRest(
    of name: String, given work: LoopWork, ledBy master: String, thenBy successor: String? = nil
  ) throws {
    var world = try world(ledBy: master)
    let loop = try hold(name, &world)
    let start = try #require(world.trace.last).id
    try work.give(&world)
    if let successor { try Self.lead(successor, &world) }
    let hasWorked = finishes(work, &world)
    #expect(!hasWorked)
    #expect(world.leaders(of: Self.components[0]) == [successor ?? master])
    let own = world.trace.after(start).map(\.record.note).filter { note in
      note.controller.map { Fault.Target.loop(of: $0) } == loop
    }
    #expect(own.map(\.summary) == [])
    try world.apply(.heal(loop))
    let hasCaughtUp = finishes(work, &world)
    #expect(hasCaughtUp)
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: controllers, masters)
  func aHeldControllerDoesNothing(name: String, master: String) throws {
    let work = try #require(LoopWork.ofControllers[String(name.dropLast("-controller".count))])
    try expectRest(of: name, given: work, ledBy: master)
  }

  @Test(
    .enabled(if: Repository.playsLongTests), arguments: LoopWork.ofOtherLoops.keys.sorted(), masters
  )
  func soDoTheSchedulerAndTheCloudsLoops(name: String, master: String) throws {
    try expectRest(of: name, given: try #require(LoopWork.ofOtherLoops[name]), ledBy: master)
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: ["statefulset", "node-lifecycle", "taint-eviction", "scheduler", "service-lb"])
  func aHoldOutlastsATakeover(name: String) throws {
    let work = try #require(LoopWork.ofControllers[name] ?? LoopWork.ofOtherLoops[name])
    try expectRest(of: name, given: work, ledBy: "master-2", thenBy: "master-3")
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aPodStaysIfItsNodesTaintWentDuringTheHold() throws {
    var world = try World.booted(workers: 1)
    let toleration =
      "tolerations: [{key: closed, operator: Exists, effect: NoExecute, tolerationSeconds: 20}],"
    try world.create(yaml: "---\n" + LoopWork.pod("nodeName: worker-1, " + toleration))
    try world.taintWorker(true)
    world.advance(to: world.now + .seconds(5))
    let loop = try hold("taint-eviction", &world)
    #expect(world.waits(world.observe()).allSatisfy { $0.kind != .eviction })
    world.advance(to: world.now + .seconds(30))
    try world.taintWorker(false)
    world.advance(to: world.now + .seconds(5))
    func isCancelled() -> Bool {
      world.objects(.event).contains {
        $0.json().string("message").contains("deletion of Pod default")
      }
    }
    #expect(!isCancelled())
    try world.apply(.heal(loop))
    world.advance(to: world.now + .seconds(10))
    #expect(isCancelled() && !world.isGoing(.pod, "web"))
  }

  @Test(arguments: [
    ("persistentvolume-binder", ["persistentvolume", "persistentvolume-binder-controller"]),
    ("horizontal-pod-autoscaler", ["horizontalpodautoscaling", "horizontal-pod-autoscaler"]),
    ("replicationcontroller", ["replication", "replication-controller"]),
    ("garbage-collector", ["garbagecollector", "garbage-collector-controller"]),
  ])
  func aLoopHasOneTargetUnderAllItsNames(name: String, others: [String]) {
    for other in others { #expect(Fault.Target("loop/" + other) == .loop(name)) }
  }

  @Test func aLoopThatDoesNotExistIsRefused() throws {
    var world = try World.booted(workers: 1)
    let problem = #expect(throws: FaultProblem.self) { try hold("statefulsets", &world) }
    #expect(problem?.message.contains("loop/statefulset,") == true)
  }
}
