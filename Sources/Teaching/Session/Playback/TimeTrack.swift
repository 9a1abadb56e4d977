import Basics
import Engine
import Inspection
import KubeAPI

/// What the timeline strip and the graphs show of one branch: a few figures for each virtual second.
///
/// They are noted as time passes, not as pictures are drawn: between two of those a whole outage may
/// come and go.
package struct TimeTrack: Sendable {
  package struct Moment: Sendable, Hashable {
    package let second: UInt64
    package let signs: VitalSigns
  }

  private static let limit = 20_000

  package private(set) var moments: [Moment] = []
  package private(set) var traffic = TrafficHistory()
  /// When a leader changed or people did something: by the records, not by when somebody looked.
  package private(set) var turns: [Tick] = []
  /// What turns within this of another is the same happening.
  private static let together = TimeSpan.milliseconds(50)

  /// Whether the second of `tick` is noted, or a later one.
  package func reaches(_ tick: Tick) -> Bool {
    moments.last.map { $0.second >= tick.second } ?? false
  }

  /// Notes a second that it did not reach yet.
  package mutating func extend(to world: World, trying services: [ObjectReference]) {
    moments.append(Moment(second: world.now.second, signs: world.vitalSigns))
    traffic.sample(world, services: services)
    if moments.count > Self.limit { thin() }
  }

  /// Takes in what has changed within the newest second, as by a fault while time stands.
  package mutating func amend(from world: World) {
    guard moments.last?.second == world.now.second else { return }
    moments[moments.count - 1] = Moment(second: world.now.second, signs: world.vitalSigns)
  }

  /// - Parameter new: in order; those that are known already may be among them.
  package mutating func add(turns new: [Tick]) {
    for turn in new where turns.last.map({ turn > $0 + Self.together }) ?? true {
      turns.append(turn)
    }
  }

  /// Forgets what belongs to another branch.
  package mutating func forget(after end: Tick) {
    turns.removeAll { $0 > end }
    moments.removeAll { $0.second > end.second }
    traffic.forget(after: end.second)
  }

  /// Every other one of the older half goes.
  private mutating func thin() {
    let half = moments.count / 2
    moments = moments.enumerated().filter { $0.offset >= half || $0.offset % 2 == 0 }
      .map(\.element)
  }

  /// The next turn, or the one before.
  package func turn(from now: Tick, isForward: Bool) -> Tick? {
    let next = turns.partitioningIndex { isForward ? $0 > now : $0 >= now }
    guard !isForward else { return next < turns.count ? turns[next] : nil }
    return next > 0 ? turns[next - 1] : nil
  }
}

extension Tick {
  /// Whole seconds since power-on.
  package var second: UInt64 { microseconds / 1_000_000 }
}

extension ClusterSession {
  /// Notes the present second where it is new. Who lets time pass calls it at least once in each.
  mutating func noteSecond() {
    if timeline.branchID != trackBranch {
      otherTracks[trackBranch] = track
      trackBranch = timeline.branchID
      if let own = otherTracks.removeValue(forKey: trackBranch) {
        track = own
      } else {
        track.forget(after: timeline.branch.forkedAt)
      }
    }
    guard !track.reaches(timeline.now) else { return }
    track.extend(to: timeline.world, trying: triedServices)
  }

  /// Records the present, with the turning points that the front end has read from the trace.
  package mutating func noteMoment(turns: [Tick]) {
    noteSecond()
    if !timeline.isInPast { track.amend(from: timeline.world) }
    track.add(turns: turns)
    if setup == nil { guide?.poll(timeline.world) }
  }

  /// The first services of all, and of those that the network's view is narrowed to.
  private var triedServices: [ObjectReference] {
    let limit = NetworkStatus.trafficLimit
    let first =
      timeline.world.objects(.service).prefix(limit).map(\.reference)
      + timeline.world.ingresses.prefix(limit).map(\.reference)
    return first + watchedServices.filter { !first.contains($0) }
  }
}
