import Basics
import KubeAPI
import Story

// What somebody who reads only a comparison's figures would expect. No component's code is asked.
extension Basis.Comparison {
  func gives(_ step: Step) -> Bool {
    gives(step.kind, pods: step.pods, number: step.grounds?.decidedNumber)
  }

  /// - Parameter number: the pods that an autoscaler has settled on, or the evictions that a budget
  ///   allows.
  func gives(_ kind: Step.Kind, pods: [ObjectKey] = [], number: Int? = nil) -> Bool {
    switch self {
    case .count(let count): count.gives(kind, number: number)
    case .time(let wait): wait.gives(kind)
    case .labels(let selection): selection.gives(kind)
    case .room(let room): RoomFigures(room).gives(kind)
    case .ranking(let ranking): ranking.gives(victims: pods)
    case .scaling(let scaling): scaling.gives(pods: number)
    case .template(let templates): kind.isNewReplicaSet && templates.differ
    }
  }
}

extension Basis.Templates {
  /// A ReplicaSet's template always has one label more than its Deployment's.
  fileprivate var differ: Bool {
    var existing = newest
    existing?.metadata.labels["pod-template-hash"] = wanted.metadata.labels["pod-template-hash"]
    return existing != wanted
  }
}

extension Basis.Count {
  fileprivate func gives(_ kind: Step.Kind, number: Int?) -> Bool {
    switch kind {
    case .createsPod: counted < wanted
    case .deletesPod: counted > wanted
    case .scalesReplicaSet(let scaling):
      switch bound {
      case .exactly: scaling.from == counted && scaling.to == wanted
      case .atMost: scaling.to > scaling.from && counted + scaling.to - scaling.from <= wanted
      case .atLeast: scaling.to < scaling.from && counted - (scaling.from - scaling.to) >= wanted
      }
    // One pod less must still be enough.
    case .evictionRefused: unit == .healthyPods ? counted - 1 < wanted : counted < wanted
    case .reportsRolledOut, .leads, .stopsContainer, .countsAsUnready, .seesStartupProbePass:
      counted >= wanted
    case .other where unit == .healthyPods: number == max(counted - wanted, 0)
    case .other where unit == .expectedPods: number == 0 && counted < wanted
    case .other where unit == .completions: counted >= wanted
    default: false
    }
  }
}

extension Basis.Patience {
  fileprivate func gives(_ kind: Step.Kind) -> Bool {
    switch (kind, subject) {
    case (.schedulesEviction, _), (.delaysRestart, _), (.other, .backoff): elapsed < limit
    default: elapsed >= limit
    }
  }
}

extension Basis.Selection {
  fileprivate func gives(_ kind: Step.Kind) -> Bool {
    switch kind {
    case .addsEndpoint: ready > kept
    case .removesEndpoint: listed > kept
    case .swapsEndpoints: ready > kept && listed > kept
    case .findsNoPod: matching == 0
    default: false
    }
  }
}

extension RoomFigures {
  fileprivate func gives(_ kind: Step.Kind) -> Bool {
    // A quota's controller only adds up, so that no other step may come without a need.
    guard let needed else { return if case .other = kind { true } else { false } }
    let fitting = places.filter { !$0.isBarred && (needed == 0 || needed <= $0.free) }
    switch kind {
    case .picksNode(let nodes):
      guard let picked = fitting.first(where: { $0.name == nodes?.first }) else { return false }
      // A node is picked without scores only if no other fits.
      return fitting.allSatisfy {
        $0.name == picked.name || $0.score ?? .max <= picked.score ?? .min
      }
    case .findsNoNode, .failsToReconcile, .requestRefused, .rejectsPod: return fitting.isEmpty
    case .bindsVolume: return !fitting.isEmpty
    default: return false
    }
  }
}

extension Basis.Ranking {
  fileprivate func gives(victims pods: [ObjectKey]) -> Bool {
    let victims = entries.filter { pods.contains($0.pod) }
    guard let first = victims.first, victims.count == pods.count else { return false }
    guard let claimant else {
      return entries.allSatisfy { first.evictionOrder <= $0.evictionOrder }
    }
    let freed = victims.reduce(0) { $0 + $1.request.thousandths }
    return victims.allSatisfy { $0.priority < claimant.priority }
      && claimant.free.thousandths + freed >= claimant.needed.thousandths
  }
}

extension Basis.Ranking.Entry {
  /// Those above their requests go first, then the lower priority, and then the greater excess.
  fileprivate var evictionOrder: (Int, Int, Double) {
    let excess = (usage?.thousandths ?? 0) - request.thousandths
    return (excess > 0 ? 0 : 1, priority, -excess)
  }
}

extension Basis.Scaling {
  fileprivate func gives(pods: Int?) -> Bool {
    guard reading.map(addsUp) ?? true else { return false }
    let needed = reading?.neededPods ?? current
    let allowed = min(max(window?.pods ?? needed, minimum), maximum)
    guard let rateLimit else { return pods == allowed }
    return pods == (allowed > current ? min(allowed, rateLimit) : max(allowed, rateLimit))
  }

  private func addsUp(_ reading: Reading) -> Bool {
    let ratio = reading.usage.thousandths / max(reading.target.thousandths, 1)
    // What is assumed for the other pods only makes the change smaller.
    guard reading.assumedPods == 0 else {
      return ratio > 1 ? reading.neededPods >= current : reading.neededPods <= current
    }
    let isTolerated = ratio >= 1 - reading.tolerance && ratio <= 1 + reading.tolerance
    let pods = isTolerated ? Double(current) : (ratio * Double(reading.measuredPods)).rounded(.up)
    return pods == Double(reading.neededPods)
  }
}
