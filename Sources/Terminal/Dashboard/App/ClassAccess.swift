import Lessons
import Screens
import SessionInterface
import TerminalCore

/// What the teacher's desk and a learner's seat need of a dashboard.
extension AppState {
  /// Returns false for a line that the class leaves to the dashboard.
  mutating func submitInClass(_ line: String, _ words: [String]) -> Bool {
    guard classCommands != nil else { return false }
    guard words[0] != "save" else {
      say("In a class, your work is saved as you go")
      return true
    }
    let choosesDrill =
      words[0] == "drill"
      && (words.count == 1 ? !status.activity.isDrill : !DrillMode.words.contains(words[1]))
    guard words[0] == "class" || choosesDrill else { return false }
    classCommands?.append(String(line.drop { $0 == "$" || $0.isWhitespace }))
    return true
  }

  /// Call this once the session is the one that the class has saved.
  package mutating func enterClass(inBrowser: Bool) {
    classCommands = []
    isInBrowser = inBrowser
    guard !status.history.startsAtPowerOn || status.opening.stage == .done else { return }
    adoptTimeline()
    showBeat()
    if lesson?.phase == .result { withMode(\.lesson) { $0.showResult(in: $1) } }
  }

  package var hasClassCommands: Bool { classCommands?.isEmpty == false }

  package mutating func takeClassCommands() -> [String] {
    defer { classCommands = [] }
    return classCommands ?? []
  }

  /// Whether the learner has begun a task, or a line in a shell, that another scene would interrupt.
  package var hasBegunWork: Bool {
    let isSolving = lesson.map {
      $0.scene.task != nil && !$0.solved.contains($0.index) && !$0.showsSolution
        && $0.hasActed(on: timeline)
    }
    return isSolving == true || isOnCall || isInTerminal && typedText != nil
  }

  /// What the learner is to do, for the side of the editor.
  package var task: [String] {
    if let drill = sessionView.drill, isOnCall { return [drill.incident.complaint] + drill.hints }
    guard let lesson, lesson.isSolving else { return paragraphs }
    return paragraphs + lesson.scene.hints.prefix(lesson.hintsShown).map(lesson.figures.fill)
  }

  /// The lines of output that the screen may have wrapped.
  package var printedLines: [String] {
    ((overlays.lastSheet?.sheet.lines ?? []) + commandLog.entries.suffix(6).flatMap(\.lines)).map {
      $0.runs.map(\.text).joined()
    } + modes.terminal.session.transcript.lines.map { $0.prompt + $0.text }
  }

  /// Every word that `:` takes as a command of the dashboard's own.
  package static var commandNames: [String] { CommandWord.names }

  /// The page's Next and Back buttons. Unlike a key, they act whatever has the keyboard.
  package mutating func turnPage(isForward: Bool) {
    overlays = []
    notice = nil
    if status.activity.lesson != nil {
      withMode(\.lesson) { $0.handle(isForward ? .pageDown : .pageUp, in: $1) ?? [] }
    } else if let drill = sessionView.drill, isForward {
      let goesOn = isOnCall || drill.hasNext
      send(.drill(goesOn ? .next : .replay))
    } else if let drill = sessionView.drill {
      send(.drill(.question(drill.index - 1)))
    } else {
      say("No lesson is open; :lesson lists them", .warn)
    }
  }

  /// Shows a notice, in a popup if it is too long for its line.
  package mutating func announce(_ text: String, isProblem: Bool = false) {
    say(text, isProblem ? .warn : .changed)
    // A popup would take the keys that are meant for a menu's search.
    if context != .menu { openLongNotice() }
  }

  /// Says what could not be opened, in a popup that stays until it is read.
  package mutating func show(lostWork text: String) {
    let lines = text.split(separator: "\n").map { SheetLine(String($0), .warn) }
    overlays.append(TextSheet("Your saved work", lines))
  }

  /// The lesson's text as paragraphs, without the question that is open.
  package var paragraphs: [String] {
    guard let lesson else { return [] }
    guard lesson.phase != .intro || lesson.scene.hasSteps else {
      return [lesson.scene.narration, lesson.scene.task.map { "Task: " + $0 } ?? ""]
        .filter { !$0.isEmpty }.map(lesson.start.state.figures.fill)
    }
    return Narration(
      lesson, choice: nil, on: timeline, columns: 10_000, rows: lesson.scene.hasSteps ? 100 : 8,
      beat: sessionView.scene?.beat
    ).blocks.joined()
      .flatMap { $0.map(\.text) }.filter { !$0.allSatisfy(\.isWhitespace) }
  }
}
