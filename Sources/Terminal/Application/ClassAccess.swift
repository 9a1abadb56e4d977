import Dashboard
import Screens
import Session
import SessionInterface
import TerminalCore

/// What the teacher's desk and a learner's seat need of a session and its dashboard together.
extension App {
  /// Call this once the session is the one that the class has saved.
  package mutating func enterClass(inBrowser: Bool = false) {
    updateSession {
      $0.set(.sharesCore(inBrowser))
      _ = $0.takeEvents()
    }
    updateState { $0.enterClass(inBrowser: inBrowser) }
  }

  /// Moves the session on to other work, and shows why if that fails.
  @discardableResult
  package mutating func change(
    _ work: inout Coursework, _ body: (inout Coursework, inout ClusterSession) throws -> Void
  ) -> Bool {
    var (problem, loss): (String?, String?)
    let risk = state.typingAtRisk
    defer { state.guardTyping(ifLost: risk) }
    updateSession { session in
      do { try body(&work, &session) } catch { problem = "\(error)" }
      loss = work.takeProblem(of: &session)
    }
    if let problem { state.announce(problem, isProblem: true) }
    if let loss { state.show(lostWork: loss) }
    return problem == nil
  }

  package mutating func save(_ work: inout Coursework) -> Coursework.Files {
    work.save(&session, history: state.history)
  }

  /// The text that a command wants edited. A node's file has a name.
  package var draft: (name: String?, text: String)? {
    session.command?.draft.map { (nil, $0) } ?? session.nodeDraft.map { ($0.name, $0.text) }
  }

  /// Whether taking the learner to another scene would interrupt their work.
  package var isAtWork: Bool { state.hasBegunWork || session.isInExam || draft != nil }

  /// The page's Next and Back buttons. Unlike a key, they act whatever has the keyboard.
  package mutating func turnPage(isForward: Bool) {
    let risk = state.typingAtRisk
    updateState { $0.turnPage(isForward: isForward) }
    state.guardTyping(ifLost: risk)
  }

  /// Whether a command can start without cutting one of the learner's short.
  package var isFreeForCommand: Bool {
    !session.isBooting && session.seek == nil && draft == nil && !session.jobs.holdsNextLine
  }

  /// Starts a line that the teacher runs in every cluster. Returns why it was refused, if it was.
  package mutating func start(teachersLine line: String) -> String? {
    let risk = state.typingAtRisk
    defer { state.guardTyping(ifLost: risk) }
    if session.setup != nil { run([.finishSetup]) }
    if session.command?.isEndless == false { run([.closeCommand]) }
    let ownOverlays = state.submit(teachersLine: line)
    run(state.takeCommands())
    // The learner's next letter must not answer a question about the teacher's command.
    if state.hasQuestion(above: ownOverlays) { handle(Intent.confirm) }
    return state.notice.flatMap { $0.role == .error || $0.role == .warn ? $0.text : nil }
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
