import Basics
import Branching
import Engine
import Story

/// Where the user stands who goes from step to step, or from pass to pass, by hand.
struct PassStepping: Sendable {
  /// A place on a timeline.
  struct Position: Sendable, Equatable {
    let branch: BranchID
    let events: UInt64
    let change: Int?

    @inline(never)  // Swift 6.3's optimiser crashes where it is inlined.
    init(_ timeline: Timeline) {
      branch = timeline.branchID
      events = timeline.world.events
      change = timeline.lastChange
    }
  }

  /// The pass that was opened last. It is shown until the cluster moves on.
  @Shared private var opened: (pass: OpenedPass, at: Position)? = nil
  /// The same for the step that the user has gone to without the guided pace.
  @Shared private var reached: (step: Step, at: Position)? = nil
  @Shared private var trail: StepTrail = StepTrail()
  @Shared private var answer: ChangeAnswer? = nil
  @Shared private var idleFault: IdleFault? = nil

  // MARK: What is held on the screen

  func pass(at timeline: Timeline) -> OpenedPass? {
    opened.flatMap { $0.at == Position(timeline) ? $0.pass : nil }
  }

  func step(at timeline: Timeline) -> Step? {
    reached.flatMap { $0.at == Position(timeline) ? $0.step : nil }
  }

  mutating func open(_ pass: OpenedPass, at timeline: Timeline) {
    opened = (pass, Position(timeline))
  }

  mutating func reach(_ step: Step, at timeline: Timeline) { reached = (step, Position(timeline)) }

  mutating func close() { opened = nil }

  mutating func putAway() {
    opened = nil
    reached = nil
  }

  // MARK: Going back

  mutating func leave(_ stop: StepTrail.Stop) { trail.add(stop) }

  mutating func forgetTrail() { trail = StepTrail() }

  mutating func takeStop(before present: StepTrail.Stop) -> StepTrail.Stop? {
    trail.takeStop(before: present)
  }

  /// Holds again what was on the screen at a stop.
  mutating func goBack(to stop: StepTrail.Stop, at timeline: Timeline) {
    assert(stop.position.branch == timeline.branchID, "a stop lies on another branch")
    opened = stop.pass.map { ($0, Position(timeline)) }
    reached = stop.reached.map { ($0, Position(timeline)) }
  }

  // MARK: Changes that no step follows

  func answer(in timeline: Timeline) -> ChangeAnswer? {
    answer.flatMap {
      $0.isRecent(at: timeline.now) && $0.isAboutLastChange(of: timeline) ? $0 : nil
    }
  }

  /// Works the answer out once for each change.
  mutating func answerLastChange(of timeline: Timeline) {
    guard let input = timeline.lastChange, answer?.isAboutLastChange(of: timeline) != true else {
      return
    }
    answer = ChangeAnswer(to: input, in: timeline)
  }

  func idleFault(in timeline: Timeline) -> IdleFault? {
    idleFault.flatMap { $0.reason != nil && $0.isAboutLastChange(of: timeline) ? $0 : nil }
  }

  /// Works the reason out once for each change.
  mutating func explainLastFault(of timeline: Timeline, namespace: String) {
    guard let input = timeline.lastChange, idleFault?.isAboutLastChange(of: timeline) != true else {
      return
    }
    idleFault = IdleFault(input: input, in: timeline, namespace: namespace) {
      Storyteller.recentNews(in: timeline).last?.step
    }
  }
}
