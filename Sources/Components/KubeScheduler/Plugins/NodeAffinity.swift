import KubeAPI

/// Refuses nodes that the pod's node selector or required node affinity does not match, and prefers
/// those that its preferred terms match.
struct NodeAffinity: FilterPlugin {
  static let reason = "node(s) didn't match Pod's node affinity/selector"
  static let conflict = "pod affinity terms conflict"
  private let required: RequiredNodeAffinity

  /// Nil (Skip) if the pod has no node selector and no required node affinity.
  init?(_ info: PodInfo) {
    let required = RequiredNodeAffinity(info.pod.spec)
    if required.isEmpty { return nil }
    self.required = required
  }

  func filter(_ slot: Int, _ cache: SchedulerCache) -> Verdict {
    let detail = cache.details[slot]
    return required.matches(detail.labels, name: detail.name)
      ? .feasible : Verdict(.nodeAffinity, isResolvable: false)
  }

  /// The PreFilter result for affinity terms that select nodes by name.
  enum Narrowing: Equatable {
    case allNodes
    case names([String])
    /// The terms require conflicting node names.
    case conflict
  }

  static func narrowing(_ spec: PodSpec) -> Narrowing {
    guard let terms = spec.affinity?.nodeAffinity?.required, !terms.isEmpty else {
      return .allNodes
    }
    var union: [String] = []
    for term in terms {
      var names: [String]?
      for field in term.matchFields
      where field.key == "metadata.name" && field.operatorName == "In" {
        names = names.map { $0.filter(field.values.contains) } ?? field.values
      }
      guard let names else { return .allNodes }
      for name in names where !union.contains(name) { union.append(name) }
    }
    return union.isEmpty ? .conflict : .names(union.sorted())
  }
}

/// Scores nodes by the pod's preferred terms.
struct PreferredNodeAffinity {
  private let terms: [(weight: Int64, term: ParsedNodeSelectorTerm)]

  /// Nil (Skip) if the pod has no preferred terms.
  init?(_ info: PodInfo) {
    guard let preferred = info.pod.spec.affinity?.nodeAffinity?.preferred, !preferred.isEmpty
    else { return nil }
    terms = preferred.compactMap { item in
      guard item.weight != 0, let term = ParsedNodeSelectorTerm(item.preference) else { return nil }
      return (Int64(item.weight), term)
    }
  }

  func score(_ nodes: [Int32], _ cache: SchedulerCache, into raw: inout [Int64]) {
    for slot in nodes {
      let detail = cache.details[Int(slot)]
      var sum: Int64 = 0
      for (weight, term) in terms where term.matches(detail.labels, name: detail.name) {
        sum += weight
      }
      raw.append(sum)
    }
  }
}
