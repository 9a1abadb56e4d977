import Screens
import SessionInterface
import TerminalCore

/// What has been typed and printed in the terminal, on whichever machine.
struct Transcript: Sendable {
  struct Line: Sendable, Equatable {
    /// Empty for output.
    var prompt: String = ""
    let text: String
    var role: Role = .text

    var isTyped: Bool { !prompt.isEmpty }
  }

  private(set) var lines: [Line] = []
  /// How many of the last lines belong to the latest command, or to the latest pasted block.
  private(set) var latestCount: Int = 0
  /// How far the open shell has been read.
  private var shell: (lineCount: Int, clearings: Int) = (0, 0)
  /// The prompt on the shell's unfinished line.
  private var openPrompt: String?

  private static let mostLines: Int = 5_000
  private static let promptEnds: [String] = ["# ", "$ "]

  /// That of the last command that has printed anything.
  var lastOutput: [String] {
    lines.reversed().drop(while: \.isTyped).prefix { !$0.isTyped }.reversed().map(\.text)
  }

  mutating func beginEntry() { latestCount = 0 }

  mutating func append(_ new: [Line]) {
    guard !new.isEmpty else { return }
    lines += new
    lines.removeFirst(max(lines.count - Self.mostLines, 0))
    latestCount = min(latestCount + new.count, lines.count)
  }

  mutating func print(_ text: String, _ role: Role = .text) {
    append(text.split(separator: "\n").map { Line(text: String($0), role: role) })
  }

  mutating func clear() {
    lines = []
    latestCount = 0
  }

  /// Removes what has been printed since the last typed line, and returns it.
  mutating func takeOutput() -> [Line] {
    let output = lines.suffix(lines.reversed().prefix { !$0.isTyped }.count)
    lines.removeLast(output.count)
    latestCount = max(latestCount - output.count, 0)
    return Array(output)
  }

  // MARK: A shell's output

  mutating func beginShell() {
    shell = (0, 0)
    openPrompt = nil
  }

  /// Takes the lines that have ended since the last call.
  mutating func follow(_ scrollback: Scrollback) {
    let ended = scrollback.lines(after: shell.lineCount)
    let missed = scrollback.lineCount - shell.lineCount - ended.count
    if scrollback.clearings != shell.clearings {
      clear()
    } else if missed > 0 {
      print("(\(missed) earlier lines omitted)", .dim)
    }
    shell = (scrollback.lineCount, scrollback.clearings)
    append(ended.flatMap { lines(of: $0) })
    let current = scrollback.currentLine
    if openPrompt == nil, Self.promptEnds.contains(where: current.hasSuffix) {
      openPrompt = current
    }
  }

  /// Takes the last line too, which may lack its line break.
  mutating func endShell(with scrollback: Scrollback) {
    follow(scrollback)
    let rest = scrollback.currentLine
    if !rest.isEmpty { append(lines(of: rest)) }
  }

  /// Output that lacks its line break stands before the next prompt.
  private mutating func lines(of text: String) -> [Line] {
    guard let head = openPrompt.take(), text.hasPrefix(head) else { return [Line(text: text)] }
    let start = head.ranges(of: "root@").last?.lowerBound ?? head.startIndex
    let output = start == head.startIndex ? [] : [Line(text: String(head[..<start]))]
    return output + [Line(prompt: String(head[start...]), text: String(text.dropFirst(head.count)))]
  }
}
