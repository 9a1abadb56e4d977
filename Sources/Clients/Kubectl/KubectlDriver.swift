import Basics
import KubeAPI

/// Carries one kubectl command's requests into a world, and the responses back. It never lets time
/// pass: its owner does, and then calls `pump`.
package struct KubectlDriver: Sendable {
  package var invocation: KubectlInvocation
  package private(set) var lastResponseAt: Tick?
  /// Why the command's watch ended, once it has.
  package private(set) var watchEnd: String?
  /// Identifies the command's connection; nil before its first request.
  package private(set) var number: UInt64?
  private var delayed: [(at: Tick, call: Call)] = []
  private var open: [(id: UInt64, call: Call)] = []
  private var reflector: WatchReflector?
  /// A client's HTTP/2 streams have odd IDs, from 1 on each connection.
  private var nextStream: Int = 1

  /// A request, through all its attempts.
  private struct Call: Sendable {
    let outgoing: KubectlInvocation.Outgoing
    let deadline: Tick?
    var stream: Int = 0
    var retries: Int = 0
    var previousError: String?
  }

  package init(_ invocation: KubectlInvocation) { self.invocation = invocation }

  /// When the next delayed request is due, or an open one times out.
  package var nextWake: Tick? {
    var times = delayed.map(\.at) + open.compactMap(\.call.deadline)
    if let wake = reflector?.nextWake { times.append(wake) }
    return times.min()
  }
  /// Whether it waits for an object to change, so that silence is no fault of the server.
  package var isWatchingObject: Bool { reflector?.isIdle == true }
  /// Whether it waits for the cluster and not for a response: on a watch, or between two polls.
  package var isSleeping: Bool {
    let isBetweenPolls = !delayed.isEmpty && delayed.allSatisfy { $0.call.retries == 0 }
    return open.isEmpty && (isWatchingObject || isBetweenPolls)
  }
  package var hasOpenRequests: Bool { !open.isEmpty || reflector?.isOpen == true }

  /// Delivers the responses that have arrived, and sends the requests that are due.
  package mutating func pump(_ cluster: inout some KubectlTransport) {
    for (id, call) in open {
      let response = cluster.takeAnswer(id)
      guard response != nil || cluster.now >= call.deadline ?? .distantFuture else { continue }
      open.removeAll { $0.id == id }
      if response == nil, open.isEmpty { hangUp(&cluster) }
      lastResponseAt = cluster.now
      invocation.versions.server = cluster.serverGitVersion
      let timeout = APIResponse.status(.transport("context deadline exceeded"))
      receive(response ?? timeout, to: call, at: cluster.now, wallClock: cluster.wallClock)
    }
    if let number = invocation.watchNumber, let batch = cluster.takeWatchEvents(number) {
      invocation.follow(batch, now: cluster.wallClock)
      if batch.isOver {
        watchEnd = "the watch has ended" + (batch.status.map { ": " + $0.message } ?? "")
      }
    }
    pumpReflector(&cluster)
    let now = cluster.now
    for outgoing in invocation.takeRequests(seed: cluster.seed) {
      let start: Tick = now + outgoing.delay
      let deadline: Tick? = invocation.requestTimeout.map { start + $0 }
      delayed.append((start, Call(outgoing: outgoing, deadline: deadline)))
    }
    for (at, call) in delayed where at <= now { send(call, &cluster) }
    delayed.removeAll { $0.at <= now }
  }

  /// Closes the connection, so that the API server cancels whatever the command waits for.
  package func hangUp(_ cluster: inout some KubectlTransport) {
    if let number { cluster.hangUp(command: number) }
  }

  private mutating func pumpReflector(_ cluster: inout some KubectlTransport) {
    repeat {
      if let order = invocation.watchOrder.take() {
        if reflector.take()?.isOpen == true { hangUp(&cluster) }
        if case .start(let watch) = order { reflector = WatchReflector(watch, at: cluster.now) }
      }
      // Once the verb is done with a watch, the rest of its events are dropped.
      for output in reflector?.receive(from: &cluster) ?? [] where invocation.watchOrder == nil {
        lastResponseAt = cluster.now
        invocation.receive(output, now: cluster.wallClock)
      }
    } while invocation.watchOrder != nil
    if let request = reflector?.dueRequest(at: cluster.now), let id = transmit(request, &cluster) {
      reflector?.noteSent(id: id)
    }
  }

  private mutating func send(_ call: Call, _ cluster: inout some KubectlTransport) {
    var call: Call = call
    call.stream = nextStream
    let request = call.outgoing.request
    guard let id = transmit(request, &cluster) else { return }
    if request.verb == .watch { invocation.watchNumber = id } else { open.append((id, call)) }
  }

  /// The world accepts every request. A failure comes back as its response.
  private mutating func transmit(_ request: APIRequest, _ cluster: inout some KubectlTransport)
    -> UInt64?
  {
    nextStream += 2
    var request = request
    request.dialsAnew = number == nil
    request.options.command = number ?? cluster.unusedCommandNumber
    request.options.server = invocation.givenServer ?? ""
    number = request.options.command
    return cluster.send(request)
  }

  private mutating func receive(
    _ response: APIResponse, to call: Call, at now: Tick, wallClock: Timestamp
  ) {
    let request: APIRequest = call.outgoing.request
    guard let cause = ConnectionError.cause(of: response, to: request, stream: call.stream) else {
      return invocation.receive(call.outgoing.token, response, now: wallClock)
    }
    if response.refusal?.isTransport == true { nextStream = 1 }
    let isStreamed: Bool = invocation.isRaw || request.subresource == .log
    let isRepeatable: Bool = (request.verb == .get || request.verb == .list) && !isStreamed
    if isRepeatable, ConnectionError.isBreak(cause), call.retries < ConnectionError.retryLimit,
      now < call.deadline ?? .distantFuture
    {
      var next: Call = call
      next.retries += 1
      next.previousError = cause
      let due: Tick = min(now + ConnectionError.retryInterval, call.deadline ?? .distantFuture)
      return delayed.append((due, next))
    }
    let status: APIStatus = ConnectionError.status(
      cause, after: call.previousError, of: request, in: invocation)
    invocation.receive(call.outgoing.token, .status(status), now: wallClock)
  }
}

/// The cluster that a driver sends its requests to.
package protocol KubectlTransport {
  var now: Tick { get }
  var wallClock: Timestamp { get }
  var seed: UInt64 { get }
  /// That of the API server which has answered last.
  var serverGitVersion: String { get }
  var unusedCommandNumber: UInt64 { get }
  mutating func hangUp(command: UInt64)
  /// Returns the ID of the response, or of the watch.
  mutating func send(_ request: APIRequest) -> UInt64?
  mutating func takeAnswer(_ id: UInt64) -> APIResponse?
  mutating func takeWatchEvents(_ id: UInt64) -> WatchEvents?
}
