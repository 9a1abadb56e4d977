import Basics
import Branching
import Lessons

/// Where someone is in a lesson.
struct SavedScene: Codable, Equatable, Sendable {
  enum Phase: String, Codable, Sendable { case intro, running, result, summary }

  /// The timeline's position when the scene began to play.
  struct Attempt: Codable, Equatable, Sendable {
    var inputs: Int
    var at: UInt64
    var events: UInt64
  }

  var lesson: String
  var index: Int
  var phase: Phase
  var choice: Int?
  var hints: Int
  var showsSolution: Bool
  var attempt: Attempt?
  var cluster: SavedCluster
}

/// Where someone is in a series of drills.
struct SavedDrills: Codable, Equatable, Sendable {
  struct Question: Codable, Equatable, Sendable {
    var seconds: Int
    var hints: Int
    var cluster: SavedCluster
  }

  var plan: DrillPlan
  var index: Int = 0
  /// By index, for those that have been opened.
  var questions: [Int: Question] = [:]
  /// The results of those that have ended, and those from before the series, as files of results.
  var ended: String = DrillResult.text(of: [])
  var earlier: String
}

extension [DrillResult] {
  init(text: String) {
    self = (try? DrillResult.all(bytes: [UInt8](text.utf8), file: "drills")) ?? []
  }
}

extension ClusterSession {
  mutating func savedScene() -> SavedScene? {
    guard let player = lesson else { return nil }
    let phase: SavedScene.Phase =
      switch player.phase {
      case .intro: .intro
      case .running: .running
      case .result: .result
      case .summary: .summary
      }
    return SavedScene(
      lesson: player.lesson.nameInClass, index: player.index, phase: phase, choice: player.choice,
      hints: player.hintsShown, showsSolution: player.showsSolution,
      attempt: phase == .intro ? nil : lessonPlayback?.attempt, cluster: savedCluster())
  }

  /// Repeats what the learner did, with a player that has just opened the scene.
  mutating func resume(_ saved: SavedScene, with player: LessonPlayer) throws {
    play(player)
    if let choice = saved.choice { perform(lesson: .choose(choice)) }
    for _ in 0..<min(max(saved.hints, 0), 100) { perform(lesson: .showHint) }
    if saved.phase != .intro {
      let current = saved.cluster.branches.first { $0.id == saved.cluster.current }
      if var work = current, let attempt = saved.attempt, !saved.showsSolution {
        (work.id, work.parent, work.end, work.events) = (0, nil, attempt.at, attempt.events)
        try reopen(work, from: player.start.world, count: max(attempt.inputs, 0))
      }
      perform(lesson: saved.showsSolution ? .showSolution : .forward)
      guard saved.phase != .running else { return }
      lessonPlayback?.pacing.skipsAhead = true
      while isPlayingScene { playScene(0) { true } }
      if saved.phase == .summary, lesson?.phase == .result { perform(lesson: .forward) }
    }
    guard lesson?.index == saved.index else { return }
    load(Timeline(player.start.world))
    try reopen(saved.cluster, from: player.start.world)
  }

  mutating func update(_ saved: inout SavedDrills) {
    guard let player = drill else { return }
    let ended = [DrillResult](text: saved.ended)
    saved.index = player.index
    saved.ended = DrillResult.text(of: ended + player.results.dropFirst(ended.count))
    // The debrief's replay is not the learner's work.
    guard !ended.contains(where: { $0.drill == player.drills[player.index].id }) else { return }
    saved.questions[player.index] = SavedDrills.Question(
      seconds: player.seconds, hints: player.hintsShown, cluster: savedCluster())
  }

  /// Goes through the questions in order, and then on to the current one.
  mutating func resume(_ saved: SavedDrills) throws {
    let ended = [DrillResult](text: saved.ended)
    func settle(_ index: Int) {
      guard let player = drill, player.index == index else { return }
      let result = ended.first { $0.drill == player.drills[index].id }
      let seconds = result?.seconds ?? saved.questions[index]?.seconds ?? 0
      // A time beyond the real clock's, so that the time in between does not count.
      drillPlayback?.player.countTime(to: 1 << 60)
      drillPlayback?.player.countTime(
        to: 1 << 60 + UInt64(min(max(seconds, 0), 1 << 30)) * 1_000_000)
      if let result { endDrill(result.outcome) }
    }
    play(try saved.plan.player(), of: saved.plan)
    for index in 0...max(saved.questions.keys.max() ?? 0, 0) {
      if index > 0 { perform(drill: .next) }
      guard let player = drill, player.index == index else { break }
      if let question = saved.questions[index] {
        try reopen(question.cluster, from: player.incident.timeline.startWorld)
        for _ in 0..<min(max(question.hints, 0), 100) { drillPlayback?.player.showHint() }
      }
      if index != saved.index { settle(index) }
    }
    for _ in saved.plan.ids where drill?.index != saved.index { perform(drill: .next) }
    settle(saved.index)
  }

  mutating func play(_ player: DrillPlayer, of plan: DrillPlan) {
    lessonPlayback = nil
    speed = .real
    show(player.incident.timeline, DrillPlayback(player: player, plan: plan))
  }
}
