import KubeAPI

/// The number of pods that match a term, per domain of its topology key.
struct DomainCounts {
  let column: Int
  var counts: [Int64]

  init(_ key: String, _ cache: inout SchedulerCache) {
    column = cache.column(of: key)
    counts = Array(repeating: 0, count: cache.columns[column].domainCount)
  }

  mutating func add(_ amount: Int64, on slot: Int, _ cache: SchedulerCache) {
    let domain = Int(cache.columns[column].domains[slot])
    if domain >= 0 { counts[domain] += amount }
  }

  /// Nil if the node lacks the topology label.
  func count(_ slot: Int, _ cache: SchedulerCache) -> Int64? {
    let domain = Int(cache.columns[column].domains[slot])
    return domain < 0 ? nil : counts[domain]
  }
}

/// Rejects nodes that would violate the pod's required affinity or anti-affinity, or the required
/// anti-affinity of an existing pod.
struct InterPodAffinity: FilterPlugin {
  private static let affinityBit: UInt16 = 1
  private static let antiAffinityBit: UInt16 = 2
  private static let existingBit: UInt16 = 4

  static func text(_ reasons: UInt16) -> String {
    switch reasons {
    case affinityBit: "node(s) didn't match pod affinity rules"
    case antiAffinityBit: "node(s) didn't match pod anti-affinity rules"
    default: "node(s) didn't satisfy existing pods anti-affinity rules"
    }
  }

  private let info: PodInfo
  private let namespaceLabels: StringMap
  private let affinityTerms: [AffinityTerm]
  private let antiAffinityTerms: [AffinityTerm]
  /// One entry per term. Terms with the same topology key share their counts, because pods are
  /// counted by key and value.
  private var affinity: [DomainCounts] = []
  private var antiAffinity: [DomainCounts] = []
  private var existing: [DomainCounts] = []
  /// Whether the pod matches its own required affinity terms.
  private let matchesOwnAffinity: Bool

  /// Nil (Skip) if the pod has no required terms and no existing pod's anti-affinity matches it.
  init?(_ info: PodInfo, _ cache: inout SchedulerCache) {
    self.info = info
    namespaceLabels = cache.namespaces.labels(of: info.namespace)
    affinityTerms = info.terms.requiredAffinity.map { $0.merged(with: cache.namespaces) }
    antiAffinityTerms = info.terms.requiredAntiAffinity.map { $0.merged(with: cache.namespaces) }
    matchesOwnAffinity = affinityTerms.allMatch(
      namespace: info.namespace, labels: info.labels, namespaceLabels: StringMap())
    for term in affinityTerms { Self.counts(of: term.topologyKey, in: &affinity, &cache) }
    for term in antiAffinityTerms { Self.counts(of: term.topologyKey, in: &antiAffinity, &cache) }
    countExisting(&cache)
    if affinityTerms.isEmpty && antiAffinityTerms.isEmpty {
      if existing.allSatisfy({ $0.counts.allSatisfy { $0 == 0 } }) { return nil }
    } else {
      countIncoming(cache)
    }
  }

  @discardableResult
  private static func counts(
    of key: String, in list: inout [DomainCounts], _ cache: inout SchedulerCache
  ) -> Int {
    let column = cache.column(of: key)
    if let at = list.firstIndex(where: { $0.column == column }) { return at }
    list.append(DomainCounts(key, &cache))
    return list.count - 1
  }

  /// Counts the existing pods whose required anti-affinity matches this pod.
  private mutating func countExisting(_ cache: inout SchedulerCache) {
    for number in cache.classes.withRequiredAntiAffinity {
      for term in cache.classes[number].terms.requiredAntiAffinity
      where term.matches(
        namespace: info.namespace, labels: info.labels, namespaceLabels: namespaceLabels)
      {
        let at = Self.counts(of: term.topologyKey, in: &existing, &cache)
        for placement in cache.classes[number].placements
        where cache.rows[Int(placement.slot)].exists {
          existing[at].add(
            Int64(placement.live + placement.terminating), on: Int(placement.slot), cache)
        }
      }
    }
  }

  /// Counts the existing pods that match this pod's required affinity and anti-affinity.
  private mutating func countIncoming(_ cache: SchedulerCache) {
    for podClass in cache.classes.classes where !podClass.placements.isEmpty {
      let together = matchesAffinity(podClass.namespace, podClass.labels)
      for placement in podClass.placements where cache.rows[Int(placement.slot)].exists {
        let count = Int64(placement.live + placement.terminating)
        if together { addAffinity(count, Int(placement.slot), cache) }
      }
      for term in antiAffinityTerms
      where term.matches(
        namespace: podClass.namespace, labels: podClass.labels, namespaceLabels: StringMap())
      {
        for placement in podClass.placements where cache.rows[Int(placement.slot)].exists {
          addAntiAffinity(
            term, Int64(placement.live + placement.terminating), Int(placement.slot), cache)
        }
      }
    }
  }

  private func matchesAffinity(_ namespace: String, _ labels: StringMap) -> Bool {
    affinityTerms.allMatch(namespace: namespace, labels: labels, namespaceLabels: StringMap())
  }

