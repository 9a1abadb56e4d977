import Basics
import KubeAPI

/// Carries one kubectl command's requests into a world, and the responses back. It never lets time
/// pass: its owner does, and then calls `pump`.
package struct KubectlDriver: Sendable {
  package var invocation: KubectlInvocation
  package private(set) var lastResponseAt: Tick?
  /// Why the command's watch ended, once it has.
  package private(set) var watchEnd: String?
  private var delayed: [(at: Tick, outgoing: KubectlInvocation.Outgoing)] = []
  private var open: [(id: UInt64, token: Int, deadline: Tick?)] = []

  package init(_ invocation: KubectlInvocation) { self.invocation = invocation }

  /// When the next delayed request is due, or an open one times out.
  package var nextWake: Tick? { (delayed.map(\.at) + open.compactMap(\.deadline)).min() }
  /// Whether it is between two polls, as `kubectl wait` often is.
  package var isSleeping: Bool { open.isEmpty && !delayed.isEmpty }

  /// Delivers the responses that have arrived, and sends the requests that are due.
  package mutating func pump(_ cluster: inout some KubectlTransport) {
    for request in open {
      let isLate = request.deadline.map { cluster.now >= $0 } == true
      let timeout = APIResponse.status(.transport("context deadline exceeded"))
      guard let response = cluster.takeAnswer(request.id) ?? (isLate ? timeout : nil) else {
        continue
      }
      open.removeAll { $0.id == request.id }
      lastResponseAt = cluster.now
      invocation.versions.server = cluster.serverGitVersion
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
      guard let id = cluster.send(outgoing.request) else { continue }
      if outgoing.request.verb == .watch {
        invocation.watchNumber = id
      } else {
        open.append((id, outgoing.token, requestTimeout.map { now + $0 }))
      }
    }
    delayed.removeAll { $0.at <= now }
  }

  /// `--request-timeout`. A bare number is seconds, and zero is no limit.
  private var requestTimeout: Span? {
    let words = invocation.arguments.prefix { $0 != "--" }.flatMap { $0.split(separator: "=") }
    guard let text = words.drop(while: { $0 != "--request-timeout" }).dropFirst().first,
      let span = Span(goDuration: String(text)) ?? Span(goDuration: text + "s"), span > .zero
    else { return nil }
    return min(span, .longestInput)
  }
}

/// The cluster that a driver sends its requests to.
package protocol KubectlTransport {
  var now: Tick { get }
  var wallClock: Timestamp { get }
  var seed: UInt64 { get }
  /// That of the API server which has answered last.
  var serverGitVersion: String { get }
  /// Returns the ID of the response, or of the watch.
  mutating func send(_ request: APIRequest) -> UInt64?
  mutating func takeAnswer(_ id: UInt64) -> APIResponse?
  mutating func takeWatchEvents(_ id: UInt64) -> WatchEvents?
}
