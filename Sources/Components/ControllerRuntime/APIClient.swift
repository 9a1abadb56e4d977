import Basics
import KubeAPI

/// A component's client for the API server. It assigns request IDs, applies the client-side rate
/// limit, and tracks pending requests.
///
/// `Tag` is a value that the component attaches to each request. The owner calls `timer` for timers
/// with the `timerTag` given to `init`, and `answered` for each response.
public struct APIClient<Tag: Sendable>: Sendable {
  public struct Pending: Sendable {
    public var tag: Tag
    public var cause: TraceID
    public var isWatch: Bool

    @inlinable init(tag: Tag, cause: TraceID, isWatch: Bool) {
      self.tag = tag
      self.cause = cause
      self.isWatch = isWatch
    }
  }

  /// The client's settings and rate limiter. They never change without a rate limit, so they are
  /// boxed: a cluster has thousands of such clients for heartbeats.
  public struct SharedConfig: Sendable {
    @Shared @usableFromInline var content: Content

    @usableFromInline struct Content: Sendable {
      @usableFromInline let user: String
      @usableFromInline let timerTag: UInt8
      @usableFromInline var limit: RateLimit?
    }

    @usableFromInline var limit: RateLimit? {
      _read { yield content.limit }
      _modify { yield &content.limit }
    }
  }

  public typealias PendingCalls = LookupTable<RequestID, Pending>

  // Visible to inlined code, so that it can be specialized for each component's `Tag`.
  @usableFromInline var terms: SharedConfig
  @usableFromInline var nextID: RequestID
  @usableFromInline var pending = PendingCalls()

  /// A `qps` of 0 disables the rate limit. `timerTag` identifies this client's timers. Clients that
  /// share a connection must use different `firstID`s.
  public init(user: String, qps: Int, burst: Int, timerTag: UInt8, firstID: RequestID = 1) {
    let limit = qps > 0 ? RateLimit(bucket: TokenBucket(qps: qps, burst: burst)) : nil
    terms = SharedConfig(
      content: SharedConfig.Content(user: user, timerTag: timerTag, limit: limit))
    nextID = firstID
  }

  /// Rebuilds a client from its `parts`, for owners that store those more compactly.
  public init(_ terms: SharedConfig, nextID: RequestID, pending: PendingCalls) {
    self.terms = terms
    self.nextID = nextID
    self.pending = pending
  }

  public var parts: (terms: SharedConfig, nextID: RequestID, pending: PendingCalls) {
    (terms, nextID, pending)
  }

  public var user: String { terms.content.user }
  @inlinable var timerTag: UInt8 { terms.content.timerTag }
  /// Check this before mutating the limit, so that an unlimited client's box is never copied.
  @inlinable var isLimited: Bool { terms.limit != nil }

  /// Requests sent or held back, watches included.
  public var inFlight: Int { pending.count }
  /// Requests held back by the rate limit.
  public var heldBack: Int { terms.limit?.waiting.count ?? 0 }

  /// Describes one of this client's timers; nil if it is obsolete.
  public func purpose(of timer: TimerID) -> Deadline? {
    if timer.payload == 0 {
      let waiting = heldBack
      return waiting == 0
        ? nil : Deadline(.rateLimit, "client rate limit releases the next of \(waiting) requests")
    }
    guard pending.contains(timer.payload) else { return nil }
    return Deadline(.timeout, "times out an unanswered request", isRoutine: true)
  }

  /// Sends `request` as soon as the rate limit allows. If no response arrives within `timeout`, the
  /// request fails with "context deadline exceeded".
  @inlinable @discardableResult
  public mutating func call(
    _ request: APIRequest, tag: Tag, timeout: Span? = nil, now: Tick, into effects: inout Effects
  ) -> RequestID {
    let id = nextID
    nextID += 1
    var request = request
    request.user = user
    pending[id] = Pending(tag: tag, cause: effects.cause, isWatch: request.verb == .watch)
    let item = RateLimit.Waiting(
      id: id, request: request, timeout: timeout, cause: effects.cause)
    if !isLimited || terms.limit?.admitsNow(at: now) ?? true {
      send(item, into: &effects)
    } else if terms.limit?.waiting.push(item) ?? false {
      armIfNeeded(into: &effects)
    } else {
      pending.removeValue(forKey: id)
    }
    return id
  }

  /// Sends a request and attributes it to `cause` in the trace. Nil means the current cause.
  @inlinable
  public mutating func call(
    _ request: APIRequest, tag: Tag, because cause: TraceID?, now: Tick,
    into effects: inout Effects
  ) {
    guard let cause else {
      call(request, tag: tag, now: now, into: &effects)
      return
    }
    let current = effects.cause
    effects.because(cause)
    call(request, tag: tag, now: now, into: &effects)
    effects.because(current)
  }

  /// Handles a rate limit or timeout timer. Returns the requests that timed out, which the owner
  /// must handle as failed responses.
  @inlinable public mutating func timer(
    _ timer: TimerID, now: Tick, into effects: inout Effects
  ) -> (RequestID, Pending)? {
    precondition(timer.tag == timerTag, "not this client's timer")
    if timer.payload == 0 {
      guard isLimited else { return nil }
      terms.limit?.isTimerArmed = false
      while let item = terms.limit?.next(at: now) {
        guard pending.contains(item.id) else { continue }
        let cause = effects.cause
        effects.because(item.cause)
        send(item, into: &effects)
        effects.because(cause)
      }
      if heldBack > 0 { armIfNeeded(into: &effects) }
      return nil
    }
    guard let entry = pending.removeValue(forKey: timer.payload) else { return nil }
    effects.cancel(timer.payload)
    return (timer.payload, entry)
  }

  /// Completes and returns a pending request; nil if it is no longer pending. A watch stays
  /// pending.
  @inlinable public mutating func answered(_ id: RequestID) -> Pending? {
    defer { pending.releaseCapacity() }
    return pending.removeValue(forKey: id)
  }

  /// The pending entry of an open watch.
  @inlinable public func watch(_ id: RequestID) -> Pending? { pending[id] }

  /// Closes a watch or gives up on a request.
  @inlinable public mutating func cancel(_ id: RequestID, into effects: inout Effects) {
    if pending.removeValue(forKey: id) != nil { effects.cancel(id) }
  }

  /// Removes and returns all sent requests, in order, for `ClientEvent.disconnected`. Requests
  /// still held by the rate limit stay, and are sent on the next connection.
  public mutating func takeLost() -> [(RequestID, Pending)] {
    var held = LookupSet<RequestID>()
    if var queue = terms.limit?.waiting {
      while let item = queue.pop() { held.insert(item.id) }
    }
    return pending.sortedKeys.filter { !held.contains($0) }.compactMap { id in
      pending.removeValue(forKey: id).map { (id, $0) }
    }
  }

  @inlinable mutating func send(_ item: RateLimit.Waiting, into effects: inout Effects) {
    effects.request(item.id, item.request)
    if let timeout = item.timeout {
      effects.arm(TimerID(tag: timerTag, payload: item.id), after: timeout)
    }
  }

  @inlinable mutating func armIfNeeded(into effects: inout Effects) {
    guard let limit = terms.limit, !limit.isTimerArmed else { return }
    terms.limit?.isTimerArmed = true
    effects.arm(TimerID(tag: timerTag), after: limit.bucket.wait())
  }
}
