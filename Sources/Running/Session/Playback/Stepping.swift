import Basics
import Branching
import Engine
import Inspection
import Story

/// Goes to the step that NEXT names, and back to the one before.
extension ClusterSession {
  /// A download or a real client may delay a step. After this long, it is not coming.
  private static let mostDelay: TimeSpan = .seconds(5)

  /// Finds out what comes next, a little each frame. The clock moves only if something does.
  mutating func findStep(_ hasTime: () -> Bool) {
    findEndedSteps(while: hasTime)
    guard guidedPace?.isUndecided != true else { return }
    foresight.dropStandIn()
    runAhead(by: NextStep.horizon, while: hasTime)
    let hasWaitingCommand = jobs.waiting.contains(where: \.isAwaited)
    answerChange()
    explainIdleFault()
    switch nextStep {
    case .step(let goal, _):
      passStepping.close()
      clock.continueSeek(as: .step(goal, since: timeline.now))
      continueSeek(hasTime)
    case .quiet where hasWaitingCommand, .repeats where hasWaitingCommand:
      clock.continueSeek(as: .output(since: timeline.now))
    case .quiet(let span):
      if let number = nextWokenPass {
        return seekPass(Search(from: self), after: number - 1, hasTime)
      }
      if let recoveryTime {
        clock.continueSeek(as: .time(recoveryTime))
        return
      }
      clock.endSeek()
      if ending != nil { putStepAway() }
      let isWell =
        timeline.world.convergence().missing.isEmpty
        && timeline.world.usersReach?.percent ?? 100 == 100
      var advice = isWell ? "make a change, such as f on a node" : "press C to see what is wrong"
      if !timeline.world.activeFaults.isEmpty { advice = "press H to heal the cluster" }
      if let offer = idleFault?.offer { advice = "press x to " + offer.title }
      say("no step comes in the next \(span.humanDuration): \(advice)")
    case .repeats:
      clock.endSeek()
      if ending != nil { putStepAway() }
      say("this keeps repeating: press C to see what is wrong, or space to watch it")
    case .sceneEnds: clock.endSeek()
    case .upTo(let program):
      clock.endSeek()
      say("\(program.name) acts in real time: press space to let it work")
    case .looking, .unknown: break
    }
  }

  mutating func goOn(to goal: Storyteller.Entry, since start: Tick, _ hasTime: () -> Bool) {
    let overshoot: TimeSpan = timeline.world.isPlanted(.stepOvershot) ? .seconds(5) : .zero
    let isToldEarly = timeline.world.isPlanted(.stepToldEarly) && goal.step.kind.isCreation
    let lead: TimeSpan = isToldEarly ? .milliseconds(30) : .zero
    while !hasReached(goal, early: lead) {
      guard timeline.now < goal.step.at + Self.mostDelay else { return clock.endSeek() }
      let isBeforeGoal = timeline.now < goal.step.at
      deliverEvent(through: isBeforeGoal ? goal.step.at - lead : goal.step.at + Self.mostDelay)
      let deliveriesAtOnce: UInt64 = 64
      if timeline.world.events % deliveriesAtOnce == 0, !hasTime() { return }
    }
    clock.endSeek()
    guard guidedPace != nil else { return announce(goal, after: start) }
    findEndedSteps { true }
    foresight.give([goal], to: &guidedPace)
    guidedPace?.skip(to: goal)
    if lead == .zero { completeFrame() }
    while overshoot > .zero, deliverEvent(through: goal.step.at + overshoot) {}
    emit(.arrived)
  }

  private func hasReached(_ goal: Storyteller.Entry, early lead: TimeSpan) -> Bool {
    let isRecorded = timeline.world.trace.total >= goal.step.id.rawValue || lead > .zero
    return isRecorded && timeline.now + lead >= goal.step.at
  }

  /// The notice is for a screen that has no room for LAST.
  private mutating func announce(_ goal: Storyteller.Entry, after start: Tick) {
    while !goal.step.isElection, goal.quietUntil > timeline.now,
      deliverEvent(through: goal.quietUntil)
    {}
    let waited = timeline.now - start
    let lead = waited >= .seconds(1) ? "\(waited.humanDuration) later: " : ""
    say(lead + goal.step.caption.text.escapingControls, .changed)
    passStepping.reach(goal.step, at: timeline)
    emit(.worldChanged)
    emit(.reachedStep)
  }

  /// Rewinds to the step before the one that is shown. Returns false if there is none.
  mutating func stepBack() -> Bool {
    guard guidedPace != nil || reachedStep != nil else { return false }
    let reread = Storyteller.recentNews(in: timeline)
    // What has been told knew its future. Some of it cannot be read afterwards either, such as the
    // eviction of a pod that is gone.
    let told = (guidedPace?.told ?? []).filter {
      timeline.world.trace[$0.step.id]?.at == $0.step.at
    }
    let firstTold = told.first?.step.id ?? TraceID(.max)
    let lastTold = told.last?.step.id ?? TraceID(.max)
    let steps =
      reread.filter { $0.step.id < firstTold } + told + reread.filter { $0.step.id > lastTold }
    // Long after a step, going back means going to that step.
    let shown = (reachedStep ?? guidedPace?.step).flatMap {
      timeline.now - $0.at > .seconds(1) ? nil : $0.id
    }
    let limit = (shown ?? guidedPace?.firstUnshown) ?? TraceID(.max)
    guard let entry = steps.last(where: { $0.step.id < limit }),
      entry.step.at >= max((appliedAt ?? openedAt) ?? .zero, timeline.start)
    else { return false }
    let time = entry.step.isElection ? entry.step.at : min(entry.quietUntil, timeline.now)
    Playhead.jump(to: .time(time), in: &self)
    foresight.show(entry, in: playhead.timeline, pace: &guidedPace)
    passStepping.reach(entry.step, at: timeline)
    return true
  }
}
