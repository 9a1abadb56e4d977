import Basics
import KubeAPI

/// Read-only values for the dashboard. They do not affect the simulation.
extension APIServer {
  public struct View: Sendable {
    public var name: String
    public var isReady: Bool
    public var readsInFlight: Int
    public var writesInFlight: Int
    public var answered: Int
    public var rejected: Int
    public var watches: Int
    public var etcdRequestsOpen: Int
    public var caches: [CacheView]
  }

  public struct CacheView: Sendable {
    public var kind: ResourceKind
    public var isReady: Bool
    public var revision: Int64
    public var objects: Int
    public var history: Int
    public var watches: Int
  }

  public var view: View {
    View(
      name: configuration.name, isReady: isReady, readsInFlight: readsInFlight,
      writesInFlight: writesInFlight, answered: answered, rejected: rejected,
      watches: watches.count, etcdRequestsOpen: asked.count + feeds.count,
      caches: caches.indices.compactMap(cachedKind).map { kind in
        let cache = cache(kind)
        return CacheView(
          kind: kind, isReady: cache.isReady, revision: cache.revision,
          objects: cache.objects.count, history: cache.historyCount,
          watches: watchers[slots[kind]].count)
      })
  }

  /// The cached object, as this server would answer a read with resource version 0.
  public func cached(_ kind: ResourceKind, _ key: ObjectKey) -> APIObject? {
    let index: Int = slots[kind]
    return index >= 0 ? caches[index].get(key) : nil
  }
}

/// A request in progress.
public struct CallView: Sendable {
  /// A description of what the request is waiting for.
  public let stage: String
  /// When the request times out with a 504 (on the host's monotonic clock), and the timeout's
  /// length.
  public let deadline: Tick
  public let timeout: Span
}

extension APIServer {
  /// Looks up a request by connection and ID; nil if it is not in progress.
  public func call(of connection: ConnectionID, request: RequestID) -> CallView? {
    let client = Client(connection: connection, request: request)
    guard let call = callOfClient[client].flatMap({ calls[$0] }) else { return nil }
    let stage: String
    switch call.stage {
    case .parked: stage = "it waits until the caches have their first lists"
    case .getting: stage = "etcd is asked for the object"
    case .askingRevision, .awaitingRevision: stage = "the cache must reach etcd's revision"
    case .paging: stage = "etcd is asked for a page"
    case .reading: stage = "etcd is asked for the object's newest state"
    case .lookingUp(let kind, let key): stage = "etcd is asked for \(kind.singular) \(key.text)"
    case .awaitingQuota: stage = "its ResourceQuota is being charged"
    case .awaitingLease: stage = "etcd is asked for a lease"
    case .committing: stage = "its transaction is on its way to etcd"
    case .askingKubelets: stage = "it waits for the kubelet"
    case .collecting: stage = "its deletions are under way"
    case .readingBudgets: stage = "it reads the pod's disruption budgets from etcd"
    case .chargingBudget: stage = "it updates the pod's disruption budget"
    }
    return CallView(stage: stage, deadline: call.deadline, timeout: timeout(of: call.request))
  }
}

extension APIServer: Digestible {
  public func digest(into digest: inout Digest) {
    digest.combine(nextCall)
    digest.combine(nextEtcdRequestID)
    digest.combine(calls.count)
    digest.combine(watches.count)
    digest.combine(seed)
    drawnNames.digest(into: &digest)
    for cache in caches {
      digest.combine(UInt64(bitPattern: cache.revision))
      digest.combine(cache.objects.count)
      digest.combine(cache.historyCount)
    }
  }
}
