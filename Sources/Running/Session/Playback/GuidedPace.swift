import Basics
import Branching
import Engine
import Inspection

/// Plays the cluster one decision at a time. Each step is held long enough to read, and waits run
/// quickly. It only chooses how far virtual time advances in a frame, so it never changes the run.
package struct GuidedPace: Sendable {
  /// The latest step that has been told.
  package private(set) var step: Step?
  /// The step that is lit: the shown one, or a later repeat of an earlier one.
  package private(set) var lit: Step?
  /// Steps that have happened and wait for their turn.
  private(set) var queue: [Story.Entry] = []
  /// The latest steps that have been told, oldest first.
  private(set) var told: [Step] = []
  @Shared private(set) var story: Story
  /// Counts how often something else has moved the clock.
  private(set) var telling: Int = 0
  /// Real microseconds for which the lit step is still held.
  private var hold: UInt64 = 0
  private var wholeHold: UInt64 = 0
  /// Real microseconds for which `step` keeps its caption.
  private var captionTime: UInt64 = 0
  /// Virtual microseconds per 1,000 real ones between steps.
  package private(set) var perMille: UInt64 = GuidedPace.realTime
  private var remainder: UInt64 = 0
  /// The deliveries after the last frame. If they differ now, something else has moved the clock.
  private var reached: (events: UInt64, branch: BranchID)
  /// The last record when `N` last arrived at a step.
  var arrivedAt: TraceID?
  /// An index into `paces`.
  private var level: Int = GuidedPace.normalLevel

  private static let paces: [(text: String, percent: UInt64)] = [
    ("1/4", 25), ("1/2", 50), ("1", 100), ("2", 200), ("4", 400), ("8", 800),
  ]
  private static let normalLevel: Int = 2
  private static let realTime: UInt64 = 1_000
  private static let glance: UInt64 = 250_000
  /// Real microseconds for each word of a caption: 250 words a minute.
  private static let wordTime: UInt64 = 240_000
  /// How long a caption stays after it has been read, unless another comes.
  private static let linger: UInt64 = 2_000_000
  /// How long a wait takes on screen, in real microseconds.
  private static let waitTime: UInt64 = 5_000_000
  /// In a burst of hundreds of like decisions, only so many get a glance.
  private static let mostGlances: Int = 12
  private static let mostTold: Int = 50
  /// A retry that has come this often is no longer worth racing to.
  private static let mostRacedRetries: Int = 8

  /// - Parameter isSetup: whether the user's writes that follow at once are really the setup's.
  init(
    _ timeline: Timeline, isSetup: Bool = false, telling isTold: (@Sendable (Step) -> Bool)? = nil
  ) {
    story = Story(
      after: TraceID(timeline.world.trace.total),
      setupEnd: isSetup ? timeline.now + .seconds(2) : nil)
    reached = (timeline.world.events, timeline.branchID)
    story.isTold = isTold
    story.catchUp(with: timeline)
  }

  /// In real microseconds.
  package static func readingTime(of text: String) -> UInt64 {
    UInt64(min(max(text.split(separator: " ").count, 4), 30)) * wordTime
  }

  package var isHolding: Bool { hold > 0 || !queue.isEmpty }
  /// Whether the lit step is new, and not a repeat.
  var showsNews: Bool { lit != nil && lit == step }
  /// How much of the lit step's hold has passed, in thousandths.
  package var progress: Int { Int(1000 - hold * 1000 / max(wholeHold, 1)) }
  /// `pace 2`; nil at the normal pace.
  package var paceText: String? {
    level == Self.normalLevel ? nil : "pace " + Self.paces[level].text
  }
  /// The first record that the viewer has not been shown yet.
  package var firstUnshown: TraceID? { queue.first?.step.id }

  /// The caption of the latest step, for as long as it is fresh and true.
  package func caption(in world: World) -> Statement? {
    guard let caption = step?.caption, captionTime > 0 else { return nil }
    return world.isPlanted(.captionNeverRetired)
      || caption.claims.allSatisfy({ world.bearsOut($0) }) ? caption : nil
  }

  // MARK: Following the cluster

  /// Queues the steps of the new records. Returns whether any are waiting.
  @discardableResult
  mutating func notice(_ timeline: Timeline) -> Bool {
    if story.position.rawValue < timeline.world.trace.total {
      queue += story.read(timeline)
      thinQueue()
    }
    reached = (timeline.world.events, timeline.branchID)
    return !queue.isEmpty
  }

  private mutating func thinQueue() {
    guard queue.count > Self.mostGlances, let newest = queue.popLast() else { return }
    queue = queue.filter { !$0.isRepeat }.suffix(2 * Self.mostGlances) + [newest]
  }

  /// Starts over if something else has moved the clock, so that no step is shown late.
  mutating func follow(_ timeline: Timeline) {
    guard reached.events != timeline.world.events else { return }
    let isLater = reached.branch == timeline.branchID && reached.events < timeline.world.events
    let canReadOn = isLater && story.canCatchUp(with: timeline)
    let known = canReadOn ? queue.last { !$0.isRepeat }?.step ?? step : nil
    let last =
      restart(with: canReadOn ? story : Story(before: timeline), in: timeline).last ?? known
    step = last.flatMap { timeline.now - $0.at < .seconds(10) ? $0 : nil }
    captionTime = Self.linger
  }

  /// Returns the new steps that the story had yet to read.
  private mutating func restart(with earlier: Story, in timeline: Timeline) -> [Step] {
    let isTold = story.isTold
    story = earlier
    story.isTold = isTold
    telling += 1
    queue = []
    lit = nil
    hold = 0
    perMille = Self.realTime
    reached = (timeline.world.events, timeline.branchID)
    return story.catchUp(with: timeline).filter { !$0.isRepeat }.map(\.step)
  }

  // MARK: Letting time pass

  /// Lets real time pass, and shows the next step once the hold is over.
  ///
  /// - Returns: how much virtual time may pass in this frame.
  mutating func allowance(after elapsed: UInt64, _ timeline: Timeline) -> TimeSpan {
    let elapsed = elapsed * Self.paces[level].percent / 100
    notice(timeline)
    hold -= min(hold, elapsed)
    captionTime -= min(captionTime, elapsed)
    // Nobody has to read a caption that has been taken back.
    if hold > 0, showsNews, caption(in: timeline.world) == nil { (hold, captionTime) = (0, 0) }
    if hold == 0 { showNext() }
    guard queue.isEmpty else { return .zero }
    let owed = elapsed * (hold == 0 ? perMille * 1000 : perMillionDuringHold) + remainder
    remainder = owed % 1_000_000
    return TimeSpan(microseconds: Int64(owed / 1_000_000))
  }

  /// During a hold, messages are seen in flight. A vote takes less than a millisecond.
  private var perMillionDuringHold: UInt64 {
    if lit?.isElection == true { return 125 }
    return showsNews ? 8_000 : 40_000
  }

  /// Chooses the speed at which the wait for the next step takes `waitTime`.
  mutating func aim(at outlook: Outlook, _ timeline: Timeline) {
    switch outlook {
    case .step(let entry, _) where entry.step.isTrouble && entry.repeats > Self.mostRacedRetries:
      perMille = Self.realTime
    case .step(let entry, let countdown):
      let slowest = entry.step.isElection ? Self.realTime / 10 : Self.realTime
      perMille = max(UInt64(countdown.length.microseconds) * 1000 / Self.waitTime, slowest)
    case .quiet:
      // Nothing happens between a story's last step and "converged".
      let isSettling = timeline.now - timeline.world.lastWorkAt < Convergence.quietSpan
      perMille = isSettling ? 10 * Self.realTime : Self.realTime
    case .unknown, .looking, .sceneEnds, .upTo: perMille = Self.realTime
    }
  }

  fileprivate mutating func changePace(by change: Int) {
    level = min(max(level + change, 0), Self.paces.count - 1)
  }

  // MARK: Showing steps

  private mutating func showNext() {
    lit = nil
    guard !queue.isEmpty else { return }
    let next = queue.removeFirst()
    guard next.isRepeat else { return tell(next.step) }
    lit = next.step
    hold = next.repeats > Self.mostGlances ? 0 : Self.glance
    wholeHold = hold
  }

  private mutating func tell(_ news: Step) {
    told = told.filter { $0.id < news.id }.suffix(Self.mostTold) + [news]
    step = news
    lit = news
    hold = Self.readingTime(of: news.caption.text)
    wholeHold = hold
    captionTime = hold + Self.linger
    perMille = Self.realTime
  }

  /// What the user does during a pause has happened, so it must not be announced as next.
  mutating func showOwnSteps() {
    guard arrivedAt != story.position else { return }
    // The user has gone on without waiting for the steps before theirs.
    if let arrivedAt,
      let own = queue.firstIndex(where: { $0.step.actor == .user && $0.step.id > arrivedAt })
    {
      queue.removeFirst(own)
      self.arrivedAt = nil
    }
    while queue.first?.step.actor == .user { tell(queue.removeFirst().step) }
  }

  /// Passes over the repeats before a queued step, and tells that step even if it is one too.
  mutating func skip(to goal: Story.Entry) {
    // One record may release a repeat and complete the goal.
    func isBefore(_ step: Step) -> Bool {
      goal.isRepeat ? step.id < goal.step.id : step.id <= goal.step.id
    }
    queue = Array(queue.drop { $0.isRepeat && isBefore($0.step) })
    if !queue.isEmpty { tell(queue.removeFirst().step) }
  }

  /// Tells a step of the past, to which the timeline has just gone back.
  mutating func show(_ shown: Step, in timeline: Timeline) {
    let later = restart(with: Story(before: timeline), in: timeline).filter { $0.id > shown.id }
    queue = later.map { Story.Entry($0) }
    tell(shown)
  }
}

