import Basics
import Branching
import Engine
import Inspection
import Story

/// Keeps the latest story's chart, and says when that story is over.
extension StoryPlayer {
  /// Without a line for NEXT, nobody looks for the story's end until the cluster has been quiet for this long.
  private static let quietBeforeLook: TimeSpan = .seconds(30)
  /// The chart stands in the actions pane during a wait that is at least this long.
  private static let shortestChartedWait: TimeSpan = .seconds(3)
  /// A story that goes on for this long, such as a loop of evictions, gets its cost all the same.
  private static let longestWaitForCost: TimeSpan = .minutes(15)

  var isChartBehind: Bool { chartKeeper?.isBehind == true }

  /// That of the latest story, as far as it has come. Nil if there is nothing to chart.
  func chart(of timeline: Timeline, in surroundings: Surroundings) -> Chart? {
    guard surroundings.hasChart, chartKeeper?.holds(in: timeline) == true,
      let chart = chartKeeper?.chart, chart.isWorthTelling
    else { return nil }
    return chart
  }

  func hasWholeChart(of timeline: Timeline) -> Bool {
    chartKeeper?.isComplete == true && chartKeeper?.holds(in: timeline) == true
  }

  /// Whether the story is over, and its chart is whole.
  func isConcluded(on timeline: Timeline, in surroundings: Surroundings) -> Bool {
    guard hasWholeChart(of: timeline) else { return false }
    return verdict != .goesOn || isCostOverdue(on: timeline, in: surroundings)
  }

  func hasEnding(on timeline: Timeline, in surroundings: Surroundings) -> Bool {
    isConcluded(on: timeline, in: surroundings) && chart(of: timeline, in: surroundings) != nil
  }

  func awaitsEnding(on timeline: Timeline, in surroundings: Surroundings) -> Bool {
    // This comes first, because a served cluster may have many reads after its last change.
    guard timeline.now - timeline.world.lastWorkAt >= Self.quietBeforeLook,
      let change = surroundings.endableChange(in: timeline), !hasWholeChart(of: timeline)
    else { return false }
    return timeline.now - timeline.inputs[change].at >= Self.quietBeforeLook
  }

  private func isCostOverdue(on timeline: Timeline, in surroundings: Surroundings) -> Bool {
    guard let change = surroundings.endableChange(in: timeline),
      !timeline.world.activeFaults.isEmpty
    else { return false }
    return timeline.now - timeline.inputs[change].at >= Self.longestWaitForCost
  }

  /// Nil while the copy that runs ahead has yet to tell.
  private func hasStoryEnded(on timeline: Timeline, in surroundings: Surroundings) -> Bool? {
    guard !surroundings.commands.isAnyAwaited || !isStoryOver else {
      return hasWholeChart(of: timeline) ? nil : false
    }
    switch verdict {
    case .unknown: return nil
    case _ where isCostOverdue(on: timeline, in: surroundings): return true
    case .goesOn: return false
    case .isOver(let time):
      guard time <= timeline.now else { return false }
      // Plain text cannot take an ending back.
      return surroundings.hasScreen
        || nextStep(on: timeline, in: surroundings).entry?.matters != true
    }
  }

  mutating func measureChart(
    of timeline: Timeline, in surroundings: Surroundings, while hasTime: () -> Bool
  ) {
    guard let change = surroundings.endableChange(in: timeline) else { return chartKeeper = nil }
    if chartKeeper?.belongs(to: timeline) == false { chartKeeper = nil }
    let hasEnded = hasStoryEnded(on: timeline, in: surroundings)
    let mayWait = timeline.now - timeline.inputs[change].at >= Self.shortestChartedWait
    let runsAlong = surroundings.isRunning && isGuided
    let isWatched = surroundings.hasScreen && (mayWait || runsAlong)
    guard chartKeeper != nil || hasEnded == true || isWatched else { return }
    var keeper = chartKeeper.take() ?? ChartKeeper(of: timeline, lastChange: change)
    keeper.follow(
      timeline, lastChange: change, hasEnded: hasEnded, isRunning: surroundings.isRunning,
      while: hasTime)
    if keeper.isBehind { isLooking = true }
    chartKeeper = keeper
  }
}

extension Surroundings {
  /// The last change, unless a lesson or a drill has words of its own, or it gets no chart.
  fileprivate func endableChange(in timeline: Timeline) -> Int? {
    guard hasChart, timeline.world.spec.isSmall, let change = timeline.lastEffectiveChange else {
      return nil
    }
    return timeline.inputs[change].at < unchartedUntil ? nil : change
  }
}
