import Basics
import KubeAPI

/// Pairs each lost pod with the one that has taken its place, and times each from its own cause.
struct PodAccount {
  private typealias Period = (since: Tick, until: Tick)

  private var replacements: [(old: PodLife, new: PodLife, period: Period)] = []
  private var additions: [Period] = []
  private var removals: [Period] = []
  private var terminating: Int = 0
  private var recoveries: [Period] = []

  /// Pods share their waits if those end within this time of each other.
  private static let together: TimeSpan = .seconds(1)

  /// - Parameter wasUnderWay: whether a workload's new pods may be those of an earlier rollout.
  init(_ lives: [PodLife], wasUnderWay: (ObjectReference) -> Bool) {
    for (workload, own) in lives.grouped(by: \.workload) {
      add(own, isRollingOut: wasUnderWay(workload))
    }
  }

  private mutating func add(_ lives: [PodLife], isRollingOut: Bool) {
    var unasked: [PodLife] = []
    var lost: [(life: PodLife, period: Period)] = []
    for life in lives {
      if let recovery = life.recovery, life.isUp {
        recoveries.append((recovery.lowerBound, recovery.upperBound))
      }
      switch (life.arrival, life.firstUpAt) {
      case (.asked(let since), let time?): additions.append((since, time))
      case (.unasked, _?): unasked.append(life)
      default: break
      }
      switch life.departure {
      case (.lost(let since), let time)?: lost.append((life, (since, time)))
      case (.scaledAway(let since), let time)?: remove(life, during: (since, time))
      default: break
      }
    }
    // A successor is created once its pod has gone. Only a rollout creates it earlier.
    var unpaired: [(life: PodLife, period: Period)] = []
    for loss in lost.sorted(by: { $0.period.until < $1.period.until }) {
      let place = unasked.firstIndex { $0.seenAt >= loss.period.until }
      if let place { pair(loss, with: unasked.remove(at: place)) } else { unpaired.append(loss) }
    }
    let early = lives.filter {
      isRollingOut && $0.isFromBefore && $0.firstUpAt ?? $0.seenAt > $0.seenAt
    }
    var rest = (unasked + early)[...]
    for loss in unpaired {
      if let new = rest.popFirst() {
        pair(loss, with: new)
      } else {
        remove(loss.life, during: loss.period)
      }
    }
    for life in rest where !isRollingOut {
      if case .unasked(let since) = life.arrival, let time = life.firstUpAt {
        additions.append((since, time))
      }
    }
  }

  private mutating func remove(_ life: PodLife, during period: Period) {
    removals.append(period)
    if life.isTerminating { terminating += 1 }
  }

  private mutating func pair(_ loss: (life: PodLife, period: Period), with new: PodLife) {
    let since = loss.period.since
    replacements.append((loss.life, new, (since, max(new.firstUpAt ?? since, since))))
  }

  func fill(_ pods: inout Ending.Pods) {
    pods.replaced = replacements.count
    pods.added = additions.count
    pods.removed = removals.count
    pods.terminating = terminating
    pods.recovered = recoveries.count
    // A pod that goes is timed only if none has come.
    let arrivals = replacements.map(\.period) + additions + recoveries
    let periods = arrivals.isEmpty ? removals : arrivals
    let longest = periods.max { $0.until - $0.since < $1.until - $1.since }
    pods.longestWait = longest.map { $0.since...max($0.until, $0.since) }
    pods.hasSeveralCauses = periods.contains {
      abs(($0.since - periods[0].since).microseconds) > Self.together.microseconds
    }
  }

  /// Nil unless all lost pods have gone the same way, and were replaced.
  var waits: Ending.Waits? {
    func common(_ times: [Tick?]) -> Tick? {
      let known = times.compactMap(\.self)
      guard known.count == times.count, let first = known.min(), let last = known.max() else {
        return nil
      }
      return last - first < Self.together ? last : nil
    }
    let lost = replacements.map(\.old)
    guard additions.isEmpty, removals.isEmpty, recoveries.isEmpty,
      let remover = lost.first?.remover, lost.allSatisfy({ $0.remover == remover }),
      common(replacements.map(\.period.since)) != nil,
      let noticed = common(lost.map(\.unreadyAt)), let deleted = common(lost.map(\.departure?.at)),
      let last = replacements.max(by: { $0.period.until < $1.period.until })?.new
    else { return nil }
    return Ending.Waits(
      noticedAt: noticed, deletedAt: deleted, startableAt: last.startableAt ?? deleted,
      remover: remover)
  }
}
