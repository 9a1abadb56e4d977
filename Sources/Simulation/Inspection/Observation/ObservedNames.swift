import Engine

// What is observed, by the names of things.

extension [Observation.Node] {
  package func named(_ name: String) -> Observation.Node? { place(of: name).map { self[$0] } }
}

extension Observation.Node {
  /// No master: pods are scheduled to it.
  package var isWorker: Bool { roles == "<none>" }
  /// Closed to new pods, as `kubectl get nodes` has it.
  package var isCordoned: Bool { status.contains("SchedulingDisabled") }
}

extension [Observation.Member] {
  package func named(_ name: String) -> Observation.Member? { first { $0.name == name } }
}

extension Observation.LeaseHolder {
  /// The host in a holder's identity, which is `host_uuid`.
  package var holderHost: String { String(holder.prefix { $0 != "_" }) }
}

extension Observation.Action {
  /// The host in `kube-scheduler@master-2`; nil for who has none.
  package var host: Substring? { who.firstIndex(of: "@").map { who[who.index(after: $0)...] } }
}
