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
  }

  public let steps: [TaskStep]
  public private(set) var marks: [Mark] = []
  /// At the start, and after each mark.
  private var states: [ScriptState]
  /// The branch that the marks are on. Nil before the first look at a timeline.
  private var branch: BranchID?
  /// What was done on the branches that have been left, such as by an undo.
  private var elsewhere: [BranchID: (marks: [Mark], states: [ScriptState])] = [:]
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
    var world = position.world
    for mark in attempt.marks.prefix(steps.count) {
      world = attempt.part(from: marks.last, to: mark).replay(from: world)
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
    if case .done(let state) = verdict { add(mark(at: timeline, finding: answer), state) }
    return verdict
  }

  /// Keeps the marks that belong to the timeline's branch. A look at its past takes none back.
  mutating func follow(_ timeline: Timeline) {
    if let branch, branch != timeline.branchID {
      elsewhere[branch] = (marks, states)
      if let kept = elsewhere[timeline.branchID] { (marks, states) = kept }
    }
    branch = timeline.branchID
    if !timeline.isInPast { forgetMarks(after: timeline) }
  }

  /// Takes back the marks that lie in the timeline's future.
  mutating func forgetMarks(after timeline: Timeline) {
    let present = mark(at: timeline, finding: nil)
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

  private func mark(at timeline: Timeline, finding: String?) -> Mark {
    let events = timeline.world.events
    return Mark(
      at: max(timeline.now - start.now, .zero), events: events - min(events, start.events),
      inputs: timeline.seen, finding: finding)
  }

  private mutating func add(_ mark: Mark, _ state: ScriptState) {
    assert(!isComplete, "there is no step left to tick off")
    marks.append(mark)
    states.append(state)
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