extension ClusterSession {
  mutating func toggleGuidedPace() {
    guidedPace = guidedPace == nil ? GuidedPace(timeline) : nil
    say(
      guidedPace == nil
        ? "speed \(speed.text); press a for the guided pace"
        : "guided pace: one decision at a time, and waits run quickly; press a to stop")
  }

  mutating func changePace(by change: Int) {
    guard guidedPace != nil else { return setSpeed(change > 0 ? speed.faster : speed.slower) }
    guidedPace?.changePace(by: change)
    say((guidedPace?.paceText ?? "normal pace") + "; press a for a steady speed")
  }

  mutating func runGuided(_ elapsed: UInt64, _ hasTime: () -> Bool) {
    guard var pace = guidedPace.take() else { return }
    defer { guidedPace = pace }
    pace.follow(timeline)
    let end = clampedToGuideWait(timeline.now + pace.allowance(after: elapsed, timeline))
    fellShort = false
    guard end > timeline.now else { return }
    advance(&pace, to: end, hasTime)
    _ = pausesForGuide()
  }

  /// Delivers one event at a time, to stop exactly at the next step.
  mutating func advance(_ pace: inout GuidedPace, to end: Tick, _ hasTime: () -> Bool) {
    repeat {
      for _ in 0..<64 {
        let isDelivery = deliverEvent(through: end)
        if pace.notice(timeline) || !isDelivery { return }
      }
    } while hasTime()
  }
}
