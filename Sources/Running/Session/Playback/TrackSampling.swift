import Basics
import Engine
import Inspection
import KubeAPI

extension ClusterSession {
  /// Trying more Services than this in each second would slow a boot down.
  private static let manyServices: Int = 20

  /// Samples the current second if it is new. Code that advances time must call this at least once
  /// per virtual second.
  mutating func noteSecond() {
    followBranch()
    guard keepsHistory else { return }
    // This runs after every delivery, and passing the world may copy it.
    if track.states.isBehind(timeline.now, records: timeline.world.trace.total) {
      track.states.read(timeline.world)
    }
    guard !track.reaches(timeline.now) else { return }
    let isLargeBoot = isBooting && timeline.world.objects(.service).count > Self.manyServices
    track.extend(
      to: timeline.world, isCoarse: isLargeBoot,
      trying: { [world = timeline.world, watchedServices] in
        Self.sampledServices(in: world, and: watchedServices)
      })
  }

  /// Swaps in the track of the current branch.
  mutating func followBranch() {
    if timeline.branchID != trackBranch {
      otherTracks[trackBranch] = track
      trackBranch = timeline.branchID
      if let own = otherTracks.removeValue(forKey: trackBranch) {
        track = own
      } else {
        track.forget(after: timeline.branch.forkedAt)
      }
    }
  }

  /// Records the present, with the turning points that the front end has read from the trace.
  package mutating func noteMoment(turningPoints: [Tick], requests: Int?) {
    noteSecond()
    if !timeline.isInPast { track.amend(from: timeline.world, requests: requests) }
    track.add(turningPoints: turningPoints)
    followGuide()
  }

  /// The targets of traffic sampling: the first few Services and Ingresses, plus those that the
  /// network view is filtered to.
  private static func sampledServices(in world: World, and watched: [ObjectReference])
    -> [ObjectReference]
  {
    let limit = NetworkStatus.trafficLimit
    let first =
      world.objects(.service).prefix(limit).map(\.reference)
      + world.proxyRoutes.prefix(limit).map(\.reference)
    return first + watched.filter { !first.contains($0) }
  }
}
