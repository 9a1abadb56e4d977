import Basics
import Engine
import Lessons
import Session
import TerminalCore

/// A drill's keys and commands. What is allowed on call is listed, so a new feature stays hidden
/// until it is added here.
extension AppState {
  static let onCallRefusal: String =
    "That is off until the drill ends. Work as on a real cluster, or type :help"

  /// The dashboard's commands that neither reveal nor undo a fault.
  private static let onCallWords: Set<String> = [
    "drill", "export", "cast", "help", "keys", "log", "q", "quit", "speed", "ssh", "theme",
  ]

  var isOnCall: Bool { session.isOnCall }

  /// The lists read etcd directly, so they must go dark when kubectl does.
  private var isAPIAnswering: Bool { masters.contains { timeline.world.isAPIServerReady(on: $0) } }
  var showsListOnCall: Bool { isOnCall && screen == .resources && isAPIAnswering }
  /// The commands and their output fill the screen, as in a terminal.
  var showsLogOnCall: Bool { isOnCall && !showsListOnCall }

  func isRefusedOnCall(word: String) -> Bool {
    isOnCall && !Self.onCallWords.contains(word) && !(word == "filter" && showsListOnCall)
      && (CommandWord.names.contains(word) || word == "lessons")
  }

  func isRefusedOnCall(_ intent: Intent) -> Bool {
    switch intent {
    case .toggleRun, .tick, .faster, .slower, .forward, .back, .themes, .nextTheme, .help, .prompt,
      .commandLog, .confirm, .suspend, .shell, .quit, .click, .typed, .submit, .leaveShell,
      .workstation:
      false
    case .podShell: !isShellOpen && !showsListOnCall
    case .move, .scroll, .filter, .copy: overlays.isEmpty && !showsListOnCall
    case .open, .edit, .arrange, .columns: !overlays.isEmpty || !showsListOnCall
    default: true
    }
  }

  /// Returns false for a key that the drill leaves to the dashboard.
  mutating func takeDrillKey(_ key: Key) -> Bool {
    guard session.drill != nil, context != .question else { return false }
    let wasLeaving: Bool = narration.isLeaving
    narration.isLeaving = false
    narration.typesWithoutColon = false
    switch (key, keys.intent(key, in: context)) {
    case (.ctrl("g"), _): drillCommand([isOnCall ? "hint" : "report"])
    case (.ctrl("n"), _): drillCommand(["next"])
    case (.ctrl("x"), _) where session.drill?.isMock == true && session.drill?.isSealed == true:
      let text =
        "All questions are marked as they stand. You then see the checks and the solutions."
      overlays.append(
        .question(Question(title: "End the exam?", text: text, command: .drill(.endExam))))
    case (.ctrl("x"), _) where isOnCall:
      let text: String =
        session.drill?.isExam == true
        ? "The cluster settles, and this question is marked as it stands. You cannot come back to it."
        : session.drill?.incident.drill.source.isTask == true
          ? "The cluster settles, the checks that hold earn their credit, and you see the solution."
          : "Unless your changes so far cure it, the drill counts as not solved. "
            + "You see the cause and the repair."
      overlays.append(.question(Question(title: "Give up?", text: text, command: .drill(.giveUp))))
    case (.pageDown, _) where !isOnCall && overlays.isEmpty: drillCommand(["replay"])
    case _ where !isOnCall: return false
    case (_, .quit) where !wasLeaving && classCommands == nil:
      narration.isLeaving = true
      say("Press the key again to leave; `orrery drill --resume` continues", .warn)
    case (.character(let letter, []), let intent)
    where letter.properties.isLowercase && topSheet?.isOutput == true && intent != .back:
      // Long output opens in a sheet, which the next command replaces.
      overlays = []
      beginCommand(with: letter)
    case (.character(let letter, []), let intent)
    where letter.properties.isLowercase && showsLogOnCall && overlays.isEmpty && intent != .quit
      && intent != .podShell:
      // The screen looks like a terminal, so people type the next command without a colon.
      beginCommand(with: letter)
    case (_, .help): openOnCallHelp()
    case (_, .view(.nodes)): submit("nodes")
    case (_, .view(.pods)): submit("pods")
    case (_, .scroll) where overlays.isEmpty && !showsListOnCall,
      (_, .move(.up)) where overlays.isEmpty && !showsListOnCall:
      toggleCommandLog()
    case (_, .podShell) where overlays.isEmpty && isRefusedOnCall(.podShell):
      ask(.command, text: "ssh ")
    case (_, let intent?) where Self.listIntents.contains(intent) && isRefusedOnCall(intent):
      say(overlays.isEmpty ? "Open a live list first, such as :pods" : "Press Esc first")
    default: return false
    }
    return true
  }

