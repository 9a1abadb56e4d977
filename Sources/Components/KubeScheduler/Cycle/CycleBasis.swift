import KubeAPI

/// Writes down what one scheduling cycle has compared, for the trace.
enum CycleBasis {
  private static let rule: String = "schedulingCycle"
  private static let mostRunnersUp: Int = 4
  private static let mostVerdicts: Int = 8
  private static let mostRanked: Int = 8
  /// In a larger cluster, a binding omits the rejections, because re-execution can recover them.
  private static let mostNodesWithRefusals: Int = 100
  private static let mostNodesWithRoom: Int = 40

  /// The chosen node, the runners-up and the rejections, before the pod is assumed on the node.
  static func binding(
    to chosen: Int, total: Int64, _ table: CycleTable, _ state: CycleState, _ cache: SchedulerCache,
    _ nominator: Nominator
  ) -> Basis {
    var others: [(total: Int64, slot: Int)] = []
    for (position, score) in table.totals.enumerated() {
      if others.count == mostRunnersUp, let last = others.last, last.total >= score { continue }
      let slot = Int(table.feasible[position])
      if slot == chosen { continue }
      let at = others.firstIndex { $0.total < score } ?? others.count
      others.insert((score, slot), at: at)
      if others.count > mostRunnersUp { others.removeLast() }
    }
    var alternatives = [
      Basis.Alternative(
        cache.details[chosen].name, isChosen: true, by: "Score",
        .score(total, drawnFrom: table.best.count))
    ]
    for other in others {
      alternatives.append(
        Basis.Alternative(cache.details[other.slot].name, by: "Score", .score(other.total)))
    }
    if cache.nodeCount <= mostNodesWithRefusals { alternatives += refusals(table, state, cache) }
    return Basis(
      rule, comparing: room(chosen: chosen, table, state, cache, nominator),
      alternatives: alternatives)
  }

  static func refusal(
    _ table: CycleTable, _ state: CycleState, _ cache: SchedulerCache, _ nominator: Nominator
  ) -> Basis {
    Basis(
      rule, comparing: room(chosen: nil, table, state, cache, nominator),
      alternatives: refusals(table, state, cache))
  }

  /// The victims, and the pods that may stay on their node.
  static func preemption(
    of candidate: DefaultPreemption.Candidate, for preemptor: PodInfo, _ cache: SchedulerCache,
    _ nominator: Nominator
  ) -> Basis {
    let slot = Int(candidate.slot)
    let resource = CountedResource.scarcest(for: preemptor, on: [slot], cache, nominator)
    let spared = cache.details[slot].pods.filter { pod in
      !pod.key.isSystemComponent && !candidate.victims.contains { $0.uid == pod.uid }
    }
    let ranked =
      candidate.victims.reversed() + spared.sorted { ($0.priority, $0.key) < ($1.priority, $1.key) }
    let entries = ranked.prefix(max(mostRanked, candidate.victims.count)).enumerated().map {
      rank, pod in
      Basis.Ranking.Entry(
        pod.key, priority: Int(pod.priority), request: resource.value(resource.request(of: pod)),
        isChosen: rank < candidate.victims.count)
    }
    let held = resource.request(of: nominator.pods(on: cache.details[slot].name, before: preemptor))
    let free = resource.capacity(of: slot, cache) - resource.taken(on: slot, cache) - held
    let claimant = Basis.Ranking.Claimant(
      priority: Int(preemptor.priority), needed: resource.value(resource.request(of: preemptor)),
      free: resource.value(free))
    return Basis(
      "selectVictimsOnNode",
      comparing: .ranking(Basis.Ranking(resource.name, for: claimant, entries: entries)))
  }

  /// Groups the rejected nodes by verdict.
  private static func refusals(_ table: CycleTable, _ state: CycleState, _ cache: SchedulerCache)
    -> [Basis.Alternative]
  {
    var words: [(verdict: Verdict, count: Int, first: Int)] = []
    for slot in cache.tree.order where table.verdicts[Int(slot)].isRefusal {
      let verdict = table.verdicts[Int(slot)]
      if let at = words.firstIndex(where: { $0.verdict == verdict }) {
        words[at].count += 1
      } else if words.count < mostVerdicts {
        words.append((verdict, 1, Int(slot)))
      }
    }
    return words.map { word in
      Basis.Alternative(
        word.count == 1 ? cache.details[word.first].name : "\(word.count) nodes",
        by: word.verdict.plugin.map { "\($0)" } ?? "PreFilter",
        state.texts(word.verdict).joined(separator: ", "))
    }
  }

