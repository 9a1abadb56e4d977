import Application
import Dashboard
import Session
import TerminalCore
import Widgets

/// The teacher's terminal. It shows the dashboard, or in its place one of the class's screens.
public final class Desk<Terminal: DashboardTerminal>: DashboardTerminal {
  private enum Mode: Equatable {
    case dashboard, board, join, help
    /// The votes alone, for the room.
    case votes
    case watching(seat: Int, isProjector: Bool)
  }

  private let teacher: Teacher
  private let terminal: Terminal
  private let join: JoinView
  private var mode: Mode = .join
  private var board: BoardView = BoardView()
  private var theme: Theme = .plain
  private var viewer: (seat: Int, Viewer)?
  private var commands: [TeacherCommand] = []
  /// What the dashboard gets before the terminal's next key.
  private var lastKeys: [Key] = []
  private var isEnding: Bool = false
  /// Whether the clicker's next press would play a scene whose question is on the screen.
  private var isAtQuestion: Bool = false

  public init(_ teacher: Teacher, on terminal: Terminal) {
    (self.teacher, self.terminal) = (teacher, terminal)
    join = JoinView(teacher.server.address, code: teacher.server.code, link: teacher.server.link)
  }

  /// Runs until the teacher quits.
  public func run(_ loop: inout DashboardLoop, clock: () -> UInt64) {
    repeat {
      loop.edit { app in
        for typed in app.state.takeClassCommands().map({ TeacherCommand($0) }) {
          guard typed.name == "drill" else {
            commands.append(TeacherCommand(typed.text))
            continue
          }
          teacher.drillAlone(typed.arguments, &app)
          lastKeys = [.focus(true)]
        }
        while !commands.isEmpty { perform(commands.removeFirst(), &app) }
        teacher.follow(&app)
        isAtQuestion = app.state.isAskingRoom
      }
      theme = loop.currentTheme
      updateViewer()
      board.roster = teacher.roster
    } while loop.turn(on: self, clock: clock) || askToQuit(&loop)
  }

  /// The dashboard's `q` would end the class for everyone, so it needs Enter too.
  private func askToQuit(_ loop: inout DashboardLoop) -> Bool {
    loop.edit { _ = $0.state.takeEffects() }
    (mode, board.prompt, lastKeys) = (.board, TextInput("quit"), [.focus(true)])
    return !isEnding
  }

  private func perform(_ command: TeacherCommand, _ app: inout App) {
    lastKeys = [.focus(true)]
    do {
      switch command.words {
      case ["board"]: mode = .board
      case ["join"]: mode = .join
      case ["help"]: mode = .help
      case ["quit"]: (lastKeys, isEnding) = ([.hangup], true)
      case _ where ["watch", "show"].contains(command.name):
        let row = try teacher.seat(in: command)
        guard row.status != nil else { throw ClassProblem("seat \(row.seat) has no screen open") }
        mode = .watching(seat: row.seat, isProjector: command.name == "show")
      default:
        let text = try teacher.perform(command, &app)
        if mode == .dashboard { app.state.announce(text) } else { board.notice = (text, .changed) }
      }
    } catch  where mode == .dashboard {
      app.state.announce("\(error)", isProblem: true)
    } catch {
      board.notice = ("\(error)", .warn)
    }
  }

  private func updateViewer() {
    var new = Viewer(
      width: terminal.size.width, height: max(terminal.size.height - 1, 1), theme: theme.name,
      depth: theme.depth.rawValue, isAscii: theme.glyphs.alphabet == .ascii, isProjector: false)
    var seat: Int?
    if case .watching(let number, let isProjector) = mode {
      (seat, new.isProjector) = (number, isProjector)
    }
    guard seat != viewer?.seat || seat != nil && new != viewer?.1 else { return }
    viewer = seat.map { ($0, new) }
    teacher.server.inRoom { [seat, new] in $0.watch(seat, on: new) }
  }

  /// Lessons need all the rows of a small terminal.
  private var hasStrip: Bool { terminal.size.height > 24 }

  public var size: (width: Int, height: Int) {
    (terminal.size.width, terminal.size.height - (hasStrip ? 1 : 0))
  }

  public func nextEvent(timeoutMilliseconds timeout: Int) -> Key? {
    if !lastKeys.isEmpty { return lastKeys.removeFirst() }
    guard commands.isEmpty else { return nil }
    let longest = viewer == nil ? 250 : 100
    let wait = timeout < 0 ? longest : min(timeout, longest)
    guard let key = terminal.nextEvent(timeoutMilliseconds: wait) else { return nil }
    switch key {
    case .hangup:
      isEnding = true
      return key
    case .resize, .focus: return key
    case .function(2): mode = mode == .dashboard ? .board : .dashboard
    case .pageDown where closesQuestion, .right where closesQuestion:
      mode = .votes
      commands.append(TeacherCommand("reveal"))
    case .pageDown where mode == .votes, .right where mode == .votes:
      mode = .dashboard
      return key
    case _ where mode == .dashboard || key == .ctrl("z"): return key
    case .redraw: break
    default: take(key)
    }
    // The dashboard ignores this key, but draws at once.
    return .focus(true)
  }

