import Basics
import Branching
import Engine
import Inspection
import Story

/// A copy of the cluster that runs ahead until it finds a step that matters.
///
/// The world is deterministic, so the copy's steps are those that the real cluster will make. That
/// holds until an input comes that the copy has not foreseen.
struct LookAhead: Sendable {
  /// All that the future depends on, besides the world and its inputs.
  struct Premises: Sendable, Equatable {
    let branch: BranchID
    /// The numbers of the commands that are still sending requests.
    let commands: [Int]
    let isPlayingScene: Bool

    init(_ timeline: Timeline, _ surroundings: Surroundings) {
      branch = timeline.branchID
      commands = surroundings.script?.commands ?? []
      isPlayingScene = surroundings.driver.isScene
    }
  }

  let premises: Premises
  private(set) var copy: Timeline
  private var story: Storyteller
  private var script: (any Script)?

  /// The copy's steps that the real cluster has yet to complete.
  private(set) var upcoming: [Storyteller.Entry] = []
  /// Those that it has completed since they were last taken.
  private var ended: [Storyteller.Entry] = []
  /// When the first of the upcoming steps that matters ends.
  private var newsAt: Tick?
  /// Nil for a scene and in a large cluster, which have no ending.
  private(set) var watch: StoryWatch?
  /// Whether a cluster that is too large to look far ahead in still has a fault, or lacks something.
  private var isUnsettled: Bool?
  /// The time of the step after which a recovery has been looked for over the whole horizon.
  private var soughtRecoveryAfter: Tick?
  /// When the trouble that was then found ends.
  private(set) var recoveryTime: Tick?
  /// No other step comes before this time.
  private var reached: Tick
  /// How many deliveries the copy has made, and how many it may be ahead.
  private var delivered: UInt64
  private let budget: UInt64
  private let isLarge: Bool
  /// Whether it looks at the time before its very first delivery.
  private let yieldsAtOnce: Bool
  private var hasSceneEnded: Bool = false
  /// Whether it has looked as far as it should since the last news. It may have fallen behind since.
  private var hasAnswered: Bool = false
  /// Where the real cluster was at the last `follow`.
  private var followed: (events: UInt64, inputs: Int)
  private var followedAt: Tick
  /// When the real cluster made its last step, and its last new one.
  private var lastStepAt: Tick
  private var lastNewsAt: Tick

  /// How far beyond a moment the copy must be to know each step that ends at it.
  static let decisionTime: TimeSpan = Storyteller.lag + .seconds(1)
  /// A copy that is less far ahead has nothing to say yet.
  private static let leastLead: TimeSpan = .minutes(1)
  private static let mostUpcoming: Int = 200
  private static let mostHostsOfSmallCluster: Int = 30
  // How many deliveries the copy may be ahead. Each costs more in a large cluster.
  private static let deliveriesInSmallCluster: UInt64 = 400_000
  private static let deliveriesInLargeCluster: UInt64 = 100_000

  /// - Parameter story: has read the real timeline up to its present.
  init(_ timeline: Timeline, _ surroundings: Surroundings, story: Storyteller) {
    premises = Premises(timeline, surroundings)
    self.story = story
    script = surroundings.script
    yieldsAtOnce = surroundings.sharesCore
    copy = timeline
    reached = timeline.now
    delivered = timeline.world.events
    isLarge = timeline.world.hosts.count > Self.mostHostsOfSmallCluster
    budget = isLarge ? Self.deliveriesInLargeCluster : Self.deliveriesInSmallCluster
    followed = (timeline.world.events, timeline.seen)
    followedAt = timeline.now
    lastStepAt = story.lastStepAt ?? timeline.now
    lastNewsAt = lastStepAt
    if !premises.isPlayingScene, timeline.world.spec.isSmall {
      watch = StoryWatch(quietSince: timeline.now, .unknown)
    }
  }

  // MARK: Keeping up with the real cluster

