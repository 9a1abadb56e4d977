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

  /// A required term of pod affinity or anti-affinity.
  public struct Term: Sendable, Equatable {
    /// The labels that it selects, as kubectl prints them.
    public let selector: String
    public let topologyKey: String

    public init(selector: String, topologyKey: String) {
      self.selector = selector
      self.topologyKey = topologyKey
    }
  }

  case portInUse(Int32, by: ObjectKey)
  case missingTopologyKey(String)
  case skew(domain: String, pods: Int, maxSkew: Int, Baseline)
  /// The node's domain has no pod that the pod's affinity asks for. It looks in these namespaces,
  /// or in all if there are none.
  case affinity(Term, namespaces: [String])
  /// The pods that the pod's affinity asks for are all in other domains. Never empty.
  case affinityElsewhere(Term, pods: [ObjectKey])
  /// The pod's own anti-affinity matches this pod in the node's domain.
  case antiAffinity(Term, matching: ObjectKey)
  /// The anti-affinity of this pod in the node's domain matches the pod.
  case existingAntiAffinity(Term, of: ObjectKey)
}

extension CycleState {
  func objection(of plugin: Plugin?, on slot: Int, _ cache: SchedulerCache) -> Objection? {
    switch plugin {
    case .nodePorts?: nodePorts?.objection(on: slot, cache)
    case .podTopologySpread?: podTopologySpread?.objection(on: slot, cache)
    case .interPodAffinity?: interPodAffinity?.objection(on: slot, cache)
    default: nil
    }
  }
}
