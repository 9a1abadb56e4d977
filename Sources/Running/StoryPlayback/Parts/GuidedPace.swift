import Basics
import Branching
import Engine
import Inspection
import Story

/// Plays the cluster one step at a time. Each step is held long enough to read, and waits run
/// quickly. It only chooses how far virtual time advances in a frame, so it never changes the run.
struct GuidedPace: Sendable {
  /// The latest step that has been told.
  @Shared private(set) var step: Step? = nil {
    didSet { wording = step?.caption }
  }
  /// How often its words have been said since the user last acted, as in the rounds of a rollout.
  private(set) var occurrence: Int = 1
  /// Its caption, which every frame needs.
  @Shared private var wording: Statement? = nil
  /// Other news that the same moment shows already, and that is told with it.
  var alongside: [Step] { companions.map(\.step) }
  private var companions: [Storyteller.Entry] = []
  /// The step that is lit: the told one, or a later repeat of an earlier one.
  @Shared private(set) var lit: Step? = nil
  /// Steps that have ended, and wait for their turn.
  private(set) var queue: [Storyteller.Entry] = []
  /// The latest steps that have been told, oldest first.
  private(set) var told: [Storyteller.Entry] = []
  /// Whether a step has been read, and only the future can tell whether it has ended.
  private(set) var isUndecided: Bool = false
  /// How far the clock may go while the lit step is held.
  private(set) var quietUntil: Tick = .zero
  /// Real microseconds for which the lit step is still held.
  private var hold: UInt64 = 0
  /// The same when the latest step was told.
  private var wholeHold: UInt64 = 0
  /// The real microseconds that the steps so far take at the normal pace, on a machine that keeps up.
  private(set) var nominalTime: UInt64 = 0
  private var lastShownAt: Tick
  /// Real microseconds for which `step` keeps its caption.
  private var captionTime: UInt64 = 0
  /// Virtual microseconds per 1,000 real ones between steps.
  private(set) var perMille: UInt64 = GuidedPace.realTime
  private var remainder: UInt64 = 0
  /// An index into `paces`.
  private var level: Int = GuidedPace.normalLevel

  private static let paces: [(text: String, percent: UInt64)] = [
    ("1/4", 25), ("1/2", 50), ("1", 100), ("2", 200), ("4", 400), ("8", 800),
  ]
  private static let normalLevel: Int = 2
  private static let realTime: UInt64 = 1_000
  private static let glance: UInt64 = 250_000
  /// How long a caption stays after it has been read, unless another comes.
  private static let linger: UInt64 = 2_000_000
  /// How long a wait takes on screen, in real microseconds.
  private static let waitTime: UInt64 = 5_000_000
  private static let abridgedWaitTime: UInt64 = 1_000_000
  /// A vote takes less than a millisecond, and is seen in flight while its step is held.
  private static let perMillionDuringHold: UInt64 = 125
  private static let perMillionForAnswers: UInt64 = 20_000
  /// After so many like steps, one more gets no time at all.
  private static let mostGlances: Int = 12
  private static let mostQueued: Int = 24
  private static let mostTold: Int = 50
  /// A retry that has come this often is no longer worth racing to.
  private static let mostRacedRetries: Int = 8

  init(at time: Tick) { lastShownAt = time }

  var isHolding: Bool { hold > 0 || !queue.isEmpty || isUndecided }

  var hasQueuedNews: Bool { queue.contains { !$0.isRepeat } }
  var hasQueuedOwnStep: Bool { queue.contains { $0.step.actor == .user } }
  /// The latest step that has been told, and those that are told with it.
  var entriesShown: [Storyteller.Entry] { told.suffix(1) + companions }

  /// The latest step, unless the clock has jumped past it.
  var lastTold: Step? { told.last?.step == step ? step : nil }

  /// Whether the lit step is new, and not a repeat.
  var showsNews: Bool { lit != nil && lit == step }
  /// The real microseconds that the latest step is given to be read.
  var readingTime: UInt64 { wholeHold * 100 / Self.paces[level].percent }
  /// `pace 2`; nil at the normal pace.
  var paceText: String? {
    level == Self.normalLevel ? nil : "pace " + Self.paces[level].text
  }

  /// The first record that the viewer has not been shown yet.
  var firstUnshown: TraceID? { queue.first?.step.id }

  /// The caption of the latest step, for as long as it is fresh and true.
  func caption(in world: World) -> Statement? {
    guard let caption = wording, captionTime > 0 else { return nil }
    return world.isPlanted(.captionNeverRetired)
      || caption.claims.allSatisfy({ world.bearsOut($0) }) ? caption : nil
  }

