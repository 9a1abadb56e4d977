import TerminalCore

@testable import Application
@testable import Dashboard
@testable import Lessons
@testable import Session

// Works through a scene with steps, at its terminal.
extension Desk {
  var currentStep: TaskStep? { session.lesson?.progress?.current }
  var stepsDone: Int { session.lesson?.progress?.marks.count ?? 0 }

  /// Types a line, and waits until it has ended.
  mutating func submit(_ line: String) {
    frame(keys: line.unicodeScalars.map(Key.char) + [.enter])
    for _ in 0..<4 { frame() }
    for _ in 0..<300 where session.isOnSteps && !session.onlyAwaitsLearner && session.isRunning {
      frame()
    }
  }

  mutating func typeCommands(of step: TaskStep) {
    let done = stepsDone
    for command in step.commands { submit(session.lesson?.figures.fill(command) ?? "") }
    skipWait(afterSteps: done)
  }

  mutating func pasteCommands(of step: TaskStep) {
    let lines = step.commands.map { (session.lesson?.figures.fill($0) ?? "") + "\n" }
    frame(keys: [.paste(lines.joined())])
    var frames = 0
    repeat {
      for _ in 0..<4 { frame() }
      frames += 4
    } while frames < 2_000
      && (!terminal.held.isEmpty || terminal.standing(in: state.status) != .atPrompt)
  }

  /// Presses PgDn if the step still waits for the cluster.
  mutating func skipWait(afterSteps done: Int) {
    guard stepsDone == done, session.lesson?.progress?.shortfall(in: state.timeline.world) != nil
    else { return }
    press("page-down")
  }

  func finding(of step: TaskStep) -> String {
    guard let state = session.lesson?.progress?.state else { return "" }
    return step.measuring(self.state.timeline.world, state).figures.fill(
      step.finding?.accepted[0] ?? "")
  }
}
