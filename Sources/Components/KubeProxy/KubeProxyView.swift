import Basics
import KubeAPI

/// One node's rules, for display.
public struct KubeProxyView: Sendable {
  public struct Service: Sendable {
    public var key: ObjectKey
    public var clusterIP: String
    public var ports: [ServicePort]
    public var endpoints: Int
  }
  public var nodeName: String
  /// How old the rules are; nil before the first sync of this process.
  public var sinceSync: Span?
  public var syncs: UInt64
  /// The number of services that changed since the last sync.
  public var pending: Int
  public var isWatching: Bool
  public var services: [Service]
}
