import Basics
import Engine
import Lessons
import Session
import TerminalCore

/// A drill's keys and commands.
struct DrillMode: Mode {
  static let name: String = "drill"
  static let words: [String] = [
    "hint", "wait", "give-up", "replay", "report", "next", "skip", "question", "end",
  ]

  /// The last key asked to quit.
  private var isLeaving: Bool = false
  /// The last command was begun with a letter, so the next may be too.
  private(set) var typesWithoutColon: Bool = false

  private static let listIntents: [Intent] = [
    .open, .edit, .podShell, .filter, .copy, .arrange, .columns, .move(.down), .move(.left),
    .move(.right),
  ]

  func isActive(in state: AppState) -> Bool { state.session.drill != nil }

  mutating func handle(_ key: Key, in state: AppState) -> [ModeAction]? {
    guard state.context != .question, state.context != .menu else { return nil }
    guard key != .ctrl("c") || !state.canInterrupt else { return nil }
    let row = keys(in: state).first { $0.isOn && $0.takes(key, in: state) }
    self = DrillMode()
    if let row { return row.perform(&self, key) }
    guard state.isOnCall, let intent = state.keys.intent(key, in: state.context) else { return nil }
    let onCall = OnCall(state: state)
    if case .scroll = intent, state.overlays.isEmpty, onCall.showsLog {
      return [.apply(.commandLog)]
    }
    guard Self.listIntents.contains(intent), onCall.refuses(intent) else { return nil }
    return [
      .say(state.overlays.isEmpty ? "Open a live list first, such as :pods" : "Press Esc first")
    ]
  }

  func keys(in state: AppState) -> [ModeKey<Self>] {
    guard let player = state.session.drill else { return [] }
    return drillKeys(player, state) + onCallKeys(state)
  }

  private func drillKeys(_ player: DrillPlayer, _ state: AppState) -> [ModeKey<Self>] {
    let isOnCall = state.isOnCall
    func command(_ word: String) -> (inout Self, Key) -> [ModeAction] {
      { _, _ in Self.command([word], in: state) }
    }
    let hasHint = !player.isExam && player.hintsShown < player.incident.hints.count
    let laterTitle = player.isExam ? "Next question" : "Next drill"
    let offersNext =
      isOnCall
      ? player.isExam && player.hasNext
      : player.isSealed || player.hasNext || player.isExam && player.drills.count > 1
    let next = ModeHint(
      isOnCall ? player.skipTitle : laterTitle, label: state.label(ofReserved: "N"))
    let replay = ModeHint(state.session.isReplayingDrill ? "Skip ahead" : "Replay")
    let endsExam = player.isMock && player.isSealed
    let skips = "next question; this one stays open, and a minute passes in it"
    return [
      ModeKey(
        .reserved([.pageDown]), "replay it", if: !isOnCall && state.overlays.isEmpty,
        hint: player.isSealed ? nil : replay, perform: command("replay")),
      ModeKey(
        .reserved([.ctrl("g")]), player.isExam ? "" : "show a hint (:hint)", if: isOnCall,
        hint: hasHint ? ModeHint("Hint") : nil, perform: command("hint")),
      ModeKey(
        .reserved([.ctrl("g")]), "show the report", if: !isOnCall,
        hint: player.isSealed ? nil : ModeHint("Report"), perform: command("report")),
      ModeKey(
        .reserved([.ctrl("n")]), player.isExam ? skips : "", hint: offersNext ? next : nil,
        perform: command("next")),
      ModeKey(
        .reserved([.ctrl("x")]), "end the exam (:drill end)", if: endsExam,
        hint: isOnCall ? ModeHint("End exam") : nil, .confirm(Self.endOfExam)),
      ModeKey(
        .reserved([.ctrl("x")]), (player.isExam ? "hand this in" : "give up") + " (:drill give-up)",
        if: isOnCall && !endsExam, hint: ModeHint("Give up"), .confirm(Self.givingUp(player))),
    ]
  }

