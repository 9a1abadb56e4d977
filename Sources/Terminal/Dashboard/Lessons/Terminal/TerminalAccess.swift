import Lessons
import Screens
import SessionInterface
import TerminalCore

/// What the rest of the dashboard does for a task's terminal.
extension AppState {
  /// Whether a task's terminal is on the screen.
  var hasTerminal: Bool {
    guard status.activity.lesson?.hasTerminal == true, hasScreen else { return false }
    // Without room for both, the lesson's text fills the screen.
    let isTooShort = (1..<ScreenLayout.minimum.height + 3).contains(screenSize.height)
    return !isTooShort && (!modes.lesson.isHidden || framing.isAbove)
  }

  /// Whether keys are its text.
  var isInTerminal: Bool {
    modes.terminal.isFocused && overlays.isEmpty && prompt == nil && hasTerminal
  }

  /// Shows a line in the terminal, and runs it if it is one of the terminal's own words.
  mutating func submitInTerminal(_ line: String) -> Bool {
    if hasTerminal, line == "clear" {
      commandLog.clear()
      return true
    }
    if hasTerminal { commandLog.echo(line) }
    guard let answer = layerContext.actions(forFinding: line) else { return false }
    perform(answer)
    return true
  }

  mutating func show(_ reply: FindingReply) {
    let role: Role = reply == .right ? .ok : .warn
    guard hasTerminal else { return say(reply.text, role) }
    commandLog.print([SheetLine(reply.text, role)])
  }

  /// A shell that has ended stays in the terminal as output.
  ///
  /// - Parameter earlier: the shell of the last status.
  mutating func followShellInTerminal(after earlier: ShellStatus?) {
    guard hasTerminal else { return }
    if status.shell?.ending != nil { send(.closeShell) }
    guard let earlier, status.shell == nil else { return }
    let typed = earlier.scrollback.currentLine
    let lines = earlier.scrollback.lines(after: 0) + (typed.isEmpty ? [] : [typed])
    let failure = earlier.ending.flatMap { $0.isFailure ? SheetLine($0.text, .error) : nil }
    commandLog.print(
      lines.map { SheetLine(CommandOutput.untabbed($0[...])) } + [failure].compactMap(\.self))
  }
}

extension LayerContext {
  /// Nil unless the line is `answer …`, in a scene that has steps.
  func actions(forFinding line: String) -> [LayerAction]? {
    guard lesson?.scene.hasSteps == true, let finding = TaskTerminal.finding(in: line) else {
      return nil
    }
    guard !finding.isEmpty else {
      return [.say("Type answer, a space, and what you have found.", .warn)]
    }
    return [.send(.lesson(.answer(finding)))]
  }
}
