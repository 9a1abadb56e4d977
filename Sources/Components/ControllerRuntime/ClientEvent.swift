import Basics
import KubeAPI

/// Identifies a request within a connection. A process never reuses an ID.
public typealias RequestID = UInt64

/// An input to a component that is an API client: the scheduler, controller managers, kubelet and
/// kube-proxy.
public enum ClientEvent: Sendable {
  /// The process has just started with empty memory.
  case started
  /// A timer armed with `Effects.arm` is due.
  case timer(TimerID)
  /// The response to a request, or the rejection of a watch.
  case response(RequestID, APIResponse)
  /// Events of a watch, in order.
  case watch(RequestID, [WatchEvent])
  /// The server ended a watch, either normally at its timeout (nil) or with an error such as 410
  /// Expired.
  case watchClosed(RequestID, APIStatus?)
  /// The connection to the API server was lost, with all its requests and watches. The outcome of
  /// those requests is unknown. The next request reconnects.
  case disconnected(String)
}

/// Identifies a timer by a component-defined tag and a payload.
@frozen
public struct TimerID: Hashable, Sendable {
  public var rawValue: UInt64
  @inlinable public init(tag: UInt8, payload: UInt64 = 0) {
    precondition(payload < 1 << 56, "a timer's payload has 56 bits")
    rawValue = UInt64(tag) << 56 | payload
  }
  @inlinable public var tag: UInt8 { UInt8(rawValue >> 56) }
  @inlinable public var payload: UInt64 { rawValue & ((1 << 56) - 1) }
}

/// An output of a component.
public enum ClientEffect: ComponentEffect {
  /// Send a request to the API server. A watch stays open under the request's ID.
  case request(RequestID, APIRequest)
  /// Close a watch, or give up on a request.
  case cancel(RequestID)
  /// Close the connection. The next request reconnects, possibly to another server.
  case hangUp
  /// Deliver `timer` after `span` on this host's monotonic clock. Timers cannot be canceled, so a
  /// component must ignore obsolete ones.
  case arm(TimerID, Span)
  /// Add a record to the trace. It becomes the cause of the later effects of this step.
  case note(Note)
  /// Attribute the later effects of this step to an earlier record instead of the current event.
  case because(TraceID)
  /// A pass has ended. That changes nothing in the simulation.
  indirect case pass(Pass)
  /// Exit the process, for example on "leaderelection lost". Its supervisor restarts it.
  case exit(code: Int, reason: String)
}

public typealias Effects = EffectBuffer<ClientEffect>

extension EffectBuffer<ClientEffect> {
  public mutating func request(_ id: RequestID, _ request: APIRequest) {
    append(.request(id, request))
  }
  public mutating func cancel(_ id: RequestID) { append(.cancel(id)) }
  public mutating func end(_ pass: Pass) { append(.pass(pass)) }
  public mutating func hangUp() { append(.hangUp) }
  public mutating func exit(code: Int, reason: String) { append(.exit(code: code, reason: reason)) }
}