  private var closesQuestion: Bool {
    mode == .dashboard && isAtQuestion && board.roster.isOpen && board.roster.voters > 0
  }

  private func take(_ key: Key) {
    if case .mouse(let mouse) = key { return mode == .board ? board.take(mouse) : () }
    board.notice = nil
    if var prompt = board.prompt {
      let outcome = prompt.handle(key)
      board.prompt = outcome == .edited || outcome == .ignored ? prompt : nil
      if case .submitted(let line) = outcome { commands.append(TeacherCommand(line)) }
      return
    }
    switch (mode, key) {
    case (.watching(let seat, let isProjector), .char("p")):
      mode = .watching(seat: seat, isProjector: !isProjector)
    case (.board, .escape), (.join, .escape), (.join, .enter), (.votes, .escape), (.votes, .pageUp),
      (.votes, .left):
      mode = .dashboard
    case (.board, .tab): mode = .join
    case (.board, _): takeOnBoard(key)
    case (.join, .char(":")), (.join, .char("q")), (.join, .char("?")), (_, .ctrl("c")):
      mode = .board
      takeOnBoard(key)
    case (.join, .tab), (.help, _), (.watching, .escape), (.watching, .enter),
      (.watching, .char("q")):
      mode = .board
    default: break
    }
  }

  /// A key that changes everyone's work only fills in its command, so that Enter confirms it.
  private func takeOnBoard(_ key: Key) {
    let (seat, roster) = (board.selected.map { String($0.seat) } ?? "", board.roster)
    let drafts: [Key: String] = [
      .char(":"): "", .char("g"): "bring", .char("c"): "handout", .char("d"): "drill ",
      .char("e"): "exam ", .char("x"): "release " + seat, .char("q"): "quit", .ctrl("c"): "quit",
      .char("a"): "everyone ", .char("f"): "give ", .char("s"): "say ",
    ]
    let lines: [Key: String] = [
      .enter: "watch " + seat, .char("p"): "show " + seat, .char("h"): "lower " + seat,
      .char("r"): "reveal", .char("o"): "reopen", .char("l"): roster.isLocked ? "unlock" : "lock",
      .char(" "): roster.isPaused ? "resume" : "pause",
      .char("v"): roster.isShared ? "unshare" : "share",
    ]
    if let line = lines[key] { return commands.append(TeacherCommand(line)) }
    switch key {
    case .up, .char("k"): board.move(by: -1)
    case .down, .char("j"): board.move(by: 1)
    case .pageUp: board.move(by: -10)
    case .pageDown: board.move(by: 10)
    case .char("n"): board.hidesNames.toggle()
    case .char("?"): mode = .help
    case _ where drafts[key] == nil:
      board.notice = (IgnoredInput.notice(for: key, advice: "press ? for the keys"), .warn)
    default: board.prompt = drafts[key].map { TextInput($0) }
    }
  }

  public func present(_ dashboard: CellBuffer, cursor: Point?) {
    let (width, height) = terminal.size
    var buffer = CellBuffer(width: width, height: height, style: theme.base)
    var shownCursor: Point?
    switch mode {
    case .dashboard:
      buffer.copy(rows: 0..<dashboard.height, of: dashboard, x: 0, y: 0)
      if hasStrip { board.renderStrip(into: &buffer, theme: theme) }
      shownCursor = cursor
    case .board: shownCursor = board.render(into: &buffer, invitation: join.summary, theme: theme)
    case .join: join.render(into: &buffer, roster: board.roster, theme: theme)
    case .votes: VotesView(roster: board.roster).render(into: &buffer, theme: theme)
    case .help: BoardView.renderHelp(into: &buffer, theme: theme)
    case .watching(let seat, let isProjector):
      board.render(seat: seat, isProjector: isProjector, into: &buffer, theme: theme)
    }
    terminal.present(buffer, cursor: shownCursor)
    // The board and a watched seat show what other learners have typed.
    let isPublic = if case .watching(_, isProjector: true) = mode { true } else { mode == .votes }
    teacher.project { (isPublic ? buffer : dashboard, theme.base) }
  }

  public func copy(_ text: String) { terminal.copy(text) }

  public func suspend() { terminal.suspend() }

  public func run(_ words: [String], meanwhile: () -> Int) -> Int32? {
    terminal.run(words, meanwhile: meanwhile)
  }
}