  private mutating func beginCommand(with letter: Unicode.Scalar) {
    narration.typesWithoutColon = true
    ask(.command, text: String(letter))
  }

  private static let listIntents: [Intent] = [
    .open, .edit, .podShell, .filter, .copy, .arrange, .columns, .move(.down), .move(.left),
    .move(.right),
  ]

  /// Returns false for a line that the drill leaves to the dashboard.
  mutating func submitInDrill(_ words: [String]) -> Bool {
    switch words[0] {
    case "drill" where session.drill == nil: say("Start a drill with: orrery drill", .warn)
    case "drill": drillCommand(Array(words.dropFirst()))
    case "hint" where session.drill != nil: drillCommand(words)
    case _ where !isOnCall: return false
    case "help", "keys": openOnCallHelp()
    case let word where isRefusedOnCall(word: word): say(Self.onCallRefusal, .warn)
    case let word where CommandWord.names.contains(word): return false
    default:
      guard openResourceList(words) else { return false }
      guard !isAPIAnswering, screen == .resources else { return true }
      show(.overview)
      send(.run(self[ResourcesScreen.self].settings.command))
    }
    return true
  }

  static let drillWords: [String] = [
    "hint", "wait", "give-up", "replay", "report", "next", "skip", "question", "end",
  ]

  private mutating func drillCommand(_ words: [String]) {
    guard let player: DrillPlayer = session.drill else { return }
    switch words {
    case [], ["report"]:
      overlays.removeAll {
        if case .sheet(let sheet) = $0 { sheet.content == .drill } else { false }
      }
      openSheet(.drill, isOnCall ? "Drill" : "Debrief", player.report.dropFirst().map(\.escaped))
    case ["hint"]: send(.drill(.showHint))
    case ["give-up"]: send(.drill(.giveUp))
    case ["replay"]: send(.drill(.replay))
    case ["next"], ["skip"]: send(.drill(.next))
    case ["end"]: send(.drill(.endExam))
    case _ where words.count == 2 && words[0] == "question":
      send(.drill(.question((Int32(words[1]).map(Int.init) ?? 0) - 1)))
    default:
      guard words.count == 2, words[0] == "wait", let span = TimeSpan(goDuration: words[1]),
        span > .zero, span <= .hours(1)
      else {
        return say(
          "drill hint, give-up, replay, report, next, question N, end, or wait 1s to 1h", .warn)
      }
      send(.forward(span))
    }
  }

  /// Enter in a live list. The dashboard's own details know more than kubectl does.
  mutating func describeSelection() {
    guard let object = reference(of: selectedRow) else { return say("nothing is selected") }
    let place: String = object.key.namespace.isEmpty ? "" : " -n \(object.key.namespace)"
    send(.run("kubectl describe \(object.kind.singular) \(object.key.name)\(place)"))
  }

  private var drillHelp: [(String, String)] {
    guard let player = session.drill, player.isExam else {
      return [
        ("Ctrl-G", "show a hint (:hint)"), ("Ctrl-X", "give up (:drill give-up)"),
        (":drill", "show the complaint, the hints so far and the check"),
      ]
    }
    return [
      (
        isInBrowser ? "Alt-N" : "Ctrl-N",
        "next question; this one stays open, and a minute passes in it"
      ),
      ("Ctrl-X", player.isMock ? "end the exam (:drill end)" : "hand this in (:drill give-up)"),
      (":drill", "show the whole question; :drill question N opens another"),
    ]
  }

  private mutating func openOnCallHelp() {
    guard topSheet?.content != .commands else { return back() }
    let rows: [(String, String)] =
      [
        (":", "run kubectl or etcdctl: get pods -A, describe pod NAME"),
        ("$", "the workstation's terminal, with vi, files and Tab"),
        (":pods -A", "a live list of any kind: Enter describes, e edits, i shell"),
        (":ssh NODE", "a shell on a node: systemctl, journalctl, crictl, vi"),
        ("!", "your own shell, with ssh; with --serve, the real kubectl"),
        ("L", "read earlier output (:log)"),
        ("Space + - >", "pause, change the speed, skip 10 s (:drill wait 1m)"),
      ]
    let goal: String =
      (session.drill?.incident.drill.source.isTask == true
        ? "Build what the task asks for" : "Find the cause and repair it")
      + ", in any way. "
      + (session.drill?.isMock == true
        ? "Marks come at the end" : "The drill ends when the check holds")
      + ". Until then the pictures, Why, rewinding and :heal are off."
    openSheet(
      .commands, "On call",
      [SheetLine(goal)]
        + (session.drill?.isExam == true ? drillHelp + rows : rows + drillHelp).map {
          SheetLine([TextRun(padded($0, 13), .hintKey), TextRun($1)])
        })
  }
}
