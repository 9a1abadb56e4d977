import Basics
import Branching
import Engine
import Story

/// Keeps the latest story's chart, says when that story is over, and skips to its end.
extension ClusterSession {
  /// Without a line for NEXT, nobody looks for the story's end until the cluster has been quiet for this long.
  private static let quietBeforeLook: TimeSpan = .seconds(30)
  /// The chart stands in the actions pane during a wait that is at least this long.
  package static let shortestChartedWait: TimeSpan = .seconds(3)
  /// A skip gives up on a story that is still going on after this time.
  private static let longestSkip: TimeSpan = .minutes(30)

  /// A story that goes on for this long, such as a loop of evictions, gets its cost all the same.
  private static let longestWaitForCost: TimeSpan = .minutes(15)

  /// That of the latest story, as far as it has come. Nil if there is nothing to chart.
  package var chart: Chart? {
    guard activity.rules.hasChart, let chart = foresight.chart(in: timeline), chart.isWorthTelling
    else { return nil }
    return chart
  }

  /// The chart, once its story is over.
  package var ending: Chart? {
    isStoryCharted && (storyVerdict != .goesOn || isCostOverdue) ? chart : nil
  }

  private var isCostOverdue: Bool {
    guard let change = endableChange, !timeline.world.activeFaults.isEmpty else { return false }
    return timeline.now - timeline.inputs[change].at >= Self.longestWaitForCost
  }

  /// Whether a step or a pass is held on the screen.
  package var isReadingStep: Bool {
    guidedPace?.showsNews == true || shownPass != nil || reachedStep != nil
  }

  /// Whether it is worth looking ahead only to learn if the story is over.
  package var awaitsEnding: Bool {
    guard let change = endableChange, !isStoryCharted else { return false }
    return timeline.now - max(timeline.inputs[change].at, timeline.world.lastWorkAt)
      >= Self.quietBeforeLook
  }

  private var isStoryCharted: Bool { foresight.hasWholeChart(in: timeline) }

  /// The last change, unless a lesson or a drill has words of its own, or the user has not seen it made.
  private var endableChange: Int? {
    guard activity.rules.hasChart, timeline.world.spec.isSmall,
      let change = timeline.lastEffectiveChange
    else { return nil }
    let isOfSetup = setupEnd.map { timeline.inputs[change].at < $0 } ?? false
    return isOfSetup && appliedAt == nil ? nil : change
  }

  /// Nil while the copy that runs ahead has yet to tell.
  private var hasStoryEnded: Bool? {
    guard !jobs.all.contains(where: \.isAwaited) || !isStoryOver else {
      return isStoryCharted ? nil : false
    }
    return switch storyVerdict {
    case .unknown: nil
    case _ where isCostOverdue: true
    case .goesOn: false
    // Plain text cannot take an ending back.
    case .isOver(let time): time <= timeline.now && (hasScreen || nextStep.entry?.matters != true)
    }
  }

  mutating func measureChart(while hasTime: () -> Bool) {
    guard let change = endableChange else { return foresight.dropChart() }
    let hasChart = foresight.keepChart(of: timeline)
    let hasEnded = hasStoryEnded
    let mayWait = timeline.now - timeline.inputs[change].at >= Self.shortestChartedWait
    let runsAlong = isRunning && guidedPace != nil
    guard hasChart || hasEnded == true || hasScreen && (mayWait || runsAlong) else { return }
    foresight.measureChart(
      ofChange: change, in: timeline, hasEnded: hasEnded, isRunning: isRunning, while: hasTime)
  }

  // MARK: Skipping to the end

  mutating func skipToEnding() {
    guard activity.rules.hasChart else {
      return say("a lesson or a drill has no story to skip", .warn)
    }
    guard timeline.world.spec.isSmall else {
      return say(
        "a cluster of more than 30 machines has no chart; press N for its next step", .warn)
    }
    guard ending == nil else { return putStepAway() }
    startSeek(.ending(since: timeline.now))
  }

  /// COST takes the place of the step that was held.
  mutating func putStepAway() {
    guidedPace?.skipTold()
    passStepping.putAway()
    emit(.worldChanged)
  }

  mutating func seekEnding(since start: Tick, _ hasTime: () -> Bool) {
    repeat {
      dropStaleLookAhead()
      guidedPace?.skipTold()
      runAhead(by: NextStep.horizon, while: hasTime)
      let next = foresight.nextThatMatters
      if next == nil, isStoryOver { measureChart(while: hasTime) }
      guard let goal = next?.quietUntil ?? recoveryTime ?? commandsNextMove else {
        let isWorking = foresight.isWorking && !isStoryOver || foresight.isChartBehind
        guard isWorking, !isStoryCharted else { return endSkip(since: start) }
        continue
      }
      guard goal - start < Self.longestSkip else {
        clock.endSeek()
        return say("this story is still going on \(Self.longestSkip.humanDuration) later", .warn)
      }
      while deliverEvent(through: goal) {
        if timeline.world.events.isMultiple(of: 64), !hasTime() { return }
      }
    } while hasTime()
  }

  /// A command that waits, such as a drain, keeps its story going.
  private var commandsNextMove: Tick? {
    isStoryOver && jobs.waiting.contains(where: \.isAwaited) ? timeline.now + .seconds(1) : nil
  }

  private mutating func endSkip(since start: Tick) {
    clock.endSeek()
    dropStaleLookAhead()
    putStepAway()
    emit(.arrived)
    if timeline.now == start, ending == nil {
      say("no story is running, so there is nothing to skip")
    }
  }
}
