import Basics
import Etcd
import KubeAPI
import MVCC
import SimulationKernel

/// An event that a client receives from an etcd member. Events arrive in order.
public enum EtcdClientEvent: Sendable {
  case response(request: UInt64, EtcdResponse)
  case watch(WatchResponse)
  case watchCanceled(WatchID, EtcdError, compactRevision: Int64)
  /// The connection broke, with gRPC's error text. All open requests and watches end, and the next
  /// request reconnects, as a gRPC channel does.
  case disconnected(String)
}

/// The header of the member's last response.
public struct EtcdHeader: Sendable, Equatable {
  public var clusterID: UInt64
  public var memberID: UInt64
  public var revision: Int64
  public var raftTerm: UInt64

  public init(clusterID: UInt64, memberID: UInt64, revision: Int64, raftTerm: UInt64) {
    self.clusterID = clusterID
    self.memberID = memberID
    self.revision = revision
    self.raftTerm = raftTerm
  }
}

/// The etcd clients outside the cluster: etcdctl and the clients of the etcd gateway.
///
/// They run on the user's machine, so link faults inside the cluster do not affect them. A member
/// whose process is down refuses their connections. A member that is paused, powered off or
/// disconnected does not respond, which the client's keep-alive eventually detects.
struct EtcdClients: Sendable {
  /// The state of a client's connection, without its queues, so that it is cheap to copy.
  struct Connection: Sendable {
    let process: ProcessID
    /// Incremented for each new connection. Messages for an earlier connection are dropped.
    var epoch: UInt32 = 0
    var isConnected = false
    /// The incarnation of the member's process that accepted the connection.
    var incarnation: UInt32 = 0
    /// The connection is broken, but the client has not noticed yet.
    var isBroken = false
    /// The latest arrival time in each direction, which keeps messages in order.
    var arrivals: (toMember: Tick, toClient: Tick) = (.zero, .zero)
    var isPinging = false
  }

  struct Client: Sendable {
    var connection: Connection
    /// Unanswered requests by ID. There may be hundreds, so they are only accessed by ID.
    var open = LookupTable<UInt64, OpenRequest>()
    var watches = 0
    /// When the member stopped responding to pings.
    var silentSince: Tick?
    var header: EtcdHeader?
    var events: [EtcdClientEvent] = []

    var hasStreams: Bool { !open.isEmpty || watches > 0 }

    /// Records an event from the member.
    mutating func hear(_ event: EtcdClientEvent, _ header: EtcdHeader?) {
      if let header { self.header = header }
      switch event {
      case .response(let number, let response):
        open[number] = nil
        switch response {
        case .watchCreated: watches += 1
        case .watchCanceled: watches -= 1
        default: break
        }
      case .watch: break
      case .watchCanceled: watches -= 1
      case .disconnected:
        connection.epoch += 1
        connection.isConnected = false
        connection.isBroken = false
        silentSince = nil
        open = LookupTable()
        watches = 0
      }
      events.append(event)
    }
  }

  /// A request that is waiting for its response.
  struct OpenRequest: Sendable {
    /// The trace record of the input that sent the request.
    let cause: TraceID
    let isWrite: Bool
  }

  private(set) var clients = LookupTable<UInt64, Client>()
  private var nextClient: UInt64 = 1
  var nextRequest: UInt64 = 1

  /// etcdctl's --keepalive-time and --keepalive-timeout.
  static let pingInterval = Span.seconds(2)
  static let pingTimeout = Span.seconds(6)
  /// If more events than this are queued, nothing is reading them and the connection is dropped.
  static let eventLimit = 200_000

  subscript(id: UInt64) -> Client? {
    get { clients[id] }
    _modify { yield &clients[id] }
  }

  mutating func open(_ process: ProcessID) -> UInt64 {
    defer { nextClient += 1 }
    clients[nextClient] = Client(connection: Connection(process: process))
    return nextClient
  }

  // These accessors avoid copying a client, because they run several times per request.

  func connection(_ id: UInt64) -> Connection? { clients[id]?.connection }
  func open(_ request: UInt64, of id: UInt64) -> OpenRequest? { clients[id]?.open[request] }
  func eventCount(_ id: UInt64) -> Int { clients[id]?.events.count ?? 0 }
  func header(_ id: UInt64) -> EtcdHeader? { clients[id]?.header }

  mutating func modify(_ id: UInt64, _ change: (inout Client) -> Void) {
    clients.modify(id, change)
  }

  /// The IDs of a member's clients, sorted.
  func clients(of process: ProcessID) -> [UInt64] {
    clients.sortedKeys.filter { clients[$0]?.connection.process == process }
  }

  var isEmpty: Bool { clients.isEmpty }

  // A token identifies a client and one of its connections. The highest bit is set for external
  // clients and clear for API servers.
  private static let mark: UInt64 = 1 << 63

  static func token(_ client: UInt64, _ epoch: UInt32) -> UInt64 {
    mark | client << 24 | UInt64(epoch & 0xFF_FFFF)
  }

  /// The client and connection that a token identifies; nil for an API server's token.
  static func client(of token: UInt64) -> (id: UInt64, epoch: UInt32)? {
    guard token & mark != 0 else { return nil }
    return ((token ^ mark) >> 24, UInt32(token & 0xFF_FFFF))
  }
}
