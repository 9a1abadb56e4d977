import Session

/// The command lines that have been entered, and have not started yet.
///
/// They start in order. The lines of one paste are a script: each waits for the end of the one
/// before it, while lines that are entered later go on beside them.
struct LineQueue: Sendable {
  private struct Script: Sendable {
    var lines: [String]
    /// The number of the command that its last line started, if that started one.
    var command: Int?
  }

  private var scripts: [Script] = []

  var isEmpty: Bool { scripts.isEmpty }
  var lines: [String] { scripts.flatMap(\.lines) }

  mutating func add(_ lines: [String]) {
    if !lines.isEmpty { scripts.append(Script(lines: lines)) }
  }

  func hasLineReady(in session: ClusterSession) -> Bool { firstReady(in: session) != nil }

  /// Whether a line that is entered now has nothing to wait for.
  func admits(_ line: String, in session: ClusterSession) -> Bool {
    var longer = self
    longer.add([line])
    return longer.firstReady(in: session) == scripts.count
  }

  mutating func takeLine(in session: ClusterSession) -> String? {
    guard let index = firstReady(in: session) else { return nil }
    let line = scripts[index].lines.removeFirst()
    scripts[index].command = session.commandCount + 1
    if scripts[index].lines.isEmpty { scripts.remove(at: index) }
    return line
  }

  /// Removes the rest of each script whose command was interrupted, and returns those lines.
  mutating func takeInterrupted(in session: ClusterSession) -> [String] {
    func isInterrupted(_ script: Script) -> Bool {
      script.command.flatMap(session.command(numbered:))?.isInterrupted == true
    }
    defer { scripts.removeAll(where: isInterrupted) }
    return scripts.filter(isInterrupted).flatMap(\.lines)
  }

  private func firstReady(in session: ClusterSession) -> Int? {
    guard !scripts.isEmpty, !session.hasImmediateCommand else { return nil }
    return scripts.firstIndex { script in
      let earlier = script.command.flatMap(session.command(numbered:))
      let hasItsTurn = earlier.map { $0.isFinished || $0.isEndless } ?? true
      return hasItsTurn && (!session.holdsNextLine || Self.isForSimulator(script.lines[0]))
    }
  }

  /// Such a line need not wait for a server that does not answer, and may be what repairs it.
  static func isForSimulator(_ line: String) -> Bool {
    let word = String(line.split(whereSeparator: \.isWhitespace).first ?? "")
    return word != "ssh" && (CommandWord.names + ["drill", "hint", "q!"]).contains(word)
  }
}