  /// Sets aside the steps that have come true. Returns false if the copy is no longer its future.
  mutating func follow(_ real: Timeline) -> Bool {
    let events = real.world.events
    guard (followed.events...delivered).contains(events), real.now <= reached,
      (followed.inputs...copy.seen).contains(real.seen), hasSameInputs(as: real)
    else { return false }
    followed = (events, real.seen)
    followedAt = real.now
    let soon = real.now + .seconds(1)
    while let first = upcoming.first, first.step.at < soon, first.unfinished(in: real.world) == nil
    {
      lastStepAt = first.step.at
      if first.matters { startWait(at: first.step.at) }
      ended.append(upcoming.removeFirst())
      newsAt = upcoming.first(where: \.matters)?.step.at
    }
    return true
  }

  private mutating func startWait(at time: Tick) {
    lastNewsAt = time
    hasAnswered = false
    isUnsettled = nil
    if watch != nil { watch = StoryWatch(quietSince: time, .goesOn) }
  }

  mutating func takeEnded() -> [Storyteller.Entry] {
    defer { ended = [] }
    return ended
  }

  private func hasSameInputs(as real: Timeline) -> Bool {
    let isOverdue = real.seen < copy.seen && copy.inputs[real.seen].events < real.world.events
    return !isOverdue
      && (followed.inputs..<real.seen).allSatisfy { index in
        let (given, foreseen) = (real.inputs[index], copy.inputs[index])
        return given.at == foreseen.at && given.events == foreseen.events
      }
  }

  // MARK: Running ahead

  /// Whether it has found news and all that comes in the same instant, or may look no further.
  func isFinished(at horizon: Tick) -> Bool {
    hasLooked(to: min(horizon, newsAt.map { $0 + Self.decisionTime } ?? horizon))
  }

  func hasLooked(to time: Tick) -> Bool { reached >= time || hasSceneEnded || isBudgetSpent }

  private var isBudgetSpent: Bool { delivered - followed.events >= budget }

  /// Looks for the next news while there is time, and on its way for the end of the story.
  mutating func search(to horizon: Tick, aheadOf real: Timeline, while hasTime: () -> Bool) {
    // The first steps that a new copy finds may have ended already.
    repeat {
      let stop = newsAt == nil ? watch?.nextLook : nil
      run(to: min(horizon, stop ?? horizon), stopsAtNews: true, while: hasTime)
      _ = follow(real)
      judgeStory(of: real)
    } while !isFinished(at: horizon) && (hasTime() || owesDeliveries)
    seekRecovery(of: real)
    guard newsAt == nil, isFinished(at: horizon) else { return }
    hasAnswered = true
    guard isLarge, isUnsettled == nil else { return }
    isUnsettled = !copy.world.activeFaults.isEmpty || !copy.world.convergence().missing.isEmpty
  }

  /// - Parameter stopsAtNews: whether it may stop before the horizon.
  mutating func run(to horizon: Tick, stopsAtNews: Bool, while hasTime: () -> Bool) {
    while !(stopsAtNews ? isFinished(at: horizon) : hasLooked(to: horizon)) {
      guard owesDeliveries || hasTime() else { return }
      deliver(through: min(horizon, reached + Self.decisionTime))
      note(story.read(copy))
    }
    // A step at the edge of a long view is complete before the real cluster gets there.
    let isShortSighted = isBudgetSpent && reached - followedAt < Self.leastLead
    if hasSceneEnded || isShortSighted { note(story.finish()) }
  }

  /// Most steps follow the last one at once, so the first deliveries are made even without time.
  private var owesDeliveries: Bool {
    let usualDeliveries: UInt64 = isLarge ? 400 : 4_000
    return !yieldsAtOnce && delivered < followed.events + usualDeliveries
  }

  private mutating func judgeStory(of real: Timeline) {
    guard let time = watch?.nextLook else { return }
    if newsAt != nil {
      watch?.goOn()
    } else if reached >= time, watch?.look(at: copy.world) == true {
      findRecovery(of: real)
      if newsAt == nil { watch?.end(at: recoveryTime ?? real.now) }
    }
  }

  /// If no step is coming, looks whether a trouble of the real cluster ends by itself.
  private mutating func seekRecovery(of real: Timeline) {
    if let time = recoveryTime, time <= real.now {
      recoveryTime = nil
      soughtRecoveryAfter = nil
    }
    let isQuiet = upcoming.isEmpty && reached - real.now >= NextStep.horizon
    guard isQuiet, !isLarge, !premises.isPlayingScene, soughtRecoveryAfter != lastStepAt else {
      return
    }
    soughtRecoveryAfter = lastStepAt
    findRecovery(of: real)
  }