  /// The steps that are told with it, for as long as they are true.
  func stillTrueAlongside(in world: World) -> [Step] {
    alongside.filter { step in step.caption.claims.allSatisfy { world.bearsOut($0) } }
  }

  // MARK: Following the cluster

  /// Whether the clock must stop for a step.
  var mustStop: Bool { isUndecided || !queue.isEmpty }

  /// Takes steps that have ended.
  mutating func enqueue(_ ended: [Storyteller.Entry]) {
    queue += ended.filter { !$0.isPassedOver && !$0.isSideEffect }
    if queue.count > Self.mostQueued {
      queue = queue.filter { !$0.isRepeat }.suffix(Self.mostQueued)
    }
  }

  /// Notes whether a copy has looked far enough to tell which steps have ended.
  mutating func setDecided(_ isDecided: Bool) { isUndecided = !isDecided }

  /// Drops what was waiting for its turn, so that no step is shown late.
  ///
  /// - Parameters:
  ///   - missed: the news that the clock has skipped.
  ///   - isLater: whether the clock has only gone on.
  mutating func arrive(at time: Tick, past missed: [Storyteller.Entry], isLater: Bool) {
    let known = isLater ? queue.last { !$0.isRepeat }?.step ?? step : nil
    dropWaiting()
    let last = missed.last?.step ?? known
    step = last.flatMap { time - $0.at < .seconds(10) ? $0 : nil }
    captionTime = Self.linger
  }

  /// Forgets all that it has told, because that has been undone.
  mutating func startAgain() {
    dropWaiting()
    told = []
    step = nil
    captionTime = 0
  }

  private mutating func dropWaiting() {
    queue = []
    companions = []
    lit = nil
    hold = 0
    isUndecided = false
    perMille = Self.realTime
  }

  // MARK: Letting time pass

  /// Lets real time pass. Returns whether the next step is due to be shown.
  mutating func wait(_ elapsed: UInt64, in world: World) -> Bool {
    let paced = elapsed * Self.paces[level].percent / 100
    hold -= min(hold, paced)
    captionTime -= min(captionTime, paced)
    // Nobody has to read a caption that has been taken back.
    if hold > 0, showsNews, caption(in: world) == nil {
      hold = 0
      captionTime = 0
    }
    if hold == 0 { lit = nil }
    return hold == 0 && !queue.isEmpty
  }

  /// Ends the hold of a step that is not later than a time.
  mutating func release(before time: Tick) {
    queue.removeAll { $0.step.at <= time && $0.step.actor != .user }
    if let lit, lit.at <= time { hold = 0 }
  }

  /// Nothing that has happened so far is told or held any more.
  mutating func skipTold() {
    queue = []
    companions = []
    step = nil
    lit = nil
    hold = 0
    captionTime = 0
    isUndecided = false
  }

  /// How much virtual time may pass in this frame.
  ///
  /// - Parameter isAwaited: somebody waits for an answer, which a hold may only slow down.
  mutating func allowance(after elapsed: UInt64, at now: Tick, isAwaited: Bool) -> TimeSpan {
    guard queue.isEmpty, !isUndecided else { return .zero }
    let paced = elapsed * Self.paces[level].percent / 100
    let duringHold = isAwaited ? Self.perMillionForAnswers : Self.perMillionDuringHold
    let owed = paced * (hold == 0 ? perMille * 1000 : duringHold) + remainder
    remainder = owed % 1_000_000
    let span = TimeSpan(microseconds: Int64(owed / 1_000_000))
    return hold == 0 || isAwaited ? span : max(min(span, quietUntil - now), .zero)
  }

  /// Chooses the speed at which the wait for the next step takes `waitTime`.
  ///
  /// - Parameter looksFurther: whether a quiet time is only the part of a wait that is known.
  mutating func aim(
    at nextStep: NextStep, _ timeline: Timeline, looksFurther: Bool, isAbridged: Bool
  ) {
    switch nextStep {
    case .step(let entry, _) where entry.isRepeat && entry.predecessors > Self.mostRacedRetries:
      perMille = Self.realTime
    case .step(let entry, let countdown):
      let slowest = entry.step.isElection ? Self.realTime / 10 : Self.realTime
      let time = isAbridged ? Self.abridgedWaitTime : Self.waitTime
      perMille = max(UInt64(countdown.length.microseconds) * 1000 / time, slowest)
    case .quiet(let span) where looksFurther:
      perMille = max(UInt64(span.microseconds) * 1000 / Self.waitTime, Self.realTime)
    case .quiet:
      // Nothing happens between a story's last step and "converged".
      let isSettling = timeline.now - timeline.world.lastWorkAt < Convergence.quietSpan
      perMille = isSettling ? 10 * Self.realTime : Self.realTime
    case .unknown, .looking, .repeats, .sceneEnds, .upTo: perMille = Self.realTime
    }
  }

