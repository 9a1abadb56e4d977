import Engine
import KubeAPI

// Name-based lookups and helpers for observations.

extension [Observation.Node] {
  package func named(_ name: String) -> Observation.Node? { place(of: name).map { self[$0] } }
}

extension Observation.Node {
  /// Whether the node is a worker, not a master.
  package var isWorker: Bool { roles == "<none>" }
  @inlinable public var isReady: Bool { readiness.isReady }
  /// Whether it is Ready, and not cordoned.
  @inlinable public var isSchedulable: Bool { isReady && !isCordoned }
}

extension [Observation.Member] {
  package func named(_ name: String) -> Observation.Member? { first { $0.name == name } }
}

extension Observation.LeaseHolder {
  /// The host in a holder's identity, which is `host_uuid`.
  package var holderHost: String { String(holder.prefix { $0 != "_" }) }
}

extension Observation.Action {
  /// The host in `kube-scheduler@master-2`; nil if the actor has no host.
  package var host: Substring? { who.firstIndex(of: "@").map { who[who.index(after: $0)...] } }
}
