import Basics
import Branching
import Engine
import Story

/// The chart of the latest story on one branch. It grows while the story runs.
struct ChartKeeper: Sendable {
  /// All that a chart depends on. It is made again when one of these changes.
  private struct Moment: Sendable, Equatable {
    let second: UInt64
    let records: UInt64
    /// Nil while the clock runs.
    let events: UInt64?
    let lastSample: Tick
    let isOver: Bool
  }

  private let branch: BranchID
  private var lastChange: Int
  private var lastChangeAt: Tick
  /// Nil once it is known where the story begins.
  private var search: StoryStart?
  /// The story's first input, and the last change that is known to belong to it.
  private var inputs: ClosedRange<Int>?
  private var actions: Chart.Actions?
  private var meter: ChartMeter?
  /// The same a little further on, once the story has had its last step.
  private var ahead: ChartMeter?
  private var moment: Moment?
  /// The cluster's time when it was last brought up to date.
  private var asOf: Tick
  private var hasHadLastStep: Bool = false
  /// When the lanes stop changing, as when a leader watches the pods again, which is no step.
  private var settlesAt: Tick = .zero
  /// Whether the meter has yet to reach the present.
  private(set) var isBehind: Bool = true
  private(set) var chart: Chart?

  /// The last step may take this long to have its whole effect.
  private static let afterLastStep: TimeSpan = .seconds(2)
  /// An informer's longest back-off, with its jitter and the list that follows it.
  private static let longestStall: TimeSpan = .seconds(62)

  init(of timeline: Timeline, lastChange: Int) {
    branch = timeline.branchID
    self.lastChange = lastChange
    lastChangeAt = timeline.inputs[lastChange].at
    asOf = timeline.now
    search = StoryStart(in: timeline)
  }

  /// Whether its samples are still of this timeline's history.
  func belongs(to timeline: Timeline) -> Bool {
    branch == timeline.branchID && asOf <= timeline.end
      && timeline.inputs.indices.contains(lastChange)
      && timeline.inputs[lastChange].at == lastChangeAt
  }

  /// Whether its chart is of the story that the timeline is in.
  func holds(in timeline: Timeline) -> Bool {
    belongs(to: timeline) && asOf <= timeline.now && lastChange == timeline.lastEffectiveChange
  }

  /// Whether the story is over, and the chart has all of it.
  var isComplete: Bool { hasHadLastStep && (!isBehind || chart != nil) && asOf >= settlesAt }

  /// Nil unless the story has yet to end without a further step.
  func recoveryTime(in timeline: Timeline) -> Tick? {
    settlesAt > timeline.now && holds(in: timeline) ? settlesAt : nil
  }

  /// - Parameter hasEnded: nil while the copy that runs ahead has yet to tell.
  mutating func follow(
    _ timeline: Timeline, lastChange change: Int, hasEnded: Bool?, isRunning: Bool,
    while hasTime: () -> Bool
  ) {
    assert(belongs(to: timeline), "a keeper serves one history")
    if change != lastChange { begin(change, in: timeline) }
    if timeline.now < asOf || hasEnded == false { reopen() }
    let showsEnding = hasHadLastStep && moment?.isOver == true
    if hasEnded == true { hasHadLastStep = true }
    let isUnchanged = timeline.now >= asOf && timeline.world.lastWorkAt <= meter?.now ?? .zero
    asOf = timeline.now
    if isUnchanged, !isBehind, isComplete, chart?.isClosed == true,
      timeline.world.activeFaults.isEmpty
    {
      return
    }
    isBehind = !findStart(in: timeline, while: hasTime)
    guard !isBehind else { return }
    if timeline.now - (inputs.map { timeline.inputs[$0.lowerBound].at } ?? timeline.now)
      >= StoryStart.longestStory
    {
      inputs = nil
      meter = nil
      chart = nil
    }
    isBehind = meter?.keepUp(with: timeline, while: hasTime) == false
    // An ending must not blink because other work has used up a frame's time.
    if isBehind, !showsEnding { chart = nil }
    guard !isBehind else { return }
    if hasHadLastStep, ahead == nil { foresee(from: timeline.world) }
    draw(upTo: timeline.world, isRunning: isRunning)
  }

  private mutating func begin(_ change: Int, in timeline: Timeline) {
    let known = inputs.flatMap { change > $0.upperBound ? $0.upperBound : nil }
    search = StoryStart(in: timeline, downTo: known ?? 0)
    lastChange = change
    lastChangeAt = timeline.inputs[change].at
    chart = nil
    reopen()
  }

  private mutating func reopen() {
    hasHadLastStep = false
    ahead = nil
    settlesAt = .zero
  }

  /// Returns whether the start is known.
  private mutating func findStart(in timeline: Timeline, while hasTime: () -> Bool) -> Bool {
    guard var start = search.take() else { return true }
    guard start.search(in: timeline, while: hasTime) else {
      search = start
      return false
    }
    let known = inputs.flatMap { [$0.lowerBound, $0.upperBound].contains(start.input) ? $0 : nil }
    let first = known?.lowerBound ?? start.input
    if known == nil { meter = ChartMeter(timeline, fromInput: first) }
    inputs = first...lastChange
    actions = Chart.Actions(in: timeline, fromInput: first)
    moment = nil
    return true
  }

  private mutating func foresee(from world: World) {
    guard var copy = meter else { return }
    let present = Sample(of: world)
    copy.run(to: world.now + Self.afterLastStep) { true }
    if copy.latest != present { settlesAt = copy.lastChange }
    let stalled = copy.latest
    if !stalled.isControlWhole, stalled.kubectl > .down {
      copy.run(to: copy.now + Self.longestStall) { true }
      let isMended =
        copy.latest.kubectl > stalled.kubectl || copy.latest.selfRepair > stalled.selfRepair
      if isMended { settlesAt = copy.lastChange }
    }
    ahead = copy
  }

  private mutating func draw(upTo world: World, isRunning: Bool) {
    guard let meter, let actions else { return }
    let present = Moment(
      second: world.now.second, records: world.trace.total, events: isRunning ? nil : world.events,
      lastSample: meter.lastChange, isOver: isComplete)
    guard present != moment || chart == nil else { return }
    moment = present
    let source = ahead.flatMap { $0.now >= world.now ? $0 : nil } ?? meter
    let mayDiffer = !isRunning || meter.hasMissedNews(of: world)
    chart = source.chart(
      of: actions, upTo: world, with: mayDiffer ? Sample(of: world) : nil, isOver: isComplete)
  }
}
