import Basics
import Branching
import Engine
import Inspection
import KubeAPI

/// Finds the input with which the latest story begins.
///
/// A change continues the story before it if a fault was active, if the cluster still lacked something,
/// or if requests still failed after the change before.
/// A story with a fault or a restore begins at the first of those.
package enum StoryStart {
  /// Each one costs a rewind.
  private static let mostLooksBack: Int = 16
  private static let mostHours: Int = 2
  /// Nil if there is no story, or if it or the cluster is too large to be replayed.
  package static func input(in timeline: Timeline) -> Int? {
    let inputs = timeline.inputs[..<timeline.seen]
    var changes = inputs.indices.filter(timeline.hasChangedSomething)
    guard timeline.world.spec.isSmall, !timeline.world.masterHosts.isEmpty,
      var first = changes.popLast()
    else { return nil }
    var looks = 0
    while let earlier = changes.popLast() {
      if !plainlyContinues(inputs[first], inputs[earlier]) {
        looks += 1
        guard looks <= mostLooksBack else { return nil }
        guard wasUnfinished(timeline, beforeInput: first, after: earlier) else { break }
      }
      first = earlier
    }
    first = inputs[first...].firstIndex(where: isUpheaval) ?? first
    return timeline.now - inputs[first].at < .hours(mostHours) ? first : nil
  }

  private static func isUpheaval(_ recorded: Timeline.Recorded) -> Bool {
    if case .etcdRestore = recorded.input { true } else { recorded.input.fault != nil }
  }

  private static func plainlyContinues(_ later: Timeline.Recorded, _ earlier: Timeline.Recorded)
    -> Bool
  {
    later.at - earlier.at < Deed.together
      || later.command != nil && later.command === earlier.command
  }

  private static func wasUnfinished(
    _ timeline: Timeline, beforeInput input: Int, after earlier: Int
  )
    -> Bool
  {
    var past = timeline
    past.rewind(toBeforeInput: input)
    let world = past.world
    guard world.activeFaults.isEmpty, world.convergence().missing.isEmpty,
      ControlLevels(of: world).areWhole, !hasPodThatOnlySeemsUp(world)
    else { return true }
    // A workload without replicas lacks nothing, but its users do.
    let failing = world.entranceReaches.filter { $0.percent < 100 }.map(\.target)
    guard !failing.isEmpty else { return false }
    past.rewind(toBeforeInput: earlier)
    return past.world.entranceReaches.contains { $0.percent == 100 && failing.contains($0.target) }
  }

  /// A machine that is back before its loss was noticed has yet to start its containers again.
  private static func hasPodThatOnlySeemsUp(_ world: World) -> Bool {
    let running = ClusterAbility(of: world).runningPods
    return world.userObjects(.pod).compactMap(\.pod).contains {
      $0.isUp && !running.contains($0.metadata.uid)
    }
  }
}
