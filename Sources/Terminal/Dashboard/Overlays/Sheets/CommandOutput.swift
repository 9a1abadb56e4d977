import Basics
import Session
import TerminalCore

/// Displays command output.
extension AppState {
  mutating func openCommandOutput() {
    guard let run: CommandRun = command else { return }
    if topSheet?.content == .command { overlays.removeLast() }
    // An answer about the past must not cover what a change does.
    if !run.isReading {
      overlays.removeAll {
        if case .sheet(let sheet) = $0, case .why = sheet.content { true } else { false }
      }
    }
    let isInLog: Bool = topSheet?.content == .log
    let isDocked: Bool =
      OnCall(state: self).showsLog || run.isRedirected || !(run.isReading || run.isEtcdStream)
    commandLog.begin(run.title, running: run.number, isDocked: isDocked && !isInLog)
    if !isDocked, !isInLog { openSheet(.command, run.title, lines(of: run)) }
    updateSheets(isForced: true)
    expandLongOutput()
  }

  /// Moves a command that has begun to wait out of its sheet, which would cover what it waits for.
  mutating func dockWaitingCommand() {
    guard let run = command, run.waitsForCluster, run.isAwaited, topSheet?.content == .command
    else { return }
    overlays.removeLast()
    commandLog.dock(run.number)
  }

  /// Keeps a watch's sheet open behind the next command.
  mutating func moveOutputToBackground() {
    overlays.removeAll {
      if case .sheet(let sheet) = $0 { sheet.content == .stream } else { false }
    }
    for index in overlays.indices {
      guard case .sheet(var sheet) = overlays[index], sheet.content == .command else { continue }
      sheet.content = .stream
      overlays[index] = .sheet(sheet)
    }
  }

  /// Whether the sheet shows streaming output, such as a watch.
  func isStreaming(_ sheet: Sheet) -> Bool {
    switch sheet.content {
    case .stream, .log: true
    case .command: command.map { $0.isEndless || $0.ending != nil } ?? false
    default: false
    }
  }

  /// Expands tabs to spaces, with a tab stop every eight columns.
  private static func untabbed(_ line: Substring) -> String {
    guard line.contains("\t") else { return String(line) }
    var text = ""
    for (place, part) in line.split(separator: "\t", omittingEmptySubsequences: false).enumerated()
    {
      if place > 0 { text += String(repeating: " ", count: 8 - text.count % 8) }
      text += part
    }
    return text
  }

  /// The command's output so far, with a status line if it is still running.
  func lines(of command: CommandRun) -> [SheetLine] {
    var lines: [SheetLine] = []
    for piece in command.pieces where !piece.text.isEmpty {
      var parts = piece.text.split(separator: "\n", omittingEmptySubsequences: piece.isError)
      if parts.last?.isEmpty ?? false { parts.removeLast() }
      for line in parts {
        let role: Role =
          !piece.isError ? .text : line.contains(" round_trippers.go] ") ? .info : .error
        lines.append(SheetLine(Self.untabbed(line), role))
      }
    }
    if let ending = command.ending {
      // kubectl prints nothing when a stream ends, so add a line about it.
      lines.append(SheetLine(ending, .dim))
    } else if !command.isFinished {
      lines.append(SheetLine(CommandStatus(state: self).text(of: command), .dim))
    } else if lines.isEmpty {
      lines.append(SheetLine("(no output)", .dim))
    }
    return lines
  }
}
