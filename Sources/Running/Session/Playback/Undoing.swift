import Basics
import Branching
import Engine
import Inspection
import SessionInterface

/// The moment to which undo or starting over goes back.
struct UndoTarget {
  /// The first input that does not happen again.
  let firstDropped: Int
  let time: Tick
  /// The name under which what is dropped stays as a branch.
  let name: String
  let notice: String

  init(before action: UserAction) {
    firstDropped = action.start
    time = action.at
    name = action.name
    notice = "Undone: \(action.name). The clock is back at \(clockText(action.at))"
  }

  /// Nil if the timeline has neither an opening that has ended, nor an action.
  init?(toOpeningOf timeline: Timeline, endedAt opened: Tick?) {
    let inputs = timeline.inputs
    let firstAction = inputs.firstIndex { $0.action != nil }
    guard let opened = opened ?? firstAction.map({ inputs[$0].at }) else { return nil }
    // On a branch with another topology, the opening's command may come later than it did.
    let firstOfClient = inputs.firstIndex { $0.at > opened && $0.command == nil }
    firstDropped = min(firstAction ?? inputs.count, firstOfClient ?? inputs.count)
    let earliest = inputs[..<firstDropped].last?.at ?? timeline.start
    let latest = inputs[firstDropped...].first?.at ?? timeline.end
    time = min(max(opened, earliest), latest)
    name = "all up to \(clockText(timeline.end))"
    notice = "Started over from \(clockText(time))"
  }

  func dropsNothing(of timeline: Timeline) -> Bool {
    firstDropped == timeline.inputs.count && time == timeline.end && !timeline.isInPast
  }

  func carryOut(on timeline: inout Timeline) {
    if timeline.inputs[firstDropped...].first?.at == time {
      timeline.rewind(toBeforeInput: firstDropped)
    } else {
      timeline.rewind(to: time)
    }
    assert(timeline.seen == firstDropped, "an undone input is still in the past")
    if timeline.world.isPlanted(.undoOnlyRewinds) { return }
    timeline.undoFuture(named: name)
  }
}

/// Takes the user's actions back. Unlike a rewind, this keeps them from happening again.
extension ClusterSession {
  mutating func undo() {
    guard mayUndo(), !undoRestart() else { return }
    guard let action = timeline.ownActions.last else { return sayNothingToUndo() }
    if case .detour(_, let input)? = activity.lesson?.course, action.start <= input {
      returnToScene()
      return say("Undone: \(action.name)")
    }
    guard canUndo else {
      return say("This scene has been played. :reset starts it again", .warn)
    }
    goBack(to: UndoTarget(before: action))
    opening.offerUndoneSteps(of: timeline)
  }

  mutating func redo() {
    guard mayUndo() else { return }
    if let undone = timeline.lastUndone { return switchBranch(undone.id) }
    if !redoVisit() { say("nothing to redo") }
  }

  package var canUndo: Bool { activity.rules.undo == .actions }

  mutating func startOver() {
    guard lesson == nil else { return perform(lesson: .reset) }
    guard mayUndo() else { return }
    guard let start = UndoTarget(toOpeningOf: timeline, endedAt: openedAt),
      !start.dropsNothing(of: timeline)
    else { return say("nothing has happened since the opening") }
    goBack(to: start)
    opening.offer(guide.map { Guide(steps: $0.steps) })
  }

  private mutating func mayUndo() -> Bool {
    if isBooting { sayBooting() }
    let isRefused = activity.rules.undo == .nothing
    if isRefused { say("Nothing can be undone in a drill", .warn) }
    return !isBooting && !isRefused
  }

  private mutating func sayNothingToUndo() {
    say(
      "nothing to undo" + (timeline.lastUndone == nil ? "" : "; :redo brings back what was undone"))
  }

  private mutating func goBack(to target: UndoTarget) {
    let goesOn = isRunning && seek == nil
    let reading = jobs.all.filter { $0.isAwaited && $0.isReading }.map(\.title)
    opening.keepGuide(of: playhead.timeline.branchID)
    commands.abandon()
    Playhead.jump(to: .undo(target), in: &self)
    clock.setRunning(goesOn)
    let losses = commands.takeLosses()
    if !losses.isEmpty { emit(.lost(losses)) }
    say(target.notice + Self.words(forEnded: reading + losses.map(\.text)))
    emit(.undid(target.notice))
  }

  private static func words(forEnded lines: [String]) -> String {
    guard let first = lines.first.map(UserAction.name) else { return "" }
    let others = lines.count > 1 ? ", and \(counted(lines.count - 1, "more line"))" : ""
    return ". That ends \(first)\(others)"
  }
}

extension LostWork {
  fileprivate var text: String {
    switch self {
    case .notRun(let line), .unfinished(let line): line
    }
  }
}
