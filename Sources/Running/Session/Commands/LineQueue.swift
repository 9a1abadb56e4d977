import Basics
import ContainerModel
import SessionInterface

/// The lines that have been entered, and have not started yet.
///
/// They start in order. The lines of one paste are a script: each waits for the end of the one
/// before it, while lines that are entered later go on beside them.
struct LineQueue: Sendable {
  struct Script: Sendable {
    fileprivate let id: Int
    fileprivate var lines: ArraySlice<QueuedLine>
    /// The lines that have been read of a command that has not ended, such as a here-document.
    fileprivate var head: QueuedLine?
    /// It is standard input, and so outlasts an interrupted command and a change of cluster.
    fileprivate var isStandardInput: Bool = false
    /// Its last command has not ended, so the next lines that are entered continue it.
    fileprivate var isOpen: Bool = false
    /// The number of the command that its last line started, if that started one.
    fileprivate(set) var command: Int?
    fileprivate(set) var hasStarted: Bool = false

    var next: QueuedLine? { lines.first.map { head ?? $0 } }
    fileprivate var rest: [String] { ([head].compactMap(\.self) + lines).map(\.text) }

    /// Nil if the lines run out before the command ends.
    fileprivate mutating func takeCommand() -> String? {
      while var line = lines.popFirst() {
        if var begun = head.take() {
          begun.text += "\n" + line.text
          line = begun
        }
        guard isUnfinished(line) else { return line.text }
        head = line
      }
      return nil
    }

    private func isUnfinished(_ line: QueuedLine) -> Bool {
      guard !line.isForSimulator else { return false }
      // A script's quote may span lines. On the dashboard, an open one is more likely a mistake.
      let hasOpenQuote =
        isStandardInput && line.text.first != "#" && ShellLine.isIncomplete(line.text)
      return ShellLine.hasOpenDocument(line.text) || ShellLine.hasOpenBlock(line.text)
        || hasOpenQuote
    }

    fileprivate var endsUnfinished: Bool {
      var copy = self
      while copy.takeCommand() != nil {}
      return copy.head != nil
    }
  }

  private(set) var scripts: [Script] = []
  private var nextID: Int = 0
  /// The script whose line was taken last.
  private var latest: Int?
  /// Whether that line is being carried out, so that a command that starts now is its own.
  private var isStarting: Bool = false

  var lines: [String] { scripts.flatMap(\.rest) }
  var hasOpenDocument: Bool { scripts.contains(where: \.isOpen) }

  /// Returns the place of the script that has taken the lines.
  mutating func add(_ lines: [QueuedLine], fromStandardInput isStandardInput: Bool) -> Int {
    let continued = scripts.lastIndex { isStandardInput ? $0.isStandardInput : $0.isOpen }
    if continued == nil {
      scripts.append(Script(id: nextID, lines: [], isStandardInput: isStandardInput))
      nextID += 1
    }
    let index = continued ?? scripts.count - 1
    scripts[index].lines += lines
    scripts[index].isOpen = !isStandardInput && scripts[index].endsUnfinished
    return index
  }

  /// Nil if the script's next command has not ended yet.
  mutating func takeCommand(at index: Int) -> String? {
    guard let line = scripts[index].takeCommand() else { return nil }
    scripts[index].command = nil
    scripts[index].hasStarted = true
    latest = scripts[index].id
    isStarting = true
    if scripts[index].lines.isEmpty { scripts.remove(at: index) }
    return line
  }

  /// The next line as it is, for a program that reads standard input itself.
  mutating func takeInput() -> String? {
    guard let index = scripts.firstIndex(where: \.isStandardInput) else { return nil }
    defer { if scripts[index].rest.isEmpty { scripts.remove(at: index) } }
    return scripts[index].lines.popFirst()?.text
  }

  mutating func noteStart(ofCommand number: Int) {
    guard isStarting, let index = scripts.firstIndex(where: { $0.id == latest }) else { return }
    scripts[index].command = number
  }

  mutating func endStart() { isStarting = false }

  /// Removes scripts, apart from standard input, and returns their lines.
  mutating func drop(where isDropped: (Script) -> Bool) -> [String] {
    split(where: isDropped).lines
  }

  mutating func dropLatest() -> [String] { drop { [latest] in $0.id == latest } }
  mutating func dropOpen() -> [String] { drop(where: \.isOpen) }

  /// Moves scripts, apart from standard input, to a queue of their own.
  mutating func split(where isMoved: (Script) -> Bool) -> LineQueue {
    func moves(_ script: Script) -> Bool { !script.isStandardInput && isMoved(script) }
    var other = LineQueue()
    other.nextID = nextID
    other.scripts = scripts.filter(moves)
    scripts.removeAll(where: moves)
    return other
  }

  /// Goes on reading the standard input that another queue has had.
  mutating func takeStandardInput(of other: LineQueue) {
    for script in other.scripts where script.isStandardInput {
      let lines = [script.head].compactMap(\.self) + script.lines
      _ = add(lines, fromStandardInput: true)
    }
  }
}
