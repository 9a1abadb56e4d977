import Lessons
import Screens
import Session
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
      && (words.count == 1 ? session.drill == nil : !DrillMode.words.contains(words[1]))
    guard words[0] == "class" || choosesDrill else { return false }
    classCommands?.append(String(line.drop { $0 == "$" || $0.isWhitespace }))
    return true
  }

  /// Call this once the session is the one that the class has saved.
  package mutating func enterClass(inBrowser: Bool = false) {
    classCommands = []
    isInBrowser = inBrowser
    session.set(.sharesCore(inBrowser))
    updateSession { _ = $0.takeEvents() }
    guard session.isLessonCluster || session.setup == nil else { return }
    adoptTimeline()
    showBeat()
    if lesson?.phase == .result { withMode(\.lesson) { $0.showResult(in: $1) } }
  }

  package var hasClassCommands: Bool { classCommands?.isEmpty == false }

  package mutating func takeClassCommands() -> [String] {
    defer { classCommands = [] }
    return classCommands ?? []
  }

  /// Moves the session on to other work, and shows why if that fails.
  @discardableResult
  package mutating func change(
    _ work: inout Coursework, _ body: (inout Coursework, inout ClusterSession) throws -> Void
  ) -> Bool {
    var (problem, loss): (String?, String?)
    let risk = typingAtRisk
    defer { guardTyping(ifLost: risk) }
    updateSession { session in
      do { try body(&work, &session) } catch { problem = "\(error)" }
      loss = work.takeProblem(of: &session)
    }
    if let problem { announce(problem, isProblem: true) }
    if let loss { show(lostWork: loss) }
    return problem == nil
  }

  package mutating func save(_ work: inout Coursework) -> Coursework.Files {
    work.save(&session, history: history)
  }

  /// The text that a command wants edited. A node's file has a name.
  package var draft: (name: String?, text: String)? {
    command?.draft.map { (nil, $0) } ?? session.nodeDraft.map { ($0.name, $0.text) }
  }

  /// Whether taking the learner to another scene would interrupt their work.
  package var isAtWork: Bool {
    let isSolving = lesson.map {
      $0.scene.task != nil && !$0.solved.contains($0.index) && !$0.showsSolution
        && $0.hasActed(on: timeline)
    }
    return isSolving == true || isOnCall || session.isInExam || draft != nil
      || isInShell && session.shellLine?.isEmpty == false
  }

  /// What the learner is to do, for the side of the editor.
  package var task: [String] {
    if let drill = session.drill, isOnCall { return [drill.incident.complaint] + drill.hints }
    guard let lesson, lesson.isSolving else { return paragraphs }
    return paragraphs + lesson.scene.hints.prefix(lesson.hintsShown).map(lesson.figures.fill)
  }

  /// The lines of output that the screen may have wrapped.
  package var printedLines: [String] {
    ((overlays.lastSheet?.sheet.lines ?? []) + commandLog.entries.suffix(6).flatMap(\.lines)).map {
      $0.runs.map(\.text).joined()
    } + (podShell?.scrollback.lines(after: 0) ?? [])
  }

  /// Every word that `:` takes as a command of the dashboard's own.
  package static var commandNames: [String] { CommandWord.names }

  package mutating func openWorkstation() { handle(Intent.workstation) }

  /// The page's Next and Back buttons. Unlike a key, they act whatever has the keyboard.
  package mutating func turnPage(isForward: Bool) {
    let risk = typingAtRisk
    overlays = []
    notice = nil
    if session.lesson != nil {
      withMode(\.lesson) { $0.handle(isForward ? .pageDown : .pageUp, in: $1) ?? [] }
    } else if let drill = session.drill, isForward {
      let goesOn = isOnCall || drill.hasNext
      send(.drill(goesOn ? .next : .replay))
    } else if let drill = session.drill {
      send(.drill(.question(drill.index - 1)))
    } else {
      say("No lesson is open; :lesson lists them", .warn)
    }
    run(takeCommands())
    guardTyping(ifLost: risk)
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
    guard lesson.phase != .intro else {
      return [lesson.scene.narration, lesson.scene.task.map { "Task: " + $0 } ?? ""]
        .filter { !$0.isEmpty }.map(lesson.start.state.figures.fill)
    }
    return Narration(
      lesson, choice: nil, on: timeline, columns: 10_000, rows: 8, beat: session.beat?.panel
    ).blocks.joined()
      .flatMap { $0.map(\.text) }.filter { !$0.allSatisfy(\.isWhitespace) }
  }
}

extension DashboardLoop {
  package var currentTheme: Theme { theme }

  /// The screen as it would look on another terminal.
  package mutating func picture(
    width: Int, height: Int, theme name: String, depth: ColorDepth, isAscii: Bool, isBig: Bool
  ) -> CellBuffer {
    var shown = state
    (shown.isBig, shown.screenSize) = (isBig, (width, height))
    let isKnown =
      viewerTheme.map { $0.name == name && $0.theme.depth == depth && $0.isAscii == isAscii }
      ?? false
    if !isKnown { viewerTheme = (name, isAscii, Self.theme(name, [], depth, isAscii)) }
    return MainScreen.render(
      shown, width: width, height: height, theme: viewerTheme?.theme ?? currentTheme
    ).buffer
  }
}
