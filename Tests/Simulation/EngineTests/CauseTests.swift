import Basics
import Engine
import Inspection
import KubeAPI
import Testing
import WorldSupport

/// Each trace record names its cause, even though etcd's watch event for a write can arrive before
/// the writing API server gets its response.
struct CauseTests {
  /// Pods of a deployment with a service, all up.
  private static func served() throws -> World {
    var world = try World.booted(workers: 3, seed: 1)
    try world.create(yaml: World.webService)
    try world.create(yaml: World.web(replicas: 12))
    world.advance(to: world.now + .seconds(20))
    return world
  }

  @Test func everySandboxFollowsFromTheBindingOfItsPod() throws {
    let world = try Self.served()
    let sandboxes = world.trace.after(.none).filter {
      $0.record.note.message.hasPrefix("sandbox of pod default/")
    }
    #expect(sandboxes.count == 12)
    for sandbox in sandboxes {
      let binding = world.trace.chain(from: sandbox.id).first {
        if case .write(.bound, _) = $0.record.note.reason { true } else { false }
      }
      #expect(binding?.record.note.subject == sandbox.record.note.subject)
    }
  }

  /// With a slow disk, an API server's requests time out but etcd still executes them.
  @Test func whatEtcdCarriesOutUnheardIsRecorded() throws {
    var world = try World.booted(workers: 1, seed: 3)
    let before = world.etcdHealth.revision
    try world.apply(.fail(Fault(.disk("master-1"), .slow(.seconds(9)))))
    world.advance(to: world.now + .seconds(90))
    let after = world.etcdHealth.revision
    // The API server learns of the writes from its local etcd member, which is lagging.
    world.advance(to: world.now + .seconds(40))
    let lease = ObjectReference(.lease, ObjectKey(namespace: "kube-node-lease", name: "master-1"))
    let written = world.revisions(of: lease).filter { $0.revision > before && $0.revision <= after }
    #expect(!written.isEmpty)
    #expect(written.allSatisfy { $0.write != nil })
    let renewed = try #require(world.object(.lease, lease.key)?.lease?.spec.renewTime)
    let node = try #require(world.observe().nodes.first { $0.name == "master-1" })
    #expect(try #require(node.heartbeatAge) <= world.wallClock - renewed)
  }

  /// A controller's immediate reaction may appear in the trace before the write that triggered it.
  @Test func controllersFollowFromWritesAndNotFromWhatAnotherMachineDid() throws {
    let world = try Self.served()
    let decisions = world.trace.after(.none).filter {
      $0.record.note.message.hasPrefix("endpointslice-controller writes the endpoints of web")
    }
    #expect(!decisions.isEmpty)
    for decision in decisions {
      let cause = try #require(world.trace[decision.cause]).record
      #expect(cause.note.kind == .write || cause.process == decision.record.process)
    }
  }
}
