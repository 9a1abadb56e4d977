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
  private var queue: [(step: Step, isRepeat: Bool)] = []
  @Shared private var story: Story
  /// The last repeat that `N` has passed over since the shown step.
  fileprivate var skipped: Step?
  /// Real microseconds for which the lit step is still held.
  private var hold: UInt64 = 0
  private var wholeHold: UInt64 = 0
  /// Real microseconds for which `step` keeps its caption.
  private var captionTime: UInt64 = 0
  /// Virtual microseconds per 1,000 real ones between steps.
  package private(set) var perMille: UInt64 = 1_000
  /// Real microseconds until `perMille` is chosen again.
  private var untilReview: UInt64 = 0
  @Shared private var health: ClusterHealth = ClusterHealth()
  private var remainder: UInt64 = 0
  /// The deliveries after the last frame. If they differ now, something else has moved the clock.
  private var reached: (events: UInt64, branch: BranchID)
  /// An index into `paces`.
  fileprivate var level: Int

  private static let paces: [(text: String, percent: UInt64)] = [
    ("1/4", 25), ("1/2", 50), ("1", 100), ("2", 200), ("4", 400), ("8", 800),
  ]
  private static let glance: UInt64 = 250_000
  /// Real microseconds for each word of a caption: 250 words a minute.
  private static let wordTime: UInt64 = 240_000
  /// How long a caption stays after it has been read, unless another comes.
  private static let linger: UInt64 = 2_000_000
  /// How long a wait takes on screen, in real microseconds.
  private static let waitTime: UInt64 = 5_000_000
  /// A decision's write is committed within this time, so the picture then shows its effect.
  static let settleTime: TimeSpan = .milliseconds(20)

  /// - Parameter isSetup: whether the user's writes that follow at once are really the setup's.
  init(_ timeline: Timeline, level: Int = 2, isSetup: Bool = false) {
    story = Story(
      after: TraceID(timeline.world.trace.total),
      setupEnd: isSetup ? timeline.now + .seconds(2) : nil)
    reached = (timeline.world.events, timeline.branchID)
    self.level = level
    story.watch(timeline.world)
  }

  /// In real microseconds.
  package static func readingTime(of text: String) -> UInt64 {
    UInt64(min(max(text.split(separator: " ").count, 4), 30)) * wordTime
  }

  package var isHolding: Bool { hold > 0 || !queue.isEmpty }
  /// How much of the lit step's hold has passed, in thousandths.
  package var progress: Int { Int(1000 - hold * 1000 / max(wholeHold, 1)) }
  /// The caption of the latest step, for as long as it is fresh and true.
  package func caption(in world: World) -> Statement? {
    guard let caption = step?.caption, captionTime > 0 else { return nil }
    return world.isPlanted(.captionNeverRetired)
      || caption.claims.allSatisfy({ world.bearsOut($0) }) ? caption : nil
  }

  /// `pace 2`; nil at the normal pace.
  package var paceText: String? { level == 2 ? nil : "pace " + Self.paces[level].text }
  /// The first record that the viewer has not been shown yet.
  package var firstUnshown: TraceID? { queue.first?.step.id }

  /// Queues the steps of the new records. Returns whether any are waiting.
  @discardableResult
  mutating func notice(_ timeline: Timeline) -> Bool {
    if story.isBehind(timeline.world.trace.total) { queue += story.read(timeline.world) }
    // In a burst of hundreds of like decisions, only some get a glance.
    if queue.count > 12 { queue.removeAll(where: \.isRepeat) }
    if queue.count > 24 { queue.removeFirst(queue.count - 24) }
    reached = (timeline.world.events, timeline.branchID)
    return !queue.isEmpty
  }

  /// Starts over if something else has moved the clock, so that no step is shown late.
  mutating func follow(_ timeline: Timeline) {
    guard reached.events != timeline.world.events else { return }
    let last = Self.story(before: timeline, records: 300).steps.last
    self = GuidedPace(timeline, level: level)
    step = last.flatMap { timeline.now - $0.at < .seconds(10) ? $0 : nil }
    captionTime = Self.linger
  }

  /// Lets real time pass, and shows the next step once the hold is over.
  ///
  /// - Returns: how much virtual time may pass in this frame.
  mutating func allowance(after elapsed: UInt64, _ timeline: Timeline) -> TimeSpan {
    let elapsed = elapsed * Self.paces[level].percent / 100
    notice(timeline)
    hold -= min(hold, elapsed)
    captionTime -= min(captionTime, elapsed)
    // Nobody has to read a caption that has been taken back.
    if hold > 0, lit == step, caption(in: timeline.world) == nil { (hold, captionTime) = (0, 0) }
    if hold == 0 { showNext() }
    guard queue.isEmpty else { return .zero }
    untilReview -= min(untilReview, elapsed)
    if hold == 0, untilReview == 0 { review(timeline.world) }
    // During a hold, messages are seen in flight. A vote takes less than a millisecond.
    let perMillion =
      hold == 0 ? perMille * 1000 : lit?.isElection == true ? 125 : lit == step ? 8_000 : 40_000
    let owed = elapsed * perMillion + remainder
    remainder = owed % 1_000_000
    return TimeSpan(microseconds: Int64(owed / 1_000_000))
  }

  private mutating func showNext() {
    lit = nil
    guard !queue.isEmpty else { return }
    let (next, isRepeat) = queue.removeFirst()
    let repeats = story.steps.last { $0.actor == next.actor }?.count ?? 1
    (lit, skipped) = (next, nil)
    if !isRepeat { step = next }
    hold = !isRepeat ? Self.readingTime(of: next.caption.text) : repeats > 12 ? 0 : Self.glance
    wholeHold = hold
    if !isRepeat { captionTime = hold + Self.linger }
    untilReview = 0
  }

  /// Chooses the speed at which the wait that comes next takes `waitTime`.
  private mutating func review(_ world: World) {
    untilReview = 500_000
    let observation = world.observe()
    health.update(world, observation)
    // Racing to a CronJob's next run or the end of a `sleep` would only take time from the user.
    let wait = health.next?.wait.flatMap {
      $0.kind == .background || $0.remaining(at: world.now) > Search.horizon ? nil : $0
    }
    let isStarting = observation.pods.userTally.byStatus.contains {
      $0.status == "ContainerCreating"
    }
    if let wait {
      let slowest: UInt64 = wait.kind == .election ? 100 : 1_000
      perMille = max(
        UInt64(min(wait.length, Search.horizon).microseconds) * 1000 / Self.waitTime, slowest)
    } else {
      // Nothing happens between a story's last step and "converged".
      perMille =
        health.isConverged || isStarting ? 1_000 : health.outstanding.isEmpty ? 10_000 : 5_000
    }
  }

  /// Shows the next step that is not a repeat, if one is queued.
  fileprivate mutating func skipToQueuedStep() -> Bool {
    skipped = queue.prefix(while: \.isRepeat).last { !$0.step.isTrouble }?.step ?? skipped
    queue = Array(queue.drop(while: \.isRepeat))
    guard !queue.isEmpty else { return false }
    showNext()
    return true
  }

  fileprivate mutating func show(_ shown: Step, in timeline: Timeline) {
    restart(in: timeline)
    queue = story.steps.filter { $0.id >= shown.id }.map { ($0, false) }
    showNext()
  }

  /// The story must know the earlier steps, or it would take their repeats for new ones.
  fileprivate mutating func restart(in timeline: Timeline) {
    self = GuidedPace(timeline, level: level)
    story = Self.story(before: timeline)
    story.watch(timeline.world)
  }

  /// Shows a repeat as a step of its own.
  fileprivate mutating func showLast(_ last: Step, in timeline: Timeline) {
    self = GuidedPace(timeline, level: level)
    queue = [(last, false)]
    showNext()
  }

  /// A caption must not stand under a clock that has run on.
  fileprivate mutating func retireCaption(after start: Tick, in timeline: Timeline) {
    if timeline.now - start > .seconds(5) { (lit, hold, captionTime) = (nil, 0, 0) }
  }

  fileprivate mutating func changePace(by change: Int) {
    level = min(max(level + change, 0), Self.paces.count - 1)
  }

  private static func story(before timeline: Timeline, records: UInt64 = 20_000) -> Story {
    var story = Story(
      after: TraceID(timeline.world.trace.total - min(timeline.world.trace.total, records)))
    story.read(timeline.world)
    return story
  }

  fileprivate static func steps(before timeline: Timeline) -> [Step] {
    story(before: timeline).steps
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
        let isDelivery = timeline.step(through: end)
        if !isDelivery { timeline.advance(to: end) }
        pump()
        if pace.notice(timeline) || !isDelivery { return }
      }
    } while hasTime()
  }

  /// Goes on to the next step, a little each frame. The seek ends when that is shown.
  mutating func seekStep(_ search: Search, _ hasTime: () -> Bool) {
    guard var pace = guidedPace.take() else { return seek = nil }
    defer { guidedPace = pace }
    pace.follow(timeline)
    pace.notice(timeline)
    let horizon = search.since + Search.horizon
    while !pace.skipToQueuedStep() {
      guard timeline.now < horizon, !isAtRest(since: search.since) else {
        if showEnding(&pace, of: search) { return }
        let isWell =
          timeline.world.convergence().missing.isEmpty
          && timeline.world.usersReach?.percent ?? 100 == 100
        let what = isWell ? "nothing happens" : "nothing new happens"
        let advice = isWell ? "make a change, such as f on a node" : "press C to see what is wrong"
        if timeline.now < horizon {
          seek = nil
          _ = search.undo(&self)
          say("\(what) until you act: \(advice)")
        } else {
          giveUp(search, what, advice: advice)
        }
        pace.restart(in: timeline)
        return
      }
      guard hasTime() else { return }
      pace.retireCaption(after: search.since, in: timeline)
      advance(&pace, to: min(horizon, timeline.now + .seconds(15)), hasTime)
    }
    seek = nil
    // An election's next message is less than a millisecond away, and has its own step.
    if pace.firstUnshown == nil, pace.step?.isElection != true {
      advance(&pace, to: timeline.now + GuidedPace.settleTime) { true }
    }
    emit(.arrived)
  }

  /// Whether a search has gone on for a while, and only the user can make anything happen.
  private func isAtRest(since start: Tick) -> Bool {
    timeline.now - start >= .seconds(15) && timeline.seen == timeline.inputs.count && gateway == nil
      && command?.isFinished != false && timeline.world.awaitsUser
  }

  /// A story can end in repeats, or in requests that recover, and stopping short of those would
  /// leave its picture unfinished. Goes back to that end. Returns false if the search passed none.
  private mutating func showEnding(_ pace: inout GuidedPace, of search: Search) -> Bool {
    // kube-proxy takes up to a second to follow, and requests are sampled once a second.
    let lag = TimeSpan.seconds(2)
    let requests = [search.since, search.since + lag].map {
      track.moments(upTo: $0, seconds: 1).last?.requests
    }
    let passed = pace.skipped.flatMap { $0.at > search.since ? $0 : nil }
    let isRecovering = requests[0] != 100 && requests[1] == 100
    // The way there is replayed within one frame, so it must be short.
    guard let last = passed ?? (isRecovering ? pace.step : nil),
      last.at < search.since + .minutes(1), search.undo(&self)
    else { return false }
    let end = max(last.at, search.since) + lag
    while timeline.now < end {
      timeline.advance(to: min(end, timeline.now + .milliseconds(100)))
      pump()
    }
    pace.showLast(last, in: timeline)
    seek = nil
    emit(.arrived)
    return true
  }

  /// Rewinds to the step before the one that is shown. Returns false if there is none.
  mutating func stepBack() -> Bool {
    guard var pace = guidedPace else { return false }
    pace.follow(timeline)
    let steps = GuidedPace.steps(before: timeline)
    // Long after a step, going back means going to that step.
    let shown = pace.step.flatMap { timeline.now - $0.at > .seconds(1) ? nil : $0.id }
    guard
      let index = steps.lastIndex(where: { $0.id < shown ?? pace.firstUnshown ?? TraceID(.max) }),
      steps[index].at >= max(appliedAt ?? openedAt ?? .zero, timeline.start)
    else { return false }
    let next = steps.dropFirst(index + 1).first?.at ?? timeline.now
    prepareForJump()
    timeline.rewind(
      to: max(
        steps[index].at, min(steps[index].at + GuidedPace.settleTime, next - .microseconds(1))))
    pace.show(steps[index], in: timeline)
    guidedPace = pace
    emit(.worldChanged)
    return true
  }
}
