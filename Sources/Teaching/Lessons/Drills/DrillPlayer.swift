import Basics
import Branching
import Engine
import KubeAPI
import Manifests

/// A learner's way through a series of drills. The front end owns the timeline.
public struct DrillPlayer: Sendable {
  /// What the learner sees once a drill has ended.
  public struct Debrief: Sendable {
    public let result: DrillResult
    /// What the replay shows: the learner's run if it solved the drill, or else the model repair.
    public let timeline: Timeline
    public let changes: [Incident.Change]
    public let evidence: [Incident.Change]
    public let repair: [Incident.Change]
    /// Why the drill's own evidence or repair did not run.
    public let problem: String?
  }

  /// A question of an exam that the learner has left for later.
  private struct Skipped: Sendable {
    let incident: Incident
    let judge: DrillJudge
    let timeline: Timeline
    let spent: UInt64
    let result: DrillResult
  }

  public let drills: [DrillSource]
  /// Set for a mock exam.
  public var curriculum: Curriculum?
  /// The real seconds for all the drills; nil outside an exam.
  public let examSeconds: Int?
  public private(set) var index: Int = 0
  public private(set) var incident: Incident
  public private(set) var judge: DrillJudge
  public private(set) var hintsShown: Int = 0
  /// Nil while the learner is on call.
  public private(set) var debrief: Debrief?
  /// One for each drill that has ended.
  public private(set) var results: [DrillResult] = []
  private var skipped: [Int: Skipped] = [:]
  private let seed: UInt64
  /// Real microseconds spent on this drill, and the reading of the clock that they were counted to.
  private var spent: UInt64 = 0
  private var countedTo: UInt64?

  /// - Parameters:
  ///   - drills: not empty.
  ///   - opensAt: what the cluster's clock should say when the drill opens.
  public init(_ drills: [DrillSource], seed: UInt64, examSeconds: Int?, opensAt: Timestamp? = nil)
    throws(ManifestProblem)
  {
    (self.drills, self.seed, self.examSeconds) = (drills, seed, examSeconds)
    incident = try Self.open(drills[0], seed: seed, at: opensAt)
    judge = incident.judge
  }

  private static func open(_ source: DrillSource, seed: UInt64, at time: Timestamp?)
    throws(ManifestProblem) -> Incident
  {
    let incident: Incident = try Incident(Drill(source, seed: seed))
    guard let time else { return incident }
    // Only a first run tells how long the setup and the breakage take.
    let start: Timestamp = time + (Tick.zero - incident.timeline.now)
    return try Incident(Drill(source, seed: seed, startTime: start.truncatedToSeconds))
  }

  public var isExam: Bool { examSeconds != nil }
  public var seconds: Int { Int(spent / 1_000_000) }
  public var hints: [String] { Array(incident.hints.prefix(hintsShown)) }
  public var hasNext: Bool { nextIndex != nil && secondsLeft != 0 }

  /// The next drill that has not ended. After the last one come those that were skipped.
  private var nextIndex: Int? {
    (1..<drills.count).map { (index + $0) % drills.count }.first { place in
      !results.contains { $0.drill == drills[place].id }
    }
  }

  public var secondsLeft: Int? {
    let spent = (results + skipped.values.map(\.result)).map(\.seconds).reduce(
      debrief == nil ? seconds : 0, +)
    return examSeconds.map { max($0 - spent, 0) }
  }

  /// The results if the learner leaves now. An exam counts all its drills.
  public var finalResults: [DrillResult] {
    guard isExam else { return results }
    return results
      + drills.indices.filter { place in !results.contains { $0.drill == drills[place].id } }.map {
        $0 == index
          ? result(.unfinished)
          : skipped[$0]?.result
            ?? DrillResult(
              drill: drills[$0].id, seed: seed &+ UInt64($0), isExam: true, outcome: .unfinished)
      }
  }

  /// `Exam: 3 of 5 solved (60%).` A mock exam has a line for each domain after its score.
  public var score: [String] {
    let solved: Int = results.count { $0.outcome == .solved }
    let credit = finalResults.map(\.credit).reduce(0, +) / drills.count
    return curriculum?.report(finalResults, of: drills) ?? [
      "Exam: \(solved) of \(drills.count) solved (\(credit)%)."
    ]
  }

  /// - Parameter now: the real time in microseconds.
  public mutating func countTime(to now: UInt64) {
    guard debrief == nil else { return }
    spent += now - min(countedTo ?? now, now)
    countedTo = now
  }

  public func wantsLook(at now: Tick) -> Bool {
    debrief == nil && !judge.isCured && judge.isDue(at: now)
  }

  public mutating func look(at world: World) { judge.look(at: world, incident.state) }

  public mutating func showHint() { hintsShown = min(hintsShown + 1, incident.hints.count) }

  /// - Parameter changes: what the learner did on `timeline`.
  public mutating func end(
    _ outcome: DrillResult.Outcome, on timeline: Timeline, changes: [Incident.Change]
  ) {
    var model: Incident = incident
    var (evidence, repair): ([Incident.Change], [Incident.Change]) = ([], [])
    var problem: String?
    do throws(ManifestProblem) {
      repair = try model.repair()
      evidence = try incident.evidence()
    } catch {
      problem = error.description
    }
    results.append(result(outcome))
    debrief = Debrief(
      result: result(outcome), timeline: outcome == .solved ? timeline : model.timeline,
      changes: changes, evidence: evidence, repair: repair, problem: problem)
  }

  /// Opens the next drill, if `hasNext`, and returns its timeline. One that has not ended is kept for
  /// later, with `current` as its timeline.
  public mutating func openNext(leaving current: Timeline, at time: Timestamp?)
    throws(ManifestProblem) -> Timeline
  {
    guard hasNext, let next = nextIndex else { return current }
    let opened =
      try skipped[next] == nil ? Self.open(drills[next], seed: seed &+ UInt64(next), at: time) : nil
    if debrief == nil {
      skipped[index] = Skipped(
        incident: incident, judge: judge, timeline: current, spent: spent,
        result: result(.unfinished))
    }
    let earlier = skipped.removeValue(forKey: next)
    (index, incident) = (next, earlier?.incident ?? opened ?? incident)
    (judge, hintsShown, debrief) = (earlier?.judge ?? incident.judge, 0, nil)
    (spent, countedTo) = (earlier?.spent ?? 0, nil)
    return earlier?.timeline ?? incident.timeline
  }

  /// The causes, and then the changes that the replay shows, each with who made it.
  public var chapters: [(label: String, change: Incident.Change)] {
    let cure: [(String, Incident.Change)]? = debrief.map { debrief in
      debrief.result.outcome == .solved
        ? debrief.changes.map { ("You", $0) } : debrief.repair.map { ("The model repair", $0) }
    }
    return incident.causes.map { ("The cause", $0) } + (cure ?? [])
  }

  private func result(_ outcome: DrillResult.Outcome) -> DrillResult {
    DrillResult(
      drill: drills[index].id, seed: incident.drill.seed, isExam: isExam, outcome: outcome,
      seconds: seconds, hints: hintsShown,
      lostRequests: drills[index].isTask ? 0 : judge.lostRequests,
      partialCredit: drills[index].isTask && outcome != .solved ? judge.credit : 0)
  }
}
