import Basics
import Branching
import Engine

/// How far a learner has come through a scene's steps. Each step is judged at its own moment, since a
/// later one may repair what it has broken.
public struct StepProgress: Sendable {
  /// When a step was done, counted from the start of the scene.
  public struct Mark: Sendable, Equatable {
    let at: Span
    let events: UInt64
    let inputs: Int
    /// As the learner typed it.
    public let finding: String?

    package func isSameStep(as other: Mark) -> Bool { at == other.at && finding == other.finding }
  }

  public let steps: [TaskStep]
  public private(set) var marks: [Mark] = []
  /// At the start, and after each mark.
  private var states: [ScriptState]
  /// The branch that the marks are on. Nil before the first look at a timeline.
  private var branch: BranchID?
  /// What was done on the branches that have been left, such as by an undo. Marks that were saved
  /// have no states until they have been judged again.
  private var elsewhere: [BranchID: (marks: [Mark], states: [ScriptState]?)] = [:]
  private let scene: Scene
  @Shared private var start: World

  /// A wait is skipped only if it ends within this time.
  private static let longestWait: Span = .minutes(7)

  init(of scene: Scene, from position: SceneLoader.Position) {
    self.scene = scene
    steps = scene.taskSteps
    _start = Shared(wrappedValue: position.world)
    states = [position.state]
    states[0].startedAt = position.world.now
  }

  /// Judges the stored marks again, and stops at the first that does not hold.
  init(of scene: Scene, from position: SceneLoader.Position, replaying attempt: AnswerSheet.Attempt)
  {
    self.init(of: scene, from: position)
    _ = replayMarks(of: attempt)
  }

  /// Plays an attempt up to its last mark, or to the first that does not hold.
  private mutating func replayMarks(of attempt: AnswerSheet.Attempt) -> (AttemptReplay, last: Mark?)
  {
    assert(marks.isEmpty, "an attempt begins with its scene")
    var replay = AttemptReplay(from: start)
    var last: Mark?
    for stored in attempt.marks.prefix(steps.count) {
      replay.play(attempt.part(from: last, to: stored))
      last = stored
      guard case .done(let state) = verdict(in: replay.world, answer: stored.finding) else { break }
      add(mark(in: replay.world, inputs: replay.inputs.count, finding: stored.finding), state)
    }
    return (replay, last)
  }

  /// Takes the marks of an attempt, and returns the cluster as the learner has left it.
  mutating func continuing(_ attempt: AnswerSheet.Attempt) -> Timeline {
    var (replay, last) = replayMarks(of: attempt)
    let end = Mark(
      at: attempt.duration, events: attempt.events ?? 0, inputs: attempt.actions.count, finding: nil
    )
    replay.play(attempt.part(from: last, to: end))
    return replay.timeline(from: start)
  }

  package var marksByBranch: [BranchID: [Mark]] {
    var all = elsewhere.mapValues(\.marks)
    all[branch ?? 0] = marks
    return all.filter { !$0.value.isEmpty }
  }

  /// Takes saved marks, on a timeline that has repeated their inputs.
  mutating func restore(_ saved: [BranchID: [Mark]], on timeline: Timeline) {
    // A new branch may get the number of one that was dropped, and must not get its marks.
    let existing = Set(timeline.branches.map(\.id))
    elsewhere = saved.filter { existing.contains($0.key) }.mapValues { ($0, nil) }
    branch = timeline.branchID
    judgeAgain(saved[timeline.branchID] ?? [], on: timeline)
  }

  /// Takes these marks in place of its own, up to the first that does not hold.
  private mutating func judgeAgain(_ saved: [Mark], on timeline: Timeline) {
    marks = []
    states = [states[0]]
    for mark in saved.prefix(steps.count) {
      guard (0...timeline.inputs.count).contains(mark.inputs) else { return }
      let world = timeline.world(
        afterInputs: mark.inputs, at: start.now + mark.at, events: start.events + mark.events)
      guard case .done(let state) = verdict(in: world, answer: mark.finding) else { return }
      add(mark, state)
    }
  }

  /// Nil once all are done.
  public var current: TaskStep? { steps.dropFirst(marks.count).first }
  public var isComplete: Bool { current == nil }
  var state: ScriptState { states[states.count - 1] }

