import Basics
import Branching
import Engine
import Inspection
import KubeAPI

/// Finds the input with which the latest story begins: the first change since a story ended with no
/// fault active. It goes back from the last change, and each look costs a rewind.
package struct StoryStart: Sendable {
  /// The earliest change that is known to belong to the story.
  package private(set) var input: Int
  /// The changes before it that have yet to be looked at, oldest first.
  private var earlier: [Int]

  /// A chart reaches back no further than this.
  package static let longestStory: Span = .hours(2)
  /// A story that lacks something has ended once nothing has been written for this long.
  private static let stuckTime: Span = .seconds(30)

  /// Nil without a recent change, and in a cluster that is too large to be replayed.
  ///
  /// - Parameter known: a change whose story is known, so that the search can stop there.
  package init?(in timeline: Timeline, downTo known: Int = 0) {
    guard timeline.world.spec.isSmall, !timeline.world.masterHosts.isEmpty else { return nil }
    earlier = (known..<timeline.seen).filter {
      timeline.now - timeline.inputs[$0].at < Self.longestStory && timeline.hasChangedSomething($0)
    }
    guard let last = earlier.popLast() else { return nil }
    input = last
  }

  package static func input(in timeline: Timeline) -> Int? {
    var start = StoryStart(in: timeline)
    _ = start?.search(in: timeline) { true }
    return start?.input
  }

  /// Returns whether `input` is final.
  package mutating func search(in timeline: Timeline, while hasTime: () -> Bool) -> Bool {
    while let previous = earlier.popLast() {
      let isPlain = Self.plainlyContinues(timeline.inputs[input], timeline.inputs[previous])
      guard isPlain || !hadEnded(after: previous, in: timeline) else {
        earlier = []
        break
      }
      input = previous
      if !isPlain, !hasTime() { break }
    }
    return earlier.isEmpty
  }

  private static func plainlyContinues(_ later: Timeline.Recorded, _ earlier: Timeline.Recorded)
    -> Bool
  {
    later.at - earlier.at < Chart.Actions.together
      || later.command != nil && later.command === earlier.command
  }

  private func hadEnded(after previous: Int, in timeline: Timeline) -> Bool {
    let world = Rerun(timeline, beforeInput: input).world
    guard world.activeFaults.isEmpty, case let sample = Sample(of: world), sample.isControlWhole
    else { return false }
    // A crash leaves no active fault behind, and the cluster may have yet to notice it.
    let last = timeline.inputs[previous]
    let isRecovering = last.input.isUpheaval && world.now - last.at < Convergence.quietSpan
    let isStuck = world.now - max(world.lastWorkAt, last.at) >= Self.stuckTime
    return isStuck || !isRecovering && sample.isFine && world.convergence().missing.isEmpty
  }
}
