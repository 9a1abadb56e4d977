import Basics
import Dispatch
import Engine
import Foundation
import GRPCCore
import Synchronization
import TestSupport

@testable import EtcdGateway
@testable import GatewayCore
@testable import Session
@testable import SessionInterface

/// A world with an open gateway, running on its own thread until it is closed.
final class GatewayUnderTest: Sendable {
  var endpoints: [EtcdListeners.Endpoint] { gateway.endpoints }
  /// How many simulated etcd clients have hung up. Each watch stream is one.
  let closedClients = Locked(0)
  private let inputs = Locked<[Input]>([])
  private let gateway: EtcdListeners
  private let mailbox: Mailbox
  private let isOver: Flag
  /// Finishes when the run loop exits.
  private let finished: AsyncStream<Never>

  /// One bit that a thread sets and another reads.
  final class Flag: Sendable {
    private let bit = Atomic(false)
    var isSet: Bool { bit.load(ordering: .relaxed) }
    func set() { bit.store(true, ordering: .relaxed) }
  }

  /// - Parameters:
  ///   - perMille: virtual microseconds per 1000 real ones; nil while paused.
  ///   - prepare: what happens to the world before the gateway opens.
  init(
    spec: ClusterSpec, perMille: Int? = nil, at listening: ListenAddress = ListenAddress(port: 0),
    mailbox: Mailbox = Mailbox(), prepare: (inout World) throws -> Void = { _ in }
  ) async throws {
    var world = World(spec)
    world.powerOn()
    // Wait for the machines to boot, and for the five seconds after which connected members
    // consider each other healthy.
    world.advance(to: world.now + .seconds(30))
    try prepare(&world)
    let members = spec.etcdMachines.map(\.name)
    let isOver = Flag()
    self.mailbox = mailbox
    self.isOver = isOver
    gateway = EtcdListeners(at: listening, mailbox: mailbox)
    try await gateway.open(
      members: members, stopped: members.filter { !world.runningEtcdHosts.contains($0) })
    let loop = ServeLoop(
      world, gateway: EtcdDispatcher(gateway, mailbox: mailbox),
      speed: perMille.flatMap { Speed("\($0)/1000") }, sleep: mailbox.wakeup.wait)
    let (finished, continuation) = AsyncStream<Never>.makeStream()
    self.finished = finished
    let thread = Thread { [inputs, closedClients] in
      var loop = loop
      var seen = 0
      loop.run(
        clock: { DispatchTime.now().uptimeNanoseconds / 1000 }, until: { isOver.isSet },
        afterTurn: { session in
          for recorded in session.timeline.inputs[seen...] {
            if case .etcdClose = recorded.input { closedClients.change { $0 += 1 } }
          }
          seen = session.timeline.inputs.count
          inputs.change { queue in
            for input in queue { _ = try? session.playhead.apply(input) }
            queue = []
          }
        })
      continuation.finish()
    }
    thread.stackSize = 8 << 20
    thread.start()
  }

  /// All the members' addresses, as `--endpoints` takes them.
  var addresses: String { endpoints.map(\.address).joined(separator: ",") }

  func port(_ index: Int) -> Int { endpoints[index].port }

  /// Queues an input for the next iteration of the world's loop.
  func apply(_ input: Input) {
    inputs.change { $0.append(input) }
    mailbox.wakeup.signal()
  }

  func close() async {
    isOver.set()
    mailbox.wakeup.signal()
    for await _ in finished {}
  }

  /// Runs `body` with the gateway open and closes it after it.
  static func with(
    spec: ClusterSpec, perMille: Int? = nil, at listening: ListenAddress = ListenAddress(port: 0),
    mailbox: Mailbox = Mailbox(), prepare: (inout World) throws -> Void = { _ in },
    _ body: (GatewayUnderTest) async throws -> Void
  ) async throws {
    let gateway = try await GatewayUnderTest(
      spec: spec, perMille: perMille, at: listening, mailbox: mailbox, prepare: prepare)
    do {
      try await body(gateway)
    } catch {
      await gateway.close()
      throw error
    }
    await gateway.close()
  }
}

extension ClusterSpec {
  /// A cluster that runs only etcd, so that the test is the only writer.
  static func etcdOnly(members: Int, seed: UInt64 = 1) -> ClusterSpec {
    ClusterSpec(masters: 0, workers: 0, etcd: .external, etcdMembers: members, seed: seed)
  }
}
