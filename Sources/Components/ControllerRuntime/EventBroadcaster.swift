import Basics
import KubeAPI

/// Sends a component's Events to the API server one at a time and in order, like client-go's
/// broadcaster (`tools/record`). If no server is reachable, it tries the current Event 12 times, 10
/// s apart. Up to 1,000 more are queued, and the rest are dropped. An Event that the server rejects
/// is not retried.
///
/// The owner sends each `EventRequest` that it gets, and passes back the response.
public struct EventBroadcaster: Sendable {
  private struct Attempt: Sendable {
    var correlated: EventRecorder.Correlated
    var cause: TraceID
    /// The number of failed attempts.
    var failures = 0

    var turn: EventRequest { EventRequest(request: correlated.request, cause: cause) }
  }

  static let maxTries = 12
  static let sleep = Span.seconds(10)
  static let maxQueued = 1000

  private var recorder: EventRecorder
  private var queue = BoundedQueue<EventRecorder.RecordedEvent>(capacity: Self.maxQueued)
  /// Boxed, because it is large and usually nil, and every controller has a broadcaster.
  private var currentAttempt: Shared<Attempt>?
  private var attempt: Attempt? {
    get { currentAttempt?.wrappedValue }
    set { currentAttempt = newValue.map { Shared(wrappedValue: $0) } }
  }

  /// `component` and the optional `host` form the source of the Events.
  public init(component: String, host: String = "") {
    recorder = EventRecorder(component: component, host: host)
  }

  /// The number of queued Events, including the one being sent.
  public var count: Int { queue.count + (currentAttempt == nil ? 0 : 1) }

  /// The number of failed attempts for the Event being sent.
  public var failures: Int { attempt?.failures ?? 0 }

  /// Records an Event about an object.
  public mutating func record(
    _ object: APIObject, fieldPath: String = "", type: String = "Normal", reason: String,
    message: String, at time: HostTime, because cause: TraceID
  ) -> EventRequest? {
    record(
      TargetReference(object, fieldPath: fieldPath), type: type, reason: reason, message: message,
      at: time, because: cause)
  }

  /// Records an Event about an object known only by reference.
  public mutating func record(
    _ target: TargetReference, type: String = "Normal", reason: String, message: String,
    at time: HostTime, because cause: TraceID
  ) -> EventRequest? {
    let said = EventRecorder.RecordedEvent(
      target: target, type: type, reason: reason, message: message, time: time, cause: cause)
    if currentAttempt != nil {
      queue.push(said)
      return nil
    }
    return take(said, at: time.monotonic).map { EventRequest(request: $0.request, cause: nil) }
  }

  /// Handles the response to the current request.
  ///
  /// - Parameter seed: randomizes the first retry delay, so that clients do not all retry at once.
  public mutating func answered(
    _ response: APIResponse, at now: Tick, seed: UInt64
  ) -> EventRequest.Next {
    guard var current = attempt else { return .nothing }
    guard case .status(let status) = response, status.code != 200 else { return next(at: now) }
    if status.isNotFound, let whole = current.correlated.whole {
      current.correlated = EventRecorder.Correlated(request: whole)
      attempt = current
      return .send(current.turn)
    }
    guard status.isTransport else { return next(at: now) }
    current.failures += 1
    guard current.failures < Self.maxTries else { return next(at: now) }
    attempt = current
    guard current.failures == 1 else { return .wait(Self.sleep) }
    var draws = Draws(seed, 0x6576_656E_7473, now.microseconds)
    return .wait(draws.span(.zero, Self.sleep))
  }

  /// The request to resend after the retry delay.
  public func retry() -> EventRequest? { attempt?.turn }

  /// When the spam filter will next allow an Event about an object; nil if it allows one now.
  public func heldUntil(about object: APIObject, at now: Tick) -> Tick? {
    recorder.heldUntil(about: object, at: now)
  }

  /// Describes the retry timer.
  public func purposeOfRetry(_ subject: ObjectReference? = nil) -> Deadline? {
    guard let attempt, attempt.failures > 0 else { return nil }
    let more = queue.isEmpty ? "" : ", \(queue.count) wait behind it"
    return Deadline(
      .retry, subject,
      "writes an Event again (try \(attempt.failures + 1) of \(Self.maxTries)\(more))")
  }

  private mutating func next(at now: Tick) -> EventRequest.Next {
    attempt = nil
    while let said = queue.pop() {
      if let turn = take(said, at: now) { return .send(turn) }
    }
    // Free the queue's capacity, or every kubelet would retain it after its startup Events.
    queue = BoundedQueue(capacity: Self.maxQueued)
    return .nothing
  }

  private mutating func take(_ said: EventRecorder.RecordedEvent, at now: Tick) -> EventRequest? {
    guard let correlated = recorder.correlate(said, at: now) else { return nil }
    let taken = Attempt(correlated: correlated, cause: said.cause)
    attempt = taken
    return taken.turn
  }
}
