import Basics
import Branching
import Engine
import Story

/// The ending of the latest story. Its meter runs along, so that the ending comes with the last step.
struct StoryEnd: Sendable {
  private let branch: BranchID
  private let lastChange: Int
  /// The cluster's time when the ending was last brought up to date.
  private var asOf: Tick
  /// Nil once nothing more can change the ending, and if there is none.
  private var meter: EndingMeter?
  /// Nil while the story goes on.
  private(set) var ending: Ending?
  private var isOver: Bool = false
  /// When the API servers give up on a silent etcd member, or a leader watches the pods again.
  /// Neither is a step.
  private var reliableAt: Tick = .zero

  /// The last step may take this long to have its whole effect.
  private static let afterLastStep: TimeSpan = .seconds(2)
  /// An informer's longest back-off, with its jitter and the list that follows it.
  private static let longestStall: TimeSpan = .seconds(62)

  fileprivate init(of timeline: Timeline, lastChange: Int) {
    self.lastChange = lastChange
    branch = timeline.branchID
    asOf = timeline.now
    meter = StoryStart.input(in: timeline).map { EndingMeter(timeline, fromInput: $0) }
  }

  fileprivate func holds(in timeline: Timeline) -> Bool {
    branch == timeline.branchID && asOf <= timeline.now
      && lastChange == timeline.lastEffectiveChange
  }

  /// Whether the story is over, and its ending has yet to be measured.
  var isOverdue: Bool { isOver && ending == nil && meter != nil }

  fileprivate var isFinal: Bool { isOver && !isOverdue && asOf >= reliableAt }

  /// Nil unless the story has yet to end without a further step.
  func recoveryTime(in timeline: Timeline) -> Tick? {
    reliableAt > timeline.now && holds(in: timeline) ? reliableAt : nil
  }

  /// A later step takes the ending's place. An ending that nothing can change any more stays.
  fileprivate mutating func note(isOver: Bool) {
    guard meter != nil || isOver else { return }
    self.isOver = isOver
    if !isOver { ending = nil }
  }

  /// Returns false if it needs more time for the ending.
  fileprivate mutating func follow(_ timeline: Timeline, while hasTime: () -> Bool) -> Bool {
    asOf = timeline.now
    meter?.keepUp(with: timeline, while: hasTime)
    guard isOver, let reached = meter?.now else { return true }
    let goal = timeline.now + Self.afterLastStep
    guard reached < goal || ending == nil else { return true }
    guard meter?.run(to: goal, while: hasTime) == true else { return false }
    if ending == nil { foreseeRecovery() }
    ending = meter?.ending
    let hasRecovered = ending?.allRows.allSatisfy { $0.mood != .isHarmed } == true
    if hasRecovered, timeline.world.activeFaults.isEmpty { meter = nil }
    return true
  }

  private mutating func foreseeRecovery() {
    guard var ahead = meter, case let present = ahead.ending, !present.kubectl.down.lasts else {
      return
    }
    let stalled = [\Ending.kubectl.impaired, \Ending.selfRepair.impaired].filter {
      present[keyPath: $0].lasts
    }
    guard !stalled.isEmpty else { return }
    ahead.run(to: ahead.now + Self.longestStall) { true }
    let later = ahead.ending
    let mended = stalled.map { later[keyPath: $0] }.filter { !$0.lasts }
    guard let end = mended.compactMap(\.periods.last?.upperBound).max() else { return }
    meter = ahead
    reliableAt = end
  }
}

extension ClusterSession {
  /// Without a line for NEXT, nobody looks for the story's end until the cluster has been quiet for this long.
  private static let quietBeforeLook: TimeSpan = .seconds(30)

  /// Nil while the story goes on, and after a fault whose harm has yet to show.
  package var ending: Ending? {
    guard let end = storyEnd, let ending = end.ending, ending.isWorthTelling,
      end.holds(in: timeline),
      end.recoveryTime(in: timeline) == nil, storyVerdict != .goesOn, !offersTrial
    else { return nil }
    return ending
  }

  /// Whether it is worth looking ahead only to learn if the story is over.
  package var awaitsEnding: Bool {
    guard let change = endableChange,
      storyEnd.map({ $0.isFinal && $0.holds(in: timeline) }) != true
    else { return false }
    return timeline.now - max(timeline.inputs[change].at, timeline.world.lastWorkAt)
      >= Self.quietBeforeLook
  }

  /// The last change, unless a lesson or a drill has words of its own, or the user has not seen it made.
  private var endableChange: Int? {
    guard shownLesson == nil, drill == nil, timeline.world.spec.isSmall,
      let change = timeline.lastEffectiveChange
    else { return nil }
    let isOfSetup = setupEnd.map { timeline.inputs[change].at < $0 } ?? false
    return isOfSetup && appliedAt == nil ? nil : change
  }

  /// Nil while the copy that runs ahead has yet to tell.
  private var hasStoryEnded: Bool? {
    guard !jobs.all.contains(where: \.isAwaited) || !isStoryOver else {
      return storyEnd?.ending == nil ? false : nil
    }
    return switch storyVerdict {
    case .unknown: nil
    case .goesOn: false
    // Plain text cannot take an ending back.
    case .isOver(let time): time <= timeline.now && (hasScreen || !outlook.hasNews)
    }
  }

  mutating func measureEnding(while hasTime: () -> Bool) {
    if storyEnd?.holds(in: timeline) == false { storyEnd = nil }
    let hasEnded = hasStoryEnded
    // Each further request of a command would start the meter afresh.
    let isSending = jobs.all.contains(where: \.isAwaited) || setup?.hasApplied == false
    let runsAlong = isRunning && guidedPace != nil && !isSending
    guard storyEnd != nil || hasEnded == true || runsAlong, let change = endableChange else {
      return
    }
    var end = storyEnd.take() ?? StoryEnd(of: timeline, lastChange: change)
    if let hasEnded { end.note(isOver: hasEnded) }
    if !end.follow(timeline, while: hasTime) { foresight.isWorking = true }
    storyEnd = end
  }
}
