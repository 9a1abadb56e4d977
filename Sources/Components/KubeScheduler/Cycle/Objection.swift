import KubeAPI

/// What a filter has found on a node, where its own message leaves that out.
public enum Objection: Sendable, Equatable {
  /// The domain to which a topology spread constraint compares the others.
  public enum Baseline: Sendable, Equatable {
    /// With `isTainted`, the pod tolerates no node of it.
    case emptiest(String, pods: Int, isTainted: Bool)
    /// There are fewer domains than `minDomains`, so the emptiest counts as zero.
    case missingDomains(Int, needed: Int)
  }

  case portInUse(Int32, by: ObjectKey)
  case missingTopologyKey(String)
  case skew(domain: String, pods: Int, maxSkew: Int, Baseline)
}

extension CycleState {
  func objection(of plugin: Plugin?, on slot: Int, _ cache: SchedulerCache) -> Objection? {
    switch plugin {
    case .nodePorts?: nodePorts?.objection(on: slot, cache)
    case .podTopologySpread?: podTopologySpread?.objection(on: slot, cache)
    default: nil
    }
  }
}