  private func onCallKeys(_ state: AppState) -> [ModeKey<Self>] {
    let onCall = OnCall(state: state)
    let isOn = state.isOnCall
    let isBare = isOn && state.overlays.isEmpty
    func letters(besides kept: [Intent], in context: KeyMap.Context) -> ModeKey<Self>.Trigger {
      .reserved(
        Key.lowercaseLetters.filter { key in
          let isKept = state.keys.intent(key, in: context).map(kept.contains) == true
          return !isKept && state.keys.intent(key, in: .main) != .quit
        })
    }
    // The screen looks like a terminal, so people type the next command without a colon.
    let beginCommand: (inout Self, Key) -> [ModeAction] = { mode, key in
      mode.typesWithoutColon = true
      return [.closeOverlays, .ask(key.text)]
    }
    let asksFirst = isOn && !isLeaving && state.classCommands == nil
    return [
      ModeKey(.intent(.quit), "", if: asksFirst) { mode, _ in
        mode.isLeaving = true
        return [.say("Press the key again to leave; `orrery drill --resume` continues", .warn)]
      },
      // Long output opens in a sheet, which the next command replaces.
      ModeKey(
        letters(besides: [.back, .quit], in: .popup), "",
        if: isOn && state.topSheet?.isOutput == true,
        perform: beginCommand),
      ModeKey(
        letters(besides: [.quit, .podShell], in: .main), "", if: isBare && onCall.showsLog,
        perform: beginCommand),
      ModeKey(.intent(.workstation), "", if: isOn, hint: ModeHint("Terminal"), .passOn),
      ModeKey(
        .intent(.podShell), "", if: isBare && onCall.refuses(.podShell), hint: ModeHint("ssh"),
        .ask("ssh ")),
      ModeKey(.intent(.help), "", if: isOn) { _, _ in [onCall.help] },
      ModeKey(.intent(.view(.nodes)), "", if: isOn, .apply(.submit("nodes"))),
      ModeKey(.intent(.view(.pods)), "", if: isOn, .apply(.submit("pods"))),
      ModeKey(.intent(.move(.up)), "", if: isBare && onCall.showsLog, .apply(.commandLog)),
      ModeKey(.intent(.open), "", if: isBare && onCall.showsList) { _, _ in [onCall.description] },
    ]
  }

  func hint(for intent: Intent, in state: AppState) -> ModeHint.Change {
    switch intent {
    case .prompt where state.isOnCall: .show("Command", priority: 20)
    case .open where state.isOnCall: .show("Describe", priority: 10)
    // "N Next" would stand beside "^N Next drill".
    case .nextMoment where state.session.isReplayingDrill: .show("Next step", priority: 9)
    case .nextMoment, .guidedPace, .failOrHeal, .faultMenu, .tick: .drop
    default: .keep
    }
  }

  private static let endOfExam: Question = Question(
    title: "End the exam?",
    text: "All questions are marked as they stand. You then see the checks and the solutions.",
    command: .drill(.endExam))

  private static func givingUp(_ player: DrillPlayer) -> Question {
    var text =
      "Unless your changes so far cure it, the drill counts as not solved. You see the cause and the repair."
    if player.isExam {
      text =
        "The cluster settles, and this question is marked as it stands. You cannot come back to it."
    } else if player.incident.drill.source.isTask {
      text =
        "The cluster settles, the checks that hold earn their credit, and you see the solution."
    }
    return Question(title: "Give up?", text: text, command: .drill(.giveUp))
  }

  // MARK: Commands

  /// Nil for a line that the drill leaves to the dashboard.
  static func submit(_ words: [String], in state: AppState) -> [ModeAction]? {
    let onCall = OnCall(state: state)
    switch words[0] {
    case "drill" where state.session.drill == nil:
      return [.say("Start a drill with: orrery drill", .warn)]
    case "drill": return command(Array(words.dropFirst()), in: state)
    case "hint" where state.session.drill != nil: return command(words, in: state)
    case _ where !state.isOnCall: return nil
    case "help", "keys": return [onCall.help]
    case let word where onCall.refuses(word: word): return [.say(OnCall.refusal, .warn)]
    default: return nil
    }
  }

  private static func command(_ words: [String], in state: AppState) -> [ModeAction] {
    guard let player = state.session.drill else { return [] }
    switch words {
    case [], ["report"]:
      let lines = player.report.dropFirst().map(\.escaped)
      let closing: [ModeAction] = state.topSheet?.content == .drill ? [.closeTopOverlay] : []
      return closing + [.openSheet(.drill, state.isOnCall ? "Drill" : "Debrief", lines)]
    case ["hint"]: return [.send(.drill(.showHint))]
    case ["give-up"]: return [.send(.drill(.giveUp))]
    case ["replay"]: return [.send(.drill(.replay))]
    case ["next"], ["skip"]: return [.send(.drill(.next))]
    case ["end"]: return [.send(.drill(.endExam))]
    case _ where words.count == 2 && words[0] == "question":
      return [.send(.drill(.question((Int32(words[1]).map(Int.init) ?? 0) - 1)))]
    default:
      guard words.count == 2, words[0] == "wait", let span = TimeSpan(goDuration: words[1]),
        span > .zero, span <= .hours(1)
      else {
        return [
          .say(
            "drill hint, give-up, replay, report, next, question N, end, or wait 1s to 1h", .warn)
        ]
      }
      return [.send(.forward(span))]
    }
  }
}
