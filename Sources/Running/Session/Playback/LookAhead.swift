import Basics
import Branching
import Engine
import Inspection
import Lessons

/// A copy of the cluster that runs ahead until it finds a step that is new.
///
/// The world is deterministic, so the copy's steps are those that the real cluster will make. That
/// holds until an input comes that the copy has not foreseen.
struct LookAhead: Sendable {
  /// All that the future depends on, besides the world and its inputs.
  struct Basis: Sendable, Equatable {
    let branch: BranchID
    /// The number of the command that is still sending requests.
    let command: Int?
    let isPlayingScene: Bool
    /// Changes when the guided pace starts its story afresh.
    let telling: Int?
  }

  let basis: Basis
  private var copy: Timeline
  private var story: Story
  // Whatever goes on sending inputs without the user.
  private var command: CommandRun?
  private var setup: Setup?
  private var scene: LessonPlayer?

  /// The copy's steps that the real cluster has yet to make.
  private var upcoming: [Story.Entry] = []
  /// Whether one of them is worth announcing.
  private var hasNews: Bool = false
  /// No other step comes before this time.
  private var reached: Tick
  /// How many deliveries the copy has made, and how many it may be ahead.
  private var delivered: UInt64
  private let budget: UInt64
  private var hasSceneEnded: Bool = false
  /// Where the real cluster was at the last `follow`.
  private var followed: (events: UInt64, inputs: Int)
  /// When the real cluster made its last step, and its last new one.
  private var lastStepAt: Tick
  private var lastNewsAt: Tick

  private static let mostUpcoming: Int = 200
  private static let mostHostsOfSmallCluster: Int = 30
  // How many deliveries the copy may be ahead. Each costs more in a large cluster.
  private static let deliveriesInSmallCluster: UInt64 = 400_000
  private static let deliveriesInLargeCluster: UInt64 = 100_000
  /// Repeats that follow each other for longer than this have no last one worth going to.
  private static let longestBurst: TimeSpan = .minutes(1)

  /// - Parameter story: has read the real timeline up to its present.
  init(
    _ timeline: Timeline, basis: Basis, story: Story, command: CommandRun?, setup: Setup?,
    scene: LessonPlayer?
  ) {
    self.basis = basis
    self.story = story
    self.command = command
    self.setup = setup
    self.scene = scene
    copy = timeline
    reached = timeline.now
    delivered = timeline.world.events
    let isLarge = timeline.world.hosts.count > Self.mostHostsOfSmallCluster
    budget = isLarge ? Self.deliveriesInLargeCluster : Self.deliveriesInSmallCluster
    followed = (timeline.world.events, timeline.seen)
    lastStepAt = story.lastStepAt ?? timeline.now
    lastNewsAt = story.lastNewsAt ?? timeline.now
  }

  // MARK: Keeping up with the real cluster

  /// Drops the steps that have come true. Returns false if the copy is no longer its future.
  mutating func follow(_ real: Timeline) -> Bool {
    let events = real.world.events
    guard (followed.events...delivered).contains(events), real.now <= reached,
      (followed.inputs...copy.seen).contains(real.seen), hasSameInputs(as: real)
    else { return false }
    followed = (events, real.seen)
    while let first = upcoming.first, first.step.id.rawValue <= real.world.trace.total {
      lastStepAt = first.step.at
      if !first.isRepeat { lastNewsAt = first.step.at }
      upcoming.removeFirst()
    }
    hasNews = hasNews && upcoming.contains(where: \.isWorthAnnouncing)
    return true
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

  /// Whether it has found news, or may look no further.
  func isFinished(at horizon: Tick) -> Bool {
    hasNews || hasSceneEnded || reached >= horizon || isBudgetSpent
  }

  private var isBudgetSpent: Bool { delivered - followed.events >= budget }

  /// Runs on while there is time. Most steps follow the last one at once, so the first deliveries
  /// are made in any case.
  mutating func run(to horizon: Tick, while hasTime: () -> Bool) {
    let certainDeliveries: UInt64 = 400
    while !isFinished(at: horizon) {
      guard delivered < followed.events + certainDeliveries || hasTime() else { return }
      deliver(through: horizon)
      note(story.read(copy))
    }
  }

  private mutating func note(_ found: [Story.Entry]) {
    guard !found.isEmpty else { return }
    upcoming += found
    if upcoming.count > Self.mostUpcoming { upcoming.remove(at: Self.mostUpcoming / 2) }
    hasNews = upcoming.contains(where: \.isWorthAnnouncing)
  }

  private mutating func deliver(through horizon: Tick) {
    let deliveriesAtOnce = 200
    var isAtHorizon = false
    if scene != nil {
      scene?.step(on: &copy, through: horizon)
      hasSceneEnded = scene?.phase != .running
    } else if setup != nil {
      isAtHorizon = !copy.step(through: horizon)
    } else {
      let wake = command?.horizon(copy.now) ?? .distantFuture
      isAtHorizon = !copy.skipToRecord(through: horizon, wake: wake, atMost: deliveriesAtOnce)
    }
    reached = max(reached, isAtHorizon ? horizon : copy.now)
    command?.pump(&copy)
    if command?.isFinished == true { command = nil }
    setup?.poll(&copy)
    if setup?.hasApplied == true { setup = nil }
    delivered = copy.world.events
  }

  // MARK: What it has found

  /// - Parameter queued: repeats that have happened, and have not been shown.
  func outlook(at now: Tick, after queued: [Story.Entry]) -> Outlook {
    if let news = upcoming.first(where: \.isWorthAnnouncing) {
      let start = news.isRepeat ? lastStepAt : lastNewsAt
      return .step(news, Countdown(to: news.step.at, since: start))
    }
    if hasSceneEnded { return .sceneEnds }
    guard isFinished(at: now + Outlook.horizon) else { return .looking }
    guard let entry = Self.repeatWorthShowing(among: queued + upcoming) else {
      return .quiet(for: min(reached - now, Outlook.horizon))
    }
    return .step(entry, Countdown(to: entry.step.at, since: lastStepAt))
  }

  /// Of retries, the first. Of a burst, such as the other pods getting ready, the last, because it
  /// completes the picture.
  private static func repeatWorthShowing(among repeats: [Story.Entry]) -> Story.Entry? {
    guard let first = repeats.first else { return nil }
    return repeats.prefix { !$0.step.isTrouble && $0.step.at - first.step.at < longestBurst }.last
      ?? first
  }
}

extension Story.Entry {
  /// In a crash loop, the next restart is what the user waits for, although it is no news.
  fileprivate var isWorthAnnouncing: Bool {
    if case .restarts = step.kind { true } else { !isRepeat }
  }
}

extension Countdown {
  fileprivate init(to due: Tick, since start: Tick) {
    self.init(due: due, length: min(max(due - start, .zero), Outlook.horizon))
  }
}
