import Basics
import Engine
import KubeAPI

/// Per-second statistics of one branch, for the timeline strip and the graphs.
///
/// They are sampled by virtual time rather than per frame, because a whole outage can fit between
/// two frames.
package struct TimeTrack: Sendable {
  package struct Moment: Sendable, Hashable {
    package let second: UInt64
    package let signs: VitalSigns
    /// The percentage of requests that succeed at the worst Service or route; nil if there is none.
    package let requests: Int?
  }

  private static let limit = 20_000

  package private(set) var moments: [Moment] = []
  package private(set) var traffic = TrafficHistory()
  package var states: StateHistory = StateHistory()
  /// The times of leader changes and user actions, taken from their trace records.
  package private(set) var turningPoints: [Tick] = []
  /// Turning points within this span of each other count as one.
  private static let together = TimeSpan.milliseconds(50)

  package init() {}

  /// Whether the samples extend to the second of `tick`.
  package func reaches(_ tick: Tick) -> Bool {
    moments.last.map { $0.second >= tick.second } ?? false
  }

  /// Appends a sample for a new second.
  ///
  /// - Parameter isCoarse: requests are tried only every ten seconds, as in a quiet cluster.
  package mutating func extend(
    to world: World, isCoarse: Bool, trying services: () -> [ObjectReference]
  ) {
    let (second, last) = (world.now.second, moments.last)
    // In a healthy cluster in which nothing is written, requests fare as they did a second ago.
    let isQuiet =
      world.activeFaults.isEmpty && world.now - world.lastWorkAt > Convergence.quietSpan
      && last?.requests ?? 100 == 100
    let repeatsLast = (isQuiet || isCoarse) && last?.second == second - 1 && second % 10 != 0
    if repeatsLast {
      traffic.repeatLast(at: second)
    } else {
      traffic.sample(world, services: services())
    }
    let requests = repeatsLast ? last?.requests : world.usersReach?.percent
    moments.append(Moment(second: second, signs: world.vitalSigns, requests: requests))
    if moments.count > Self.limit { thin() }
  }

  /// Updates the sample of the current second, for example after a fault is injected while paused.
  package mutating func amend(from world: World, requests: Int?) {
    guard moments.last?.second == world.now.second else { return }
    moments[moments.count - 1] = Moment(
      second: world.now.second, signs: world.vitalSigns, requests: requests)
  }

  /// The moments of the last `seconds` seconds up to `now`.
  package func moments(upTo now: Tick, seconds: UInt64) -> ArraySlice<Moment> {
    let end = moments.partitioningIndex { $0.second > now.second }
    return moments[moments.partitioningIndex { $0.second + seconds > now.second }..<end]
  }

  /// - Parameter new: sorted times, which may include ones already added.
  package mutating func add(turningPoints new: [Tick]) {
    for point in new where turningPoints.last.map({ point > $0 + Self.together }) ?? true {
      turningPoints.append(point)
    }
  }

  /// Discards the data after `end`.
  package mutating func forget(after end: Tick) {
    turningPoints.removeAll { $0 > end }
    moments.removeAll { $0.second > end.second }
    traffic.forget(after: end.second)
    states.forget(after: end)
  }

  /// Drops every second sample from the older half.
  private mutating func thin() {
    let half = moments.count / 2
    moments = moments.enumerated().filter { $0.offset >= half || $0.offset % 2 == 0 }
      .map(\.element)
  }

  /// The next or the previous turning point.
  package func turningPoint(from now: Tick, isForward: Bool) -> Tick? {
    let next = turningPoints.partitioningIndex { isForward ? $0 > now : $0 >= now }
    guard !isForward else { return next < turningPoints.count ? turningPoints[next] : nil }
    return next > 0 ? turningPoints[next - 1] : nil
  }
}

extension Tick {
  /// Whole seconds since power-on.
  package var second: UInt64 { microseconds / 1_000_000 }
}