  private mutating func addAffinity(_ count: Int64, _ slot: Int, _ cache: SchedulerCache) {
    for term in affinityTerms {
      for index in affinity.indices
      where cache.columns[affinity[index].column].key == term.topologyKey {
        affinity[index].add(count, on: slot, cache)
      }
    }
  }

  private mutating func addAntiAffinity(
    _ term: AffinityTerm, _ count: Int64, _ slot: Int, _ cache: SchedulerCache
  ) {
    for index in antiAffinity.indices
    where cache.columns[antiAffinity[index].column].key == term.topologyKey {
      antiAffinity[index].add(count, on: slot, cache)
    }
  }

  func filter(_ slot: Int, _ cache: SchedulerCache) -> Verdict {
    if !satisfiesAffinity(slot, cache) {
      return Verdict(.interPodAffinity, reasons: Self.affinityBit, isResolvable: false)
    }
    for item in antiAffinity where item.count(slot, cache) ?? 0 > 0 {
      return Verdict(.interPodAffinity, reasons: Self.antiAffinityBit, isResolvable: true)
    }
    for item in existing where item.count(slot, cache) ?? 0 > 0 {
      return Verdict(.interPodAffinity, reasons: Self.existingBit, isResolvable: true)
    }
    return .feasible
  }

  private func satisfiesAffinity(_ slot: Int, _ cache: SchedulerCache) -> Bool {
    var hasAll = true
    for item in affinity {
      guard let count = item.count(slot, cache) else { return false }
      if count <= 0 { hasAll = false }
    }
    if hasAll { return true }
    // Allow the first pod of a group with affinity to itself, or none could ever be scheduled.
    return matchesOwnAffinity && affinity.allSatisfy { $0.counts.allSatisfy { $0 == 0 } }
  }

  /// The first term that refuses the node, in the order of `filter`.
  func objection(on slot: Int, _ cache: SchedulerCache) -> Objection? {
    guard satisfiesAffinity(slot, cache) else { return affinityObjection(on: slot, cache) }
    let labels = cache.details[slot].labels
    let nodes = cache.tree.order.map { cache.details[Int($0)] }
    func isInDomain(_ node: NodeDetail, _ term: AffinityTerm) -> Bool {
      labels[term.topologyKey] != nil && node.labels[term.topologyKey] == labels[term.topologyKey]
    }
    for term in antiAffinityTerms {
      let match = nodes.filter { isInDomain($0, term) }.flatMap(\.pods).first {
        term.matches(namespace: $0.namespace, labels: $0.labels, namespaceLabels: StringMap())
      }
      if let match { return .antiAffinity(Objection.Term(term), matching: match.key) }
    }
    for node in nodes {
      for other in node.pods {
        let term = other.terms.requiredAntiAffinity.first { term in
          isInDomain(node, term)
            && term.matches(
              namespace: info.namespace, labels: info.labels, namespaceLabels: namespaceLabels)
        }
        if let term { return .existingAntiAffinity(Objection.Term(term), of: other.key) }
      }
    }
    return nil
  }

  private func affinityObjection(on slot: Int, _ cache: SchedulerCache) -> Objection? {
    guard let unmet = affinity.first(where: { ($0.count(slot, cache) ?? 0) <= 0 }) else {
      return nil
    }
    let key = cache.columns[unmet.column].key
    guard unmet.count(slot, cache) != nil else { return .missingTopologyKey(key) }
    // A pod counts only if it matches all the terms.
    let selectors = affinityTerms.map { Objection.Term($0).selector }
    let term = affinityTerms.first { $0.topologyKey == key }
    let whole = Objection.Term(selector: selectors.joined(separator: " and "), topologyKey: key)
    let matching = cache.tree.order.flatMap { cache.details[Int($0)].pods }.filter { other in
      affinityTerms.allSatisfy {
        $0.matches(namespace: other.namespace, labels: other.labels, namespaceLabels: StringMap())
      }
    }
    guard matching.isEmpty else { return .affinityElsewhere(whole, pods: matching.map(\.key)) }
    return .affinity(
      whole, namespaces: term?.namespaceSelector == nil ? term?.namespaces ?? [] : [])
  }

  /// Updates the counts for a pod that is added to a node (`sign` 1) or removed (−1).
  mutating func update(_ other: PodInfo, on slot: Int, sign: Int64, _ cache: inout SchedulerCache) {
    for term in other.terms.requiredAntiAffinity
    where term.matches(
      namespace: info.namespace, labels: info.labels, namespaceLabels: namespaceLabels)
    {
      let at = Self.counts(of: term.topologyKey, in: &existing, &cache)
      existing[at].add(sign, on: slot, cache)
    }
    if matchesAffinity(other.namespace, other.labels) { addAffinity(sign, slot, cache) }
    for term in antiAffinityTerms
    where term.matches(
      namespace: other.namespace, labels: other.labels, namespaceLabels: StringMap())
    {
      addAntiAffinity(term, sign, slot, cache)
    }
  }
}

extension Objection.Term {
  fileprivate init(_ term: AffinityTerm) {
    let text = term.selector.map { $0.isEmpty ? "any labels" : $0.text }
    self.init(selector: text ?? "a missing labelSelector", topologyKey: term.topologyKey)
  }
}
