import Basics
import Lessons
import Screens
import SessionInterface
import TerminalCore
import Widgets

/// What goes on in the terminal: the line that is being typed, what waits for the prompt, and the
/// transcript.
struct TerminalSession: Sendable {
  enum Standing {
    case atPrompt
    /// A program waits for input.
    case reading
    case busy
  }

  /// What has been typed or pasted while a command ran.
  enum Held: Sendable {
    case key(Key)
    case line(String)
  }

  var input: TextInput = TextInput()
  var search: HistorySearch?
  var pager: Pager?
  /// What the last Tab could not choose between.
  var choices: [String] = []
  var held: ArraySlice<Held> = []
  /// The lines so far of a command that has not ended, such as a here-document.
  var unfinished: [String] = []
  var hasOpenDocument: Bool = false
  /// The workstation's history is the dashboard's.
  var historiesOfNodes: [String: [String]] = [:]
  var transcript: Transcript = Transcript()
  var commands: RunningCommands = RunningCommands()
  /// Whether a line has gone out in this turn, so that what starts now has come of it.
  var hasJustSent: Bool = false
  /// Whether the running command ends in `less`.
  var awaitsPager: Bool = false
  /// The trace's last record before the latest command, or the latest pasted block.
  var recordBeforeEntry: TraceID?
  var lastExitCode: Int32 = 0

  static let continuationPrompt: String = "> "

  func standing(in status: SessionStatus) -> Standing {
    guard commands.isEmpty, !status.opening.isBooting, !status.clock.isSeeking else { return .busy }
    return switch status.shell?.phase {
    case nil, .atPrompt?: .atPrompt
    case .reading?: .reading
    case .connecting?, .busy?, .ended?: .busy
    }
  }

  /// Whether keys go to a pod's shell one by one.
  func passesKeys(in status: SessionStatus) -> Bool {
    status.shell?.isOnMachine == false && input.isEmpty && held.isEmpty
  }

  /// Whether a task's check has to wait its turn behind lines that have yet to start.
  func holdsHandIn(in context: LayerContext) -> Bool {
    !held.isEmpty && context.lesson?.scene.hasSteps == false
  }

  /// All that has been typed, and that no shell has got yet.
  var typedText: String { (unfinished + [input.text]).joined(separator: "\n") }

  /// The lines that wait for the prompt.
  var heldLines: [String] {
    var typed = input
    typed.history = []
    return held.compactMap { entry in
      switch entry {
      case .line(let line):
        defer { typed.set("") }
        return typed.text + line
      case .key(let key):
        if case .submitted(let line) = typed.handle(key) { return line } else { return nil }
      }
    }.filter { !$0.isEmpty }
  }

  /// The end of the transcript, with the output of the commands that still run.
  func lines(last count: Int, in context: LayerContext) -> ArraySlice<Transcript.Line> {
    (transcript.lines.suffix(count) + commands.lines(in: context)).suffix(count)
  }

  // MARK: What comes back

  mutating func beginShell() { transcript.beginShell() }

  /// Takes a command that has started. One that was not typed here gets a line of its own.
  mutating func begin(_ command: CommandState, in status: SessionStatus) {
    if !hasJustSent {
      transcript.beginEntry()
      echo([command.title.escapingControls], after: Prompt(in: status))
    }
    commands.add(command)
  }

  mutating func noteRefusal(of line: String, because reason: String) {
    transcript.print(reason, .error)
    lastExitCode = 1
    // They were meant for another machine.
    if line.split(separator: " ").first == "ssh" { dropHeld() }
  }

  /// Reads what has been printed. A shell that has ended is closed, unless it is all that there is to read.
  mutating func follow(in context: LayerContext) -> [LayerAction] {
    for command in commands.takeEnded(in: context.status.commands) {
      transcript.append(command.transcriptLines)
      lastExitCode = command.exitCode
    }
    guard let shell = context.status.shell else {
      openPagerIfDue(in: context)
      return []
    }
    transcript.follow(shell.scrollback)
    guard let ending = shell.ending else {
      openPagerIfDue(in: context)
      return []
    }
    guard context.keepsTerminal else {
      if case .logout = ending { return [.send(.closeShell)] } else { return [] }
    }
    transcript.endShell(with: shell.scrollback)
    if let farewell = shell.farewell { transcript.append([farewell]) }
    lastExitCode = ending.exitCode
    if case .dropped = ending { dropHeld() }
    return [.send(.closeShell)]
  }

  private mutating func openPagerIfDue(in context: LayerContext) {
    guard awaitsPager, standing(in: context.status) == .atPrompt else { return }
    awaitsPager = false
    // A single line is mostly an error, which the real one does not page either.
    guard transcript.lastOutput.count > 1 else { return }
    pager = Pager(transcript.takeOutput(), columns: max(context.geometry.shell.width, 1))
  }

  /// Says which lines will not run.
  mutating func dropHeld() {
    let lines = heldLines
    if !held.isEmpty { input.set("") }
    held = []
    guard let first = lines.first else { return }
    let others = lines.count > 1 ? ", and \(counted(lines.count - 1, "more line"))" : ""
    transcript.print("not run: " + first.escapingControls + others, .warn)
  }

  mutating func echo(_ lines: [String], after prompt: Prompt) {
    transcript.append(Self.typedLines(lines, after: prompt.text))
  }

  static func typedLines(_ lines: [String], after prompt: String) -> [Transcript.Line] {
    lines.enumerated().map {
      Transcript.Line(prompt: $0 == 0 ? prompt : continuationPrompt, text: $1)
    }
  }
}

extension ShellStatus {
  /// What ssh or kubectl prints when it has ended.
  var farewell: Transcript.Line? {
    switch (place, ending) {
    case (_, .dropped(let reason)?): Transcript.Line(text: reason, role: .error)
    case (.node(let name), _?): Transcript.Line(text: "Connection to \(name) closed.")
    case (.pod, .exit(let code)?) where code != 0:
      Transcript.Line(text: "command terminated with exit code \(code)", role: .error)
    default: nil
    }
  }
}