  private static func room(
    chosen: Int?, _ table: CycleTable, _ state: CycleState, _ cache: SchedulerCache,
    _ nominator: Nominator
  ) -> Basis.Comparison? {
    guard cache.nodeCount <= mostNodesWithRoom else { return nil }
    let judged = cache.tree.order.map(Int.init).filter { !table.verdicts[$0].isUnknown }
    let short = judged.filter { table.verdicts[$0].plugin == .nodeResourcesFit }
    let fitting = judged.filter { table.verdicts[$0].isFeasible }
    let deciding = [short, fitting].first { !$0.isEmpty } ?? judged
    let resource = CountedResource.scarcest(for: state.info, on: deciding, cache, nominator)
    let best = chosen.flatMap { table.feasible.firstIndex(of: Int32($0)) }
    let places = judged.map { slot in
      let position = table.feasible.firstIndex(of: Int32(slot))
      let score = position.flatMap { table.totals.indices.contains($0) ? table.totals[$0] : nil }
      var verdict = Basis.Room.Verdict.fits(
        score: score, lostBy: shortcoming(of: position, against: best, table))
      if slot == chosen {
        verdict = .chosen(score: score)
      } else if table.verdicts[slot].isRefusal {
        verdict = .refused(misfit(table.verdicts[slot], on: slot, state, cache, nominator))
      }
      let nominated = nominator.pods(on: cache.details[slot].name, before: state.info)
      let held = resource.request(of: nominated)
      let hold = Basis.Room.Hold(resource.value(held), for: nominated.map(\.key))
      return Basis.Room.Place(
        cache.details[slot].name, capacity: resource.value(resource.capacity(of: slot, cache)),
        used: resource.value(resource.taken(on: slot, cache)), held: held > 0 ? hold : nil, verdict)
    }
    return .room(
      Basis.Room(
        resource.name, needed: resource.value(resource.request(of: state.info)),
        labels: state.info.pod.spec.nodeSelector, in: places.sorted { $0.name < $1.name }))
  }

  /// The score in which a node is furthest behind the chosen one; nil unless its total is lower.
  private static func shortcoming(of position: Int?, against best: Int?, _ table: CycleTable)
    -> Basis.Room.Preference?
  {
    guard let position, let best, table.totals.indices.contains(max(position, best)),
      table.totals[position] < table.totals[best]
    else { return nil }
    func deficit(_ column: CycleTable.ScoreColumn) -> Int64 {
      (column.normalized[best] - column.normalized[position]) * column.plugin.weight
    }
    return switch table.columns.max(by: { deficit($0) < deficit($1) })?.plugin {
    case .nodeResourcesFit?: .freeRoom
    case .nodeResourcesBalancedAllocation?: .balance
    case .podTopologySpread?: .spread
    case .imageLocality?: .image
    case .nodeAffinity?: .nodeAffinity
    case .interPodAffinity?: .podAffinity
    case .taintToleration?: .taints
    case .volumeBinding?: .volumes
    default: nil
    }
  }

  private static func misfit(
    _ verdict: Verdict, on slot: Int, _ state: CycleState, _ cache: SchedulerCache,
    _ nominator: Nominator
  ) -> Basis.Room.Misfit {
    let spec = state.info.pod.spec
    switch verdict.plugin {
    case .nodeUnschedulable?: return .cordoned
    case .taintToleration?:
      let taints = cache.taints.sets[Int(cache.rows[slot].taints)]
      return .taint(key: TaintToleration.firstUntolerated(spec.tolerations, taints)?.key ?? "")
    case .nodeName?, nil: return .notNamed
    case .nodeAffinity?:
      var lacking = StringMap()
      for label in spec.nodeSelector.entries
      where cache.details[slot].labels[label.key] != label.value {
        lacking[label.key] = label.value
      }
      return lacking.isEmpty ? .nodeAffinity : .lacksLabels(lacking)
    case .nodePorts?: return .portInUse
    case .nodeResourcesFit?:
      return .tooLittle(
        resource: CountedResource.scarcest(for: state.info, on: [slot], cache, nominator).name)
    case .podTopologySpread?: return .spread
    case .interPodAffinity?:
      guard case .affinity? = state.objection(of: .interPodAffinity, on: slot, cache) else {
        return .antiAffinity
      }
      return .podAffinity
    case .volumeBinding?, .volumeZone?, .volumeRestrictions?, .nodeVolumeLimits?: return .volume
    default: return .other(state.texts(verdict).joined(separator: ", "))
    }
  }
}
