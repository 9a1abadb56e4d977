/// What an API server loses with its connection to an etcd member.
public struct EtcdLoss: Sendable {
  public enum Reason: Sendable {
    /// The member has closed the connection, or its process has ended.
    case closed
    /// Packets went unacknowledged for too long.
    case timedOut
    /// The member did not answer a keep-alive ping.
    case pingFailed
  }

  let reason: Reason
  /// The requests whose outcome is now unknown; nil for all of them.
  let requests: [UInt64]?
  let endsWatches: Bool

  public init(_ reason: Reason, requests: [UInt64]? = nil, endsWatches: Bool = true) {
    self.reason = reason
    self.requests = requests
    self.endsWatches = endsWatches
  }

  /// The error of a write that was under way.
  var message: String {
    let unavailable = "rpc error: code = Unavailable desc = "
    return switch reason {
    case .closed: "error reading from server: EOF"
    case .timedOut: unavailable + "error reading from server: read: connection timed out"
    case .pingFailed: unavailable + "keepalive ping failed to receive ACK within timeout"
    }
  }
}