  private mutating func findRecovery(of real: Timeline) {
    // The troubles of a crash loop come and go.
    guard !upcoming.contains(where: { $0.matters || $0.isRepeat && $0.step.isTrouble }),
      let recovery = Recovery(from: real, to: copy)
    else { return }
    let moment = recovery.moment(before: reached)
    recoveryTime = moment.now
    guard let step = recovery.step(in: moment) else { return }
    note([Storyteller.Entry(step)])
    upcoming.sort { $0.step.at < $1.step.at }
  }

  private mutating func note(_ found: [Storyteller.Entry]) {
    guard !found.isEmpty else { return }
    upcoming += found
    if upcoming.count > Self.mostUpcoming {
      let middle = Self.mostUpcoming / 2
      upcoming.remove(at: upcoming[middle...].firstIndex { !$0.matters } ?? middle)
    }
    newsAt = upcoming.first(where: \.matters)?.step.at
  }

  private mutating func deliver(through horizon: Tick) {
    let deliveriesPerTimeCheck = 200
    let hasMore =
      script?.play(on: &copy, through: horizon, atMost: deliveriesPerTimeCheck)
      ?? copy.skipToRecord(through: horizon, atMost: deliveriesPerTimeCheck)
    hasSceneEnded = script?.hasSceneEnded == true
    reached = max(reached, hasMore ? copy.now : horizon)
    delivered = copy.world.events
  }

  // MARK: What it has found

  /// - Parameters:
  ///   - queued: repeats that have ended, and have not been shown.
  ///   - need: how far the copy must have looked to say that no news is coming.
  ///   - skipsSideEffects: whether a side effect counts only if nothing that matters comes after it.
  func nextStep(at now: Tick, after queued: [Storyteller.Entry], need: Need, skipsSideEffects: Bool)
    -> NextStep
  {
    if let news = upcoming.first(where: { skipsSideEffects ? $0.matters : !$0.isRepeat }) {
      return .step(news, Countdown(to: news.step.at, since: lastNewsAt))
    }
    if hasSceneEnded { return .sceneEnds }
    let mayBeBehind = need == .whatIsKnown || need == .anAnswerOnce && hasAnswered
    let isFarEnough = mayBeBehind && reached - now >= Self.leastLead
    guard isFarEnough || isFinished(at: now + NextStep.horizon) else { return .looking }
    if let retry = endlessRetry(at: now) { return .repeats(retry) }
    guard let entry = (queued + upcoming).first else {
      let openStep = story.lastStepAt.flatMap { $0 > now ? $0 : nil }
      return .quiet(for: min(min(reached, openStep ?? reached) - now, NextStep.horizon))
    }
    return .step(entry, Countdown(to: entry.step.at, since: lastStepAt))
  }

  /// Whether news may yet come that lies beyond what the copy can see from here.
  var mayHaveMissedNews: Bool {
    isUnsettled == true && newsAt == nil && reached < lastNewsAt + NextStep.horizon
  }

  enum Need: Sendable { case wholeHorizon, anAnswerOnce, whatIsKnown }

  /// A retry that goes on for as far as the copy has looked. Its intervals may still be doubling.
  private func endlessRetry(at now: Tick) -> Step? {
    guard let last = upcoming.last?.step, reached - now > Storyteller.longestBackoff,
      reached - last.at < max(Storyteller.longestBackoff, (last.at - now) * 2)
    else { return nil }
    let steps = upcoming.filter { last.at - $0.step.at < Storyteller.longestBackoff }.map(\.step)
    // In a crash loop, the restart is what the user waits for.
    let restart = steps.first { $0.kind == .restarts }
    return restart ?? steps.first { $0.isTrouble || $0.kind == .skipsServer }
  }
}

extension Countdown {
  fileprivate init(to due: Tick, since start: Tick) {
    self.init(due: due, length: min(max(due - start, .zero), NextStep.horizon))
  }
}
