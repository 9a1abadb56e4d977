import Basics
import Etcd
import KubeAPI
import MVCC

extension APIServer {
  /// Identifies a client connection. The transport assigns it.
  public typealias ConnectionID = UInt64
  /// Identifies a request within a connection. The client assigns it.
  public typealias RequestID = UInt64

  /// An input to an API server.
  public enum Event: Sendable {
    /// The process has just started with empty memory.
    case started
    /// The process gets SIGTERM.
    case terminate
    /// A client sends a request.
    case request(ConnectionID, RequestID, APIRequest)
    /// A client closes a watch or cancels a request.
    case cancel(ConnectionID, RequestID)
    /// A client's connection has closed, which cancels its requests and watches.
    case connectionClosed(ConnectionID)
    /// etcd's response, possibly an error, to the request with this ID.
    case etcdResponse(UInt64, EtcdResponse)
    /// Events of an etcd watch, in order. The watch ID is the ID of the request that opened it, or
    /// -1 for a progress notification that applies to all watches.
    case etcdWatch(WatchResponse)
    /// etcd ended the watch with this number.
    case etcdWatchCanceled(UInt64, EtcdError)
    /// The connection to an etcd member was lost.
    indirect case etcdDisconnected(EtcdLoss)
    /// etcd refused the connection, so the request with this ID was never sent.
    indirect case etcdRefused(UInt64, EtcdRequest)
    /// A kubelet's answer for the call with this number.
    indirect case kubeletResponse(UInt64, node: String, KubeletResponse)
    /// A timer armed with `Effects.arm` is due.
    case timer(TimerID)
  }

  /// Identifies a timer by a tag and a payload, like `ControllerRuntime.TimerID`.
  @frozen
  public struct TimerID: Hashable, Sendable {
    public var rawValue: UInt64
    @inlinable public init(rawValue: UInt64) { self.rawValue = rawValue }
    @inlinable public init(tag: UInt8, payload: UInt64 = 0) {
      precondition(payload < 1 << 56, "a timer's payload has 56 bits")
      rawValue = UInt64(tag) << 56 | payload
    }
    @inlinable public var tag: UInt8 { UInt8(rawValue >> 56) }
    @inlinable public var payload: UInt64 { rawValue & ((1 << 56) - 1) }
  }

  /// An output of an API server.
  public enum Effect: ComponentEffect {
    /// The response to a request.
    case respond(ConnectionID, RequestID, APIResponse)
    /// Events of an open watch, in order.
    case watchEvents(ConnectionID, RequestID, [WatchEvent])
    /// A watch has ended, either normally (nil) or with an error such as 410 Expired.
    case watchClosed(ConnectionID, RequestID, APIStatus?)
    /// Send a request to etcd. The response carries the same ID, which also serves as the watch ID.
    case etcd(UInt64, EtcdRequest)
    /// Send a request to a kubelet for the call with this ID.
    indirect case kubelet(UInt64, node: String, KubeletRequest)
    /// Deliver the timer after a span of this host's monotonic clock.
    case arm(TimerID, Span)
    /// Add a record to the trace. It becomes the cause of the later effects of this step.
    case note(Note)
    /// Attribute the later effects of this step to an earlier record instead of the current event.
    case because(TraceID)
    /// Exit the process. Its supervisor restarts it.
    case exit(code: Int, reason: String)
  }

  public typealias Effects = EffectBuffer<Effect>

  /// Identifies a client's request by its connection and request ID.
  struct Client: Hashable, Comparable, Sendable {
    var connection: ConnectionID
    var request: RequestID
    static func < (a: Client, b: Client) -> Bool {
      a.connection == b.connection ? a.request < b.request : a.connection < b.connection
    }
  }
}

extension EffectBuffer<APIServer.Effect> {
  mutating func respond(_ client: APIServer.Client, _ response: APIResponse) {
    append(.respond(client.connection, client.request, response))
  }
  mutating func watchEvents(_ client: APIServer.Client, _ events: [WatchEvent]) {
    append(.watchEvents(client.connection, client.request, events))
  }
  mutating func watchClosed(_ client: APIServer.Client, _ status: APIStatus?) {
    append(.watchClosed(client.connection, client.request, status))
  }
  mutating func etcd(_ id: UInt64, _ request: EtcdRequest) { append(.etcd(id, request)) }
  mutating func kubelet(_ id: UInt64, node: String, _ request: KubeletRequest) {
    append(.kubelet(id, node: node, request))
  }
}