  /// Speeds through a wait that no step ends.
  mutating func hurry(through wait: TimeSpan) {
    perMille = max(perMille, UInt64(wait.microseconds) * 1000 / Self.waitTime)
  }

  mutating func changePace(by change: Int) {
    level = min(max(level + change, 0), Self.paces.count - 1)
  }

  // MARK: Showing steps

  /// Shows the first step of the queue. A repeat only gets a glance.
  mutating func showNext() {
    guard !queue.isEmpty else { return }
    let next = queue.removeFirst()
    guard next.isRepeat else {
      let earlier = told.reversed().prefix { $0.step.actor != .user }
      let words = next.step.captionsWithoutReason[0].text
      tell(next)
      occurrence = 1 + earlier.count { $0.step.captionsWithoutReason[0].text == words }
      return
    }
    lit = next.step
    quietUntil = next.quietUntil
    hold = next.predecessors > Self.mostGlances ? 0 : Self.glance
    count(hold, for: next.step)
  }

  private mutating func count(_ time: UInt64, for step: Step) {
    let wait = UInt64(max(step.at - lastShownAt, .zero).microseconds)
    nominalTime += min(wait, Self.waitTime) + time
    lastShownAt = step.at
  }

  /// Passes over the repeats before a queued step, and tells that step even if it is one too.
  mutating func skip(to goal: Storyteller.Entry) {
    // One record may release a repeat and complete the goal.
    func isBefore(_ step: Step) -> Bool {
      goal.isRepeat ? step.id < goal.step.id : step.id <= goal.step.id
    }
    queue = Array(queue.drop { $0.isRepeat && isBefore($0.step) })
    if goal.isPassedOver || goal.isSideEffect { return tell(goal) }
    if !queue.isEmpty { tell(queue.removeFirst()) }
  }

  /// Tells the first queued step with the lit one, if it has come that soon after. Returns whether it has.
  mutating func showSimultaneous(within instant: TimeSpan = .milliseconds(25)) -> Bool {
    guard let shown = lit, let next = queue.first, next.step.at - shown.at < instant
    else { return false }
    let isOwnAction = next.step.actor == shown.actor && !next.step.isInPicture
    if isOwnAction, !next.isRepeat, showsNews { return false }
    queue.removeFirst()
    quietUntil = next.quietUntil
    guard !next.isRepeat else { return true }
    guard showsNews else {
      tell(next)
      return true
    }
    companions.append(next)
    hold += Self.holdTime(of: next)
    wholeHold = hold
    count(Self.holdTime(of: next), for: next.step)
    captionTime = hold + Self.linger
    return true
  }

  /// What the user does during a pause has happened, so it must not be announced as next. The user has
  /// gone on without waiting for the steps before theirs.
  mutating func showOwnSteps() {
    guard let own = queue.lastIndex(where: { $0.step.actor == .user }) else { return }
    queue.removeFirst(own)
    tell(queue.removeFirst())
  }

  /// The same for the steps that came while the user's command had the clock, and that the picture
  /// shows already. The latest are told.
  mutating func catchUp() {
    showOwnSteps()
    while queue.contains(where: { !$0.isRepeat && $0.step.isInPicture }) {
      if !showSimultaneous(within: .seconds(1)) { showNext() }
    }
  }

  /// Tells a step of the past, to whose end the timeline has just gone back.
  mutating func show(_ shown: Storyteller.Entry) {
    dropWaiting()
    tell(shown)
  }

  private mutating func tell(_ news: Storyteller.Entry) {
    told = told.filter { $0.step.id < news.step.id }.suffix(Self.mostTold) + [news]
    step = news.step
    lit = news.step
    companions = []
    occurrence = 1
    quietUntil = news.quietUntil
    hold = Self.holdTime(of: news)
    wholeHold = hold
    count(hold, for: news.step)
    captionTime = hold + Self.linger
    perMille = Self.realTime
  }

  /// A sentence that has just been read, as in the second round of a rollout, takes less time.
  private static func holdTime(of news: Storyteller.Entry) -> UInt64 {
    guard news.predecessors <= mostGlances else { return glance / 4 }
    let familiarity = UInt64(news.predecessors + 1)
    return max(ReadingTime.of(news.step.caption.text) / familiarity, glance)
  }
}

extension Step {
  /// The picture has nothing of a decision that writes nothing, so that can wait for its own frame.
  package var isInPicture: Bool { !takesTurns || revision != nil }
}
