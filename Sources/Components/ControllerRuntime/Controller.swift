import Basics
import KubeAPI

/// A control loop. It watches kinds, maps changes to keys, and reconciles each key toward its
/// desired state.
///
/// A key stays in progress until all its calls have responses. If a call fails, the key is requeued
/// with a growing delay. If all succeed, the delay is reset.
public protocol Controller: Sendable, Digestible {
  /// The name used in leases, events and traces, such as `deployment-controller`.
  var name: String { get }
  /// The source component of its Events, if that differs from `name`.
  var eventSource: String { get }
  /// Multipliers for the host's default QPS and burst limits.
  var rateScale: (qps: Int, burst: Int) { get }
  /// The number of keys processed concurrently, as with `--concurrent-deployment-syncs`.
  var workers: Int { get }
  /// The kinds whose changes `observe` wants, in the order of `ResourceKind`.
  var watches: [ResourceKind] { get }
  /// Whether `observe` also wants every discovered kind: see `ControllerContext.discoveredKinds`.
  var watchesDiscoveredKinds: Bool { get }
  /// Kinds that it reads from the cache without observing them. They must sync before it starts.
  var reads: [ResourceKind] { get }
  /// If not empty, the controller stays dormant until one of these non-essential kinds has had an
  /// object. It then observes everything in its caches as added, and starts.
  var activatedBy: [ResourceKind] { get }
  /// If not nil, the controller stays dormant in the same way, until it would observe an object that
  /// passes this test.
  var activatingObject: (@Sendable (APIObject) -> Bool)? { get }
  /// Whether `observe` makes decisions, and does not only queue keys. It then needs a turn too.
  var decidesWhileObserving: Bool { get }
  /// How often a failing key is retried before it is dropped; nil means no limit.
  var maxRetries: Int? { get }
  /// The retry delay starts at `base` and doubles up to `ceiling`.
  var retryDelays: (base: Span, ceiling: Span) { get }

  /// Called once this process is the leader and the caches have synced.
  mutating func start(_ context: inout ControllerContext)
  /// Something changed in a watched kind. Adds keys with `context.enqueue`.
  mutating func observe(_ delta: Delta, _ context: inout ControllerContext)
  /// Compares the actual and desired state of `key`, and makes the calls needed. The host keeps the
  /// outcome until the key's next reconcile has ended, and Why follows it.
  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  /// Handles the response to a call.
  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome
  /// Called when a key is done: its calls have completed, or it has run out of retries.
  mutating func finished(_ key: ObjectReference, failed: Bool, _ context: inout ControllerContext)
  /// A timer armed with `context.arm` is due.
  mutating func timer(_ id: UInt32, _ context: inout ControllerContext)
  /// Describes the timer with this ID; nil if it is obsolete.
  func purpose(ofTimer id: UInt32) -> Deadline?
  /// Describes why a key is delayed in the queue; nil for a generic description. It may include a
  /// due time, if the queue could deliver the key too early.
  func purpose(ofDelayed key: ObjectReference) -> Deadline?
  /// Adds the deadlines that the controller tracks without a dedicated timer.
  func addDeadlines(to list: inout DeadlineList, _ context: ControllerContext)
  /// What must hold before it removes this finalizer; nil if the finalizer is not its own.
  func condition(forRemoving finalizer: String) -> String?
  /// When it will delete the object, unless something changes.
  func plannedDeletion(of object: ObjectReference, _ context: ControllerContext) -> Tick?
  /// Handles the cloud's response to a request made with `context.ask`.
  mutating func answered(
    _ call: ControllerCall, _ result: CloudResponse.Result, _ context: inout ControllerContext
  ) -> CallOutcome
}

extension Controller {
  public var eventSource: String { name }
  public var rateScale: (qps: Int, burst: Int) { (1, 1) }
  public var watchesDiscoveredKinds: Bool { false }
  public var reads: [ResourceKind] { [] }
  public var activatedBy: [ResourceKind] { [] }
  public var activatingObject: (@Sendable (APIObject) -> Bool)? { nil }
  public var decidesWhileObserving: Bool { false }
  public var maxRetries: Int? { nil }
  public var retryDelays: (base: Span, ceiling: Span) { (.milliseconds(5), .seconds(1000)) }
  public mutating func start(_ context: inout ControllerContext) {}
  public mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome { .usual(response) }
  public mutating func finished(
    _ key: ObjectReference, failed: Bool, _ context: inout ControllerContext
  ) {}
  public mutating func timer(_ id: UInt32, _ context: inout ControllerContext) {}
  public func purpose(ofTimer id: UInt32) -> Deadline? {
    Deadline(.poll, "\(name) runs its periodic check", isRoutine: true)
  }
  public func purpose(ofDelayed key: ObjectReference) -> Deadline? { nil }
  public func condition(forRemoving finalizer: String) -> String? { nil }
  public func plannedDeletion(of object: ObjectReference, _ context: ControllerContext) -> Tick? {
    nil
  }
  public func addDeadlines(to list: inout DeadlineList, _ context: ControllerContext) {}
  public mutating func answered(
    _ call: ControllerCall, _ result: CloudResponse.Result, _ context: inout ControllerContext
  ) -> CallOutcome {
    if case .failed(let message) = result { return .retry(message) }
    return .ok
  }
}

/// The context of a controller's call, which is passed back with the response.
public struct ControllerCall: Sendable {
  /// The key being reconciled; nil for a call from a periodic loop.
  public var key: ObjectReference?
  /// A controller-defined value that tells its calls apart.
  public var step: Int
  public var verb: APIRequest.Verb
  /// The object the call is about.
  public var target: ObjectReference

  /// The `step` reserved for Event writes, which the host handles.
  static let event = Int.min
}

/// A controller's verdict on a response.
public enum CallOutcome: Sendable, Equatable {
  case ok
  /// Retry the key after its back-off. The string is the reason shown in the trace.
  case retry(String)

  /// Retries on any error status.
  public static func usual(_ response: APIResponse) -> CallOutcome {
    response.refusal.map { .retry($0.message) } ?? .ok
  }

  /// Like `usual`, but treats NotFound as success.
  public static func unlessGone(_ response: APIResponse) -> CallOutcome {
    guard let refusal = response.refusal, !refusal.isNotFound else { return .ok }
    return .retry(refusal.message)
  }
}

extension APIResponse {
  /// The object in the response, if any.
  public var object: APIObject? {
    guard case .object(let object) = self else { return nil }
    return object
  }
}
