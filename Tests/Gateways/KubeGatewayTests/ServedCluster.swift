import Basics
import Branching
import Engine
import FileAccess
import Foundation
import GatewayCore
import KubeAPI
import Scenarios
import TestSupport
import Testing

@testable import KubeGateway
@testable import Session
@testable import SessionInterface

/// A cluster that serves the Kubernetes API on free ports, from a thread of its own.
final class ServedCluster: Sendable {
  let gateway: KubeListeners
  let folder = NSTemporaryDirectory() + "/orrery-api-" + UUID().uuidString
  private let wakeup = Wakeup()
  private let actions = Locked<[@Sendable (inout Timeline) -> Void]>([])
  private let isOver = Locked(false)
  private let requests = Locked<[AccessAttributes]>([])

  private static let booted: Timeline = {
    var world = World(ClusterSpec(masters: 3, workers: 2))
    world.installSoftware()
    world.powerOn()
    var timeline = Timeline(world)
    timeline.advance(to: .zero + .seconds(60))
    return timeline
  }()

  /// - Parameter speed: a multiple of real time; 0 is paused.
  static func with(
    _ start: Timeline? = nil, speed: Int = 0, limits: ConnectionLimits = ConnectionLimits(),
    _ body: (ServedCluster) async throws -> Void
  ) async throws {
    let cluster = try await ServedCluster(start ?? booted, speed: speed, limits: limits)
    defer {
      cluster.isOver.change { $0 = true }
      cluster.wakeup.signal()
      try? FileManager.default.removeItem(atPath: cluster.folder)
    }
    try await body(cluster)
  }

  private init(_ start: Timeline, speed: Int, limits: ConnectionLimits) async throws {
    gateway = try KubeListeners(
      at: ListenAddress(port: 0), users: [.admin, #require(CertifiedUser("jane=dev"))],
      wakeup: wakeup, limits: limits)
    try await gateway.open(masters: start.world.spec.masters.map(\.name), up: nil)
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    _ = try KubeconfigFile(
      gateway.kubeconfig, at: OutputFile(folder + "/kubeconfig", as: .kubeconfig))
    let thread = Thread { [self] in
      let dispatcher = APIDispatcher(gateway) { [requests] request in
        requests.change { $0.append(AccessAttributes(request)) }
      }
      var loop = ServeLoop(
        start.world, gateway: dispatcher, speed: Speed("\(speed)"), sleep: wakeup.wait)
      loop.run(
        clock: { DispatchTime.now().uptimeNanoseconds / 1000 }, until: { isOver.value },
        afterTurn: { session in
          actions.change { queue in
            guard !queue.isEmpty else { return }
            var timeline = session.timeline
            for action in queue { action(&timeline) }
            session.playhead = Playhead(timeline)
            queue = []
          }
        })
    }
    thread.stackSize = 8 << 20
    thread.start()
  }

  /// Runs `action` on the thread that owns the timeline.
  @discardableResult
  func timeline<Value: Sendable>(
    _ action: @escaping @Sendable (inout Timeline) throws -> Value
  ) async throws -> Value {
    try await withCheckedThrowingContinuation { continuation in
      actions.change {
        $0.append { timeline in continuation.resume(with: Result { try action(&timeline) }) }
      }
      wakeup.signal()
    }
  }

  /// What clients have asked for since the last call.
  func takeRequests() -> [AccessAttributes] {
    var taken: [AccessAttributes] = []
    requests.change { swap(&$0, &taken) }
    return taken
  }

  func pass(seconds: Int) async throws {
    try await timeline { $0.advance(to: $0.now + .seconds(seconds)) }
  }

  func powerOff(_ host: String) async throws {
    try await timeline { try $0.apply(.fail(Fault(.host(host), .powerOff))) }
  }

  func port(of master: String? = nil) throws -> Int {
    try #require(
      gateway.endpoints.first { $0.master == master }.flatMap { URL(string: $0.url)?.port })
  }

  /// Runs a script that must succeed, with this cluster's kubeconfig and an empty home folder.
  @discardableResult
  func shell(_ script: String, sourceLocation: SourceLocation = #_sourceLocation) async throws
    -> String
  {
    let outcome = try await outcome(of: script, timeout: 180)
    try #require(
      outcome.exitCode == 0, "\(outcome.output)\(outcome.errors)", sourceLocation: sourceLocation)
    return outcome.output
  }

  func outcome(of script: String, timeout: Double) async throws -> Tool.Outcome {
    let path = ProcessInfo.processInfo.environment["PATH"] ?? ""
    return try await Tool.run(
      URL(fileURLWithPath: "/usr/bin/env"),
      [
        "-i", "PATH=\(path)", "HOME=\(folder)", "TMPDIR=\(folder)",
        "KUBECONFIG=\(folder)/kubeconfig",
        "LANG=C.UTF-8", "sh", "-ec", "cd; " + script,
      ], timeout: timeout)
  }
}

/// Polls until the condition holds. The limit only keeps a failing test from hanging.
func eventually(_ condition: () async throws -> Bool) async throws -> Bool {
  let deadline = ContinuousClock.now + .seconds(90)
  while .now < deadline {
    if try await condition() { return true }
    try await Task.sleep(for: .milliseconds(100))
  }
  return false
}