  /// One for each step.
  var checkpoints: [ScriptRun.Checkpoint] {
    steps.enumerated().map { index, step in
      ScriptRun.Checkpoint(name: state.figures.fill(step.goal), holds: index < marks.count)
    }
  }

  /// What keeps the current step's checkpoint from holding. Nil if it holds, or there is none.
  public func shortfall(in world: World) -> String? {
    if case .notYet(let reason) = verdict(in: world, answer: nil) { reason } else { nil }
  }

  /// When the current step's checkpoint will hold if the learner only waits. Nil if it holds now, or
  /// not soon.
  public func endOfWait(in present: World) -> Tick? {
    guard shortfall(in: present) != nil else { return nil }
    var world = present
    while world.now < present.now + Self.longestWait {
      world.advance(to: world.now + .seconds(1))
      if shortfall(in: world) == nil { return world.now }
    }
    return nil
  }

  /// Ticks the current step off if it is done.
  mutating func judge(_ timeline: Timeline, answer: String? = nil) -> TaskStep.Verdict {
    let verdict = verdict(in: timeline.world, answer: answer)
    guard case .done(let state) = verdict else { return verdict }
    add(mark(in: timeline.world, inputs: timeline.seen, finding: answer), state)
    return verdict
  }

  /// Keeps the marks that belong to the timeline's branch. A look at its past takes none back.
  mutating func follow(_ timeline: Timeline) {
    if let branch, branch != timeline.branchID {
      elsewhere[branch] = (marks, states)
      switch elsewhere[timeline.branchID] {
      case (let kept, let judged?)?: (marks, states) = (kept, judged)
      case (let saved, nil)?: judgeAgain(saved, on: timeline)
      case nil: break
      }
    }
    branch = timeline.branchID
    if !timeline.isInPast { forgetMarks(after: timeline) }
  }

  /// Takes back the marks that lie in the timeline's future.
  mutating func forgetMarks(after timeline: Timeline) {
    let present = mark(in: timeline.world, inputs: timeline.seen, finding: nil)
    while let last = marks.last, last.inputs > present.inputs || last.at > present.at {
      marks.removeLast()
      states.removeLast()
    }
  }

  private func verdict(in world: World, answer: String?) -> TaskStep.Verdict {
    guard let current else { return .needsFinding }
    guard !RealCommandsRule.isBroken(in: scene, from: start, to: world) else {
      return .notYet(RealCommandsRule.explanation)
    }
    return current.verdict(in: world, state, answer: answer)
  }

  private func mark(in world: World, inputs: Int, finding: String?) -> Mark {
    Mark(
      at: max(world.now - start.now, .zero), events: world.events - min(world.events, start.events),
      inputs: inputs, finding: finding)
  }

  private mutating func add(_ mark: Mark, _ state: ScriptState) {
    assert(!isComplete, "there is no step left to tick off")
    marks.append(mark)
    states.append(state)
  }
}

extension StepProgress.Mark: Codable {
  private enum CodingKeys: String, CodingKey { case at, events, inputs, finding }

  /// Far beyond any real time or count, and safe to add to one.
  private static let largest: UInt64 = 1 << 50

  public init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    at = .microseconds(Int(min(try fields.decode(UInt64.self, forKey: .at), Self.largest)))
    events = min(try fields.decode(UInt64.self, forKey: .events), Self.largest)
    inputs = try fields.decode(Int.self, forKey: .inputs)
    finding = try fields.decodeIfPresent(String.self, forKey: .finding)
  }

  public func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: CodingKeys.self)
    try fields.encode(at.microseconds, forKey: .at)
    try fields.encode(events, forKey: .events)
    try fields.encode(inputs, forKey: .inputs)
    try fields.encodeIfPresent(finding, forKey: .finding)
  }
}

extension AnswerSheet.Attempt {
  /// What the learner did between two marks, counted from the first of them.
  fileprivate func part(from earlier: StepProgress.Mark?, to later: StepProgress.Mark)
    -> AnswerSheet.Attempt
  {
    let (time, events) = (earlier?.at ?? .zero, earlier?.events ?? 0)
    let own = actions.prefix(later.inputs).dropFirst(earlier?.inputs ?? 0).map {
      (input: $0.input, at: max($0.at - time, .zero), events: $0.events - min($0.events, events))
    }
    return AnswerSheet.Attempt(
      actions: own, duration: max(later.at - time, .zero),
      events: later.events - min(later.events, events), engineRevision: engineRevision)
  }
}
