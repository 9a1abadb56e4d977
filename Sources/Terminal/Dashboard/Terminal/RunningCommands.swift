import Screens
import SessionInterface
import TerminalCore

/// The commands that print into the terminal without a shell, until they have ended.
struct RunningCommands: Sendable {
  private var states: [CommandState] = []

  var isEmpty: Bool { states.isEmpty }

  /// Whether all of them follow the clock, and so may go on for long.
  var areWaiting: Bool {
    !states.isEmpty && states.allSatisfy { $0.hasStatusRow || $0.progress == .watching }
  }

  mutating func add(_ command: CommandState) { states.append(command) }

  /// Removes those that have ended, and returns them.
  mutating func takeEnded(in status: CommandsStatus) -> [CommandState] {
    for (index, state) in states.enumerated() {
      var interrupted = state
      interrupted.progress = .interrupted
      states[index] = status[state.number] ?? (state.isFinished ? state : interrupted)
    }
    defer { states.removeAll(where: \.isFinished) }
    return states.filter(\.isFinished)
  }

  /// What they have printed so far, and what they wait for.
  func lines(in context: LayerContext) -> [Transcript.Line] {
    states.flatMap { command in
      let wait = Transcript.Line(
        text: CommandStatus(context: context).text(of: command), role: .dim)
      return command.transcriptLines + (command.hasStatusRow ? [wait] : [])
    }
  }
}

extension CommandState {
  var exitCode: Int32 { if case .exited(let code) = progress { code } else { 130 } }

  /// A terminal says nothing of an exit code.
  var transcriptLines: [Transcript.Line] {
    let printed = CommandOutput.printedLines(of: self).flatMap(\.runs)
    let hasShellExited = traits.contains(.onNode) && progress != .interrupted
    let remarks = hasShellExited ? [] : [ending == "interrupted" ? "^C" : ending].compactMap(\.self)
    return printed.map { Transcript.Line(text: $0.text, role: $0.role) }
      + remarks.map { Transcript.Line(text: $0, role: .dim) }
  }
}
