import Basics
import Engine
import Explain
import KubeAPI
import Testing
import WorldSupport

/// Machine boots, container runtimes and machine roles.
@Suite struct MachineTests {
  private static let worker = ObjectKey(name: "worker-1")

  @Test func onlyAMachineThatWasOffHasRebooted() throws {
    var world = try World.booted(masters: 1, workers: 1)
    func bootID(_ world: World) -> String? {
      world.object(.node, Self.worker)?.node?.status.nodeInfo["bootID"]
    }
    func reboots(_ world: World) -> Int {
      world.objects(.event).compactMap(\.event).count { $0.reason == "Rebooted" }
    }
    let first = try #require(bootID(world))
    let kubelet = Fault.Target.process(host: "worker-1", name: "kubelet")
    try world.apply(.fail(Fault(kubelet)))
    try world.apply(.heal(kubelet))
    world.advance(to: world.now + .seconds(60))
    #expect(bootID(world) == first)
    #expect(reboots(world) == 0)

    try world.apply(.fail(Fault(.host("worker-1"))))
    try world.apply(.heal(.host("worker-1")))
    world.advance(to: world.now + .seconds(60))
    #expect(bootID(world) != first)
    #expect(reboots(world) == 1)
  }

  /// The kubelet's earlier restart is not a cause.
  @Test func aNodeWithoutARuntimeLeadsToWhoStoppedThat() throws {
    var world = try World.booted(workers: 1)
    let kubelet = Fault.Target.process(host: "worker-1", name: "kubelet")
    try world.apply(.fail(Fault(kubelet)))
    world.advance(to: world.now + .seconds(70))
    try world.apply(.heal(kubelet))
    world.advance(to: world.now + .seconds(30))
    try world.apply(.fail(Fault(.process(host: "worker-1", name: "containerd"))))
    let stop = try #require(world.recordedInputs.last).record
    world.advance(to: world.now + .seconds(50))
    let node = ObjectReference(.node, Self.worker)
    let answer = world.why(.field(node, "status.conditions[Ready].status"))
    try WhyTests.check(answer, in: world)
    #expect(answer.question.hasSuffix("not Ready?"))
    #expect(answer.roots == [stop], "\(answer.lines().map(\.text))")
    #expect(answer.steps.contains { $0.basis?.absence?.from == "containerd@worker-1" })
  }

  /// The kubelet's call to the paused runtime times out after two minutes and must be retried.
  @Test func aKubeletThatStartsBesideAStandingRuntimeComesBackWithIt() throws {
    var world = try World.booted(masters: 1, workers: 1)
    let runtime = Fault(.process(host: "worker-1", name: "containerd"), .pause)
    try world.apply(.fail(runtime))
    world.advance(to: world.now + .seconds(60))
    let kubelet = Fault.Target.process(host: "worker-1", name: "kubelet")
    try world.apply(.fail(Fault(kubelet)))
    try world.apply(.heal(kubelet))
    world.advance(to: world.now + .minutes(5))
    func ready() -> String? {
      world.object(.node, Self.worker)?.node?.status.conditions["Ready"]?.status
    }
    #expect(ready() == "False")
    try world.apply(.heal(runtime.target))
    world.advance(to: world.now + .minutes(1))
    #expect(ready() == "True")
  }

  @Test func loadBalancersLeaveTheControlPlaneOut() throws {
    var world = try World.booted(masters: 3, workers: 2)
    try world.create(
      yaml: """
        apiVersion: v1
        kind: Service
        metadata: {name: shop}
        spec: {type: LoadBalancer, selector: {app: shop}, ports: [{port: 80}]}
        """)
    world.advance(to: world.now + .seconds(20))
    let told = world.trace.newest(1, scanning: .max) {
      $0.record.note.message.contains(" ensures the load balancer of shop ")
    }
    let message = try #require(told.first).record.note.message
    #expect(message.hasSuffix(" for 2 nodes"), "\(message)")
  }
}
