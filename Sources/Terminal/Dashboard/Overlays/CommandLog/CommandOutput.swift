import Basics
import Screens
import SessionInterface
import TerminalCore

/// What commands have printed, as lines.
struct CommandOutput: ContextReader {
  let context: LayerContext

  /// The whole log, and the lines that are still to come.
  var logLines: [SheetLine] {
    let queued = context.status.commands.queue.lines.map {
      SheetLine("queued: " + $0.headline, .dim)
    }
    let log = context.commandLog
    return log.entries.isEmpty && !queued.isEmpty ? queued : log.lines + queued
  }

  /// What Ctrl-C does; nil if there is no command to stop, and no output to close.
  var interruption: [LayerAction]? {
    let commands = status.commands
    let isAnyRunning = commands.all.contains { !$0.isFinished } || commands.download != nil
    if isAnyRunning || !commands.queue.lines.isEmpty {
      return [.send(.interrupt)]
    }
    let overlays = context.overlays
    let isShown = overlays.isEmpty ? context.commandLog.isVisible : overlays.showsOutput
    // An extra Ctrl-C closes the output instead of quitting the session.
    return isShown && commands.all.contains { $0.progress == .interrupted } ? [.apply(.back)] : nil
  }

  /// Expands tabs to spaces, with a tab stop every eight columns.
  static func untabbed(_ line: Substring) -> String {
    guard line.contains("\t") else { return String(line) }
    var text = ""
    for (place, part) in line.split(separator: "\t", omittingEmptySubsequences: false).enumerated()
    {
      if place > 0 { text += String(repeating: " ", count: 8 - text.count % 8) }
      text += part
    }
    return text
  }

  static func printedLines(of command: CommandState) -> [SheetLine] {
    var lines: [SheetLine] = []
    for piece in command.output where !piece.text.isEmpty {
      var parts = piece.text.split(separator: "\n", omittingEmptySubsequences: piece.isError)
      if parts.last?.isEmpty ?? false { parts.removeLast() }
      for line in parts {
        var role = Role.text
        if piece.isError { role = line.prefix(1) == "I" && line.contains(".go] ") ? .info : .error }
        lines.append(SheetLine(Self.untabbed(line), role))
      }
    }
    return lines
  }

  /// The command's output so far, with a status line if it is still running.
  func lines(of command: CommandState) -> [SheetLine] {
    var lines = Self.printedLines(of: command)
    if let ending = command.ending {
      // kubectl prints nothing when a stream ends, so add a line about it.
      lines.append(SheetLine(ending, .dim))
    } else if !command.isFinished {
      lines.append(SheetLine(CommandStatus(context: context).text(of: command), .dim))
    } else if lines.isEmpty {
      lines.append(SheetLine("(no output)", .dim))
    }
    return lines
  }
}
