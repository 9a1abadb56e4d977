import Basics
import KubeAPI

/// Keeps an `ObjectWatch` going as client-go's reflector does, and so needs the same rights.
///
/// It asks for a watch that starts with the current state, and falls back to a list. A watch that
/// breaks is resumed from its last resource version. One that is refused starts over.
struct WatchReflector: Sendable {
  enum Output {
    case event(ObjectWatch.Event)
    /// For the request log.
    case response(APIRequest, APIResponse)
    /// An error after which it tries again.
    case warning(String)
    /// A watch without retries has ended, with the server's error if there is one.
    case closed(APIStatus?)
  }

  private enum Phase { case syncing, listing, following }

  private enum Call {
    case due(Tick)
    case open(id: UInt64)
  }

  private static let firstBackoff: Span = .milliseconds(800)
  private static let longestBackoff: Span = .seconds(30)

  private let watch: ObjectWatch
  private let deadline: Tick?
  private var phase: Phase
  private var call: Call
  private var backoff: Span = firstBackoff
  /// The newest resource version seen; nil until the first state is known.
  private var version: Int64?
  private var known: APIObject?

  init(_ watch: ObjectWatch, at now: Tick) {
    self.watch = watch
    deadline = watch.timeout.map { now + max($0, .zero) }
    version = watch.listedVersion
    phase = watch.listedVersion == nil ? .syncing : .following
    call = .due(now)
  }

  var isOpen: Bool { if case .open = call { true } else { false } }
  /// Whether it waits for a change or for its next attempt, and not for a response.
  var isIdle: Bool { phase == .following || !isOpen }

  var nextWake: Tick? {
    guard case .due(let time) = call else { return deadline }
    return min(time, deadline ?? .distantFuture)
  }

  /// The request to send now. Call `noteSent` with its ID.
  func dueRequest(at now: Tick) -> APIRequest? {
    guard case .due(let time) = call, time <= now else { return nil }
    return request
  }

  mutating func noteSent(id: UInt64) { call = .open(id: id) }

  /// Takes what has arrived.
  mutating func receive(from cluster: inout some KubectlTransport) -> [Output] {
    var outputs: [Output] = []
    if case .open(let id) = call {
      if phase == .listing {
        if let response = cluster.takeAnswer(id) { take(response, at: cluster.now, &outputs) }
      } else if let batch = cluster.takeWatchEvents(id) {
        take(batch.events[...], &outputs)
        if batch.isOver { end(with: batch.status, at: cluster.now, &outputs) }
      }
    }
    if let deadline, cluster.now >= deadline { outputs.append(.event(.timedOut)) }
    return outputs
  }

  private var request: APIRequest {
    var request = watch.list
    switch phase {
    case .listing: return request
    case .syncing: request.options.sendInitialEvents = true
    case .following: request.options.resourceVersion = version
    }
    request.verb = .watch
    request.options.allowWatchBookmarks = true
    return request
  }

  private mutating func take(_ response: APIResponse, at now: Tick, _ outputs: inout [Output]) {
    switch response {
    case .warned(_, let inner): take(inner, at: now, &outputs)
    case .list(let objects, let version, _):
      replace(with: objects, at: version, &outputs)
      call = .due(now)
    default:
      let error = response.refusal?.message ?? ""
      outputs.append(.response(request, response))
      outputs.append(.warning("failed to list *unstructured.Unstructured: " + error))
      retry(.syncing, from: now)
    }
  }

  private mutating func take(_ events: ArraySlice<WatchEvent>, _ outputs: inout [Output]) {
    if phase == .syncing {
      // The API server sends the initial objects together with the bookmark that ends them.
      guard let end = events.firstIndex(where: { $0.kind == .bookmark }) else { return }
      replace(with: events[..<end].map(\.object), at: events[end].object.resourceVersion, &outputs)
    }
    // After a rewind, the replay delivers old events again.
    for event in events where event.object.resourceVersion > version ?? 0 {
      version = event.object.resourceVersion
      backoff = Self.firstBackoff
      guard event.kind != .bookmark else { continue }
      known = event.kind == .deleted ? nil : event.object
      outputs.append(.event(known.map { .found($0) } ?? .deleted))
    }
  }

  /// Reports how the current state differs from the last one known.
  private mutating func replace(
    with objects: [APIObject], at listed: Int64, _ outputs: inout [Output]
  ) {
    outputs.append(.response(request, .list(objects, resourceVersion: listed, continueToken: "")))
    let current = objects.first
    if version == nil, current == nil { outputs.append(.event(.absent)) }
    if let known, known.metadata.uid != current?.metadata.uid { outputs.append(.event(.deleted)) }
    if let current, current.resourceVersion != known?.resourceVersion {
      outputs.append(.event(.found(current)))
    }
    known = current
    version = listed
    phase = .following
  }

  private mutating func end(with status: APIStatus?, at now: Tick, _ outputs: inout [Output]) {
    if watch.listedVersion != nil { return outputs.append(.closed(status)) }
    guard let status, !status.isTransport else { return retry(phase, from: now) }
    outputs.append(.response(request, .status(status)))
    if phase == .syncing {
      phase = .listing
      call = .due(now)
      return
    }
    let isExpired = status.code == 410
    if !isExpired { outputs.append(.warning(status.message)) }
    retry(.syncing, from: now)
  }

  private mutating func retry(_ next: Phase, from now: Tick) {
    phase = next
    call = .due(now + backoff)
    backoff = min(backoff + backoff, Self.longestBackoff)
  }
}
