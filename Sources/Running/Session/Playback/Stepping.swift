import Basics
import Branching
import Engine
import Inspection

/// Goes to the step that NEXT names, and back to the one before.
extension ClusterSession {
  /// A decision's write is committed within this time, so the picture then shows its effect.
  private static let settleTime: TimeSpan = .milliseconds(20)
  /// A download or a real client may delay a step. After this long, it is not coming.
  private static let mostDelay: TimeSpan = .seconds(5)

  /// Finds out what comes next, a little each frame. The clock moves only if something does.
  mutating func findStep(_ hasTime: () -> Bool) {
    guidedPace?.follow(timeline)
    guidedPace?.notice(timeline)
    foresight.earlier = nil
    runAhead(by: Outlook.horizon, while: hasTime)
    switch outlook {
    case .step(let goal, _):
      seek = .step(goal, since: timeline.now)
      continueSeek(hasTime)
    case .quiet(let span):
      seek = nil
      let isWell =
        timeline.world.convergence().missing.isEmpty
        && timeline.world.usersReach?.percent ?? 100 == 100
      let advice = isWell ? "make a change, such as f on a node" : "press C to see what is wrong"
      say("nothing happens in the next \(span.humanDuration): \(advice)")
    case .sceneEnds: seek = nil
    case .upTo(let program):
      seek = nil
      say("\(program.name) acts in real time: press space to let it work")
    case .looking, .unknown: break
    }
  }

  mutating func goOn(to goal: Story.Entry, since start: Tick, _ hasTime: () -> Bool) {
    while !hasReached(goal) {
      guard timeline.now < goal.step.at + Self.mostDelay else { return seek = nil }
      deliverEvent(through: goal.step.at + Self.mostDelay)
      guidedPace?.notice(timeline)
      let deliveriesAtOnce: UInt64 = 64
      if timeline.world.events % deliveriesAtOnce == 0, !hasTime() { return }
    }
    seek = nil
    guard var pace = guidedPace.take() else { return announce(goal.step, after: start) }
    pace.skip(to: goal)
    // An election's next message is less than a millisecond away, and has its own step.
    if pace.firstUnshown == nil, !goal.step.isElection {
      advance(&pace, to: timeline.now + Self.settleTime) { true }
    }
    pace.arrivedAt = pace.story.position
    guidedPace = pace
    emit(.arrived)
  }

  private func hasReached(_ goal: Story.Entry) -> Bool {
    guard let pace = guidedPace else { return timeline.world.trace.total >= goal.step.id.rawValue }
    return pace.queue.contains { !$0.isRepeat || $0.step.id >= goal.step.id }
  }

  /// Without the guided pace there is no caption, so a notice tells the step.
  private mutating func announce(_ step: Step, after start: Tick) {
    let waited = timeline.now - start
    let lead = waited >= .seconds(1) ? "\(waited.humanDuration) later: " : ""
    say(lead + step.caption.text.escapingControls, .changed)
    emit(.worldChanged)
  }

  /// Returns false if there was none before `end`.
  @discardableResult
  mutating func deliverEvent(through end: Tick) -> Bool {
    let isDelivery = timeline.step(through: end)
    if !isDelivery { timeline.advance(to: end) }
    pump()
    return isDelivery
  }

  /// Rewinds to the step before the one that is shown. Returns false if there is none.
  mutating func stepBack() -> Bool {
    guard var pace = guidedPace else { return false }
    pace.follow(timeline)
    var story = Story(before: timeline)
    let reread = story.catchUp(with: timeline).filter { !$0.isRepeat }.map(\.step)
    // Some steps cannot be read afterwards, such as the eviction of a pod that is gone.
    let missed = pace.told.filter { told in
      timeline.world.trace[told.id]?.at == told.at && !reread.contains { $0.id == told.id }
    }
    let steps = (reread + missed).sorted { $0.id < $1.id }
    // Long after a step, going back means going to that step.
    let shown = pace.step.flatMap { timeline.now - $0.at > .seconds(1) ? nil : $0.id }
    let limit = shown ?? pace.firstUnshown ?? TraceID(.max)
    guard let index = steps.lastIndex(where: { $0.id < limit }),
      steps[index].at >= max(appliedAt ?? openedAt ?? .zero, timeline.start)
    else { return false }
    let step = steps[index]
    let next = steps.dropFirst(index + 1).first?.at ?? timeline.now
    prepareForJump()
    timeline.rewind(to: max(step.at, min(step.at + Self.settleTime, next - .microseconds(1))))
    pace.show(step, in: timeline)
    guidedPace = pace
    emit(.worldChanged)
    return true
  }
}
