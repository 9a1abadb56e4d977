import Basics
import Branching
import KubeAPI
import Lessons
import SessionInterface

/// Where someone is in a series of drills.
struct SavedDrills: Codable, Equatable, Sendable {
  struct Question: Codable, Equatable, Sendable {
    var seconds: Int
    var hints: Int
    var cluster: SavedCluster
    /// When a served drill's cluster was powered on, in microseconds since 1970.
    var startTime: Int64?
  }

  var plan: DrillPlan
  var index: Int = 0
  /// By index, for those that have been opened.
  var questions: [Int: Question] = [:]
  /// The results of those that have ended, and those from before the series, as files of results.
  var ended: String = DrillResult.text(of: [])
  var earlier: String = ""

  fileprivate func clock(of index: Int) -> DrillPlayer.Clock {
    questions[index]?.startTime.map { .poweredOn(at: Timestamp(microseconds: $0)) } ?? .usual
  }
}

extension [DrillResult] {
  init(text: String) throws {
    self = text.isEmpty ? [] : try DrillResult.all(bytes: [UInt8](text.utf8), file: "drills.yaml")
  }
}

extension ClusterSession {
  /// Plays a series that can be saved.
  ///
  /// - Parameter earlier: a file of the results from before it.
  package mutating func play(_ player: DrillPlayer, of plan: DrillPlan, after earlier: String = "")
  {
    activity.lesson = nil
    clock.setSpeed(.real)
    let saved = SavedDrills(plan: plan, index: player.index, earlier: earlier)
    show(player.incident.timeline, DrillPlayback(player: player, saved: saved))
  }

  /// Brings the saved form of the series up to date, and returns it.
  @discardableResult
  mutating func noteDrills() -> SavedDrills? {
    guard let player = drill, var saved = activity.drill?.saved else { return nil }
    saved.index = player.index
    saved.ended = DrillResult.text(of: player.results)
    // The debrief's replay is not the learner's work.
    if isOnCall, player.result(of: player.index) == nil {
      let start = timeline.initialSpec.startTime
      saved.questions[player.index] = SavedDrills.Question(
        seconds: player.seconds, hints: player.hintsShown, cluster: savedCluster(),
        startTime: start == .powerOn ? nil : start.microseconds)
    }
    activity.drill?.note(saved)
    return saved
  }

  /// Replays the questions that were skipped, and then the current one. Results stay as they are.
  mutating func resume(_ saved: SavedDrills) throws {
    let (ended, ids) = (try [DrillResult](text: saved.ended), saved.plan.ids)
    guard ([saved.index] + saved.questions.keys).allSatisfy(ids.indices.contains) else {
      throw ClassProblem("the file is damaged")
    }
    func result(of index: Int) -> DrillResult? { ended.first { $0.drill == ids[index] } }
    let open = saved.questions.keys.filter { $0 != saved.index && result(of: $0) == nil }.sorted()
    var player: DrillPlayer?
    activity.lesson = nil
    clock.setSpeed(.real)
    for index in open + [saved.index] {
      let clock = saved.clock(of: index)
      var next = try player ?? saved.plan.player(at: index, after: ended, clock: clock)
      let start = try player == nil ? nil : next.open(index, leaving: timeline, clock: clock)
      show(start ?? next.incident.timeline, DrillPlayback(player: next, saved: saved))
      if let question = saved.questions[index] {
        try reopen(question.cluster, from: timeline.startWorld)
        activity.drill?.restore(seconds: question.seconds, hints: question.hints)
      }
      if index != saved.index, next.isMock { settleDrill() }
      player = drill
    }
    if let result = result(of: saved.index) { endDrill(result.outcome) }
  }
}
