import Basics
import Engine
import KubeAPI
import Kubectl

/// Carries one kubectl command's requests into a world, and the responses back. It never lets time
/// pass: its owner does, and then calls `pump`.
package struct KubectlDriver: Sendable {
  package var invocation: KubectlInvocation
  package private(set) var lastResponseAt: Tick?
  /// Why the command's watch ended, once it has.
  package private(set) var watchEnd: String?
  private var delayed: [(at: Tick, outgoing: KubectlInvocation.Outgoing)] = []
  private var open: [(id: UInt64, token: Int)] = []

  package init(_ invocation: KubectlInvocation) { self.invocation = invocation }

  /// When the next delayed request is due.
  package var nextWake: Tick? { delayed.map(\.at).min() }
  /// Whether it is between two polls, as `kubectl wait` often is.
  package var isSleeping: Bool { open.isEmpty && !delayed.isEmpty }

  /// Delivers the responses that have arrived, and sends the requests that are due.
  package mutating func pump(_ cluster: inout some APIAccess) {
    for request in open {
      guard let response = cluster.takeAnswer(request.id) else { continue }
      open.removeAll { $0.id == request.id }
      lastResponseAt = cluster.now
      invocation.receive(request.token, response, now: cluster.wallClock)
    }
    if let number = invocation.watchNumber, let batch = cluster.takeWatchEvents(number) {
      invocation.follow(batch, now: cluster.wallClock)
      if batch.isOver {
        watchEnd = "the watch has ended" + (batch.status.map { ": " + $0.message } ?? "")
      }
    }
    let now = cluster.now
    delayed += invocation.takeRequests(seed: cluster.seed).map { (now + $0.delay, $0) }
    for (at, outgoing) in delayed where at <= now {
      // The world accepts every request. A failure comes back as its response.
      guard let id = try? cluster.apply(.request(outgoing.request)) else { continue }
      if outgoing.request.verb == .watch {
        invocation.watchNumber = id
      } else {
        open.append((id, outgoing.token))
      }
    }
    delayed.removeAll { $0.at <= now }
  }
}

/// What a kubectl command needs from a world, a timeline, or a world whose inputs are logged.
package protocol APIAccess {
  var now: Tick { get }
  var wallClock: Timestamp { get }
  var seed: UInt64 { get }
  mutating func apply(_ input: Input) throws(FaultProblem) -> UInt64?
  mutating func takeAnswer(_ id: UInt64) -> APIResponse?
  mutating func takeWatchEvents(_ id: UInt64) -> WatchEvents?
  func terminal(_ id: UInt64, after cursor: Int) -> TerminalUpdate
  mutating func step(through deadline: Tick) -> Bool
}

extension APIAccess {
  /// Runs a command to its end, advancing virtual time only as needed and by at most `span`.
  package mutating func run(_ invocation: inout KubectlInvocation, for span: Span) {
    let deadline = now + span
    var driver = KubectlDriver(invocation)
    driver.pump(&self)
    while !driver.invocation.isFinished, driver.invocation.draft == nil, now < deadline {
      _ = step(through: min(deadline, driver.nextWake ?? deadline))
      driver.pump(&self)
    }
    invocation = driver.invocation
  }
}

extension World: APIAccess {
  package var seed: UInt64 { spec.seed }
}

extension Timeline: APIAccess {
  package var seed: UInt64 { world.spec.seed }
}
