import Basics
import Engine
import Lessons
import Screens
import SessionInterface
import TerminalCore

/// A drill's keys and commands.
struct DrillMode: Mode {
  static let name: String = "drill"
  static let words: [String] = [
    "hint", "wait", "give-up", "replay", "report", "next", "skip", "question", "end",
  ]

  /// The last key asked to quit.
  private var isLeaving: Bool = false

  private static let listIntents: [Intent] = [
    .open, .edit, .podShell, .filter, .copy, .arrange, .columns, .move(.down), .move(.left),
    .move(.right),
  ]

  func isActive(in context: LayerContext) -> Bool { context.status.activity.isDrill }

  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]? {

    guard key != .ctrl("c") || CommandOutput(context: context).interruption == nil else {
      return nil
    }
    let row = keys(in: context).first { $0.isOn && $0.takes(key, in: context) }
    self = DrillMode()
    if let row { return row.perform(&self, key) }
    guard context.status.activity.isOnCall,
      let intent = context.keys.intent(key, in: context.keyContext)
    else { return nil }
    let onCall = OnCall(context: context)
    if case .scroll = intent, context.overlays.isEmpty, context.hasTerminal { return [] }
    guard Self.listIntents.contains(intent), onCall.refuses(intent) else { return nil }
    return [
      .say(context.overlays.isEmpty ? "Open a live list first, such as :pods" : "Press Esc first")
    ]
  }

  func keys(in context: LayerContext) -> [LayerKey<Self>] {
    guard let player = context.sessionView.drill else { return [] }
    return drillKeys(player, context) + onCallKeys(context)
  }

  private func drillKeys(_ player: DrillPlayer, _ context: LayerContext) -> [LayerKey<Self>] {
    let isOnCall = context.status.activity.isOnCall
    func command(_ word: String) -> (inout Self, Key) -> [LayerAction] {
      { _, _ in Self.command([word], in: context) }
    }
    let hasHint = !player.isExam && player.hintsShown < player.incident.hints.count
    let laterTitle = player.isExam ? "Next question" : "Next drill"
    let offersNext =
      isOnCall
      ? player.isExam && player.hasNext
      : player.isSealed || player.hasNext || player.isExam && player.drills.count > 1
    let next = ModeHint(
      isOnCall ? player.skipTitle : laterTitle, label: context.label(ofReserved: "N"))
    let replay = ModeHint(context.status.activity == .drill(.replay) ? "Skip ahead" : "Replay")
    let endsExam = player.isMock && player.isSealed
    let skips = "next question; this one stays open, and a minute passes in it"
    return [
      LayerKey(
        .reserved([.pageDown]), "replay it", if: !isOnCall && context.overlays.isEmpty,
        hint: player.isSealed ? nil : replay, perform: command("replay")),
      LayerKey(
        .reserved([.ctrl("g")]), player.isExam ? "" : "show a hint (:hint)", if: isOnCall,
        hint: hasHint ? ModeHint("Hint") : nil, perform: command("hint")),
      LayerKey(
        .reserved([.ctrl("g")]), "show the report", if: !isOnCall,
        hint: player.isSealed ? nil : ModeHint("Report"), perform: command("report")),
      LayerKey(
        .reserved([.ctrl("n")]), player.isExam ? skips : "", hint: offersNext ? next : nil,
        perform: command("next")),
      LayerKey(
        .reserved([.ctrl("x")]), "end the exam (:drill end)", if: endsExam,
        hint: isOnCall ? ModeHint("End exam") : nil, .confirm(Self.endOfExam)),
      LayerKey(
        .reserved([.ctrl("x")]), (player.isExam ? "hand this in" : "give up") + " (:drill give-up)",
        if: isOnCall && !endsExam, hint: ModeHint("Give up"), .confirm(Self.givingUp(player))),
    ]
  }

  private func onCallKeys(_ context: LayerContext) -> [LayerKey<Self>] {
    let onCall = OnCall(context: context)
    let isOn = context.status.activity.isOnCall
    let isBare = isOn && context.overlays.isEmpty
    // The terminal is still in sight, so people type on after they have given its keys away.
    let letters = Key.lowercaseLetters.filter { key in
      ![.quit, .podShell].contains(context.keys.intent(key, in: .main))
    }
    let asksFirst = isOn && !isLeaving && !context.isInClass
    return [
      LayerKey(.intent(.quit), "", if: asksFirst) { mode, _ in
        mode.isLeaving = true
        return [.say("Press the key again to leave; `orrery drill --resume` continues", .warn)]
      },
      LayerKey(.reserved(letters), "", if: isBare && context.hasTerminal) { _, key in
        [.ask(key.text)]
      },
      LayerKey(
        .intent(.workstation), "", if: isOn && !context.hasTerminal, hint: ModeHint("Terminal"),
        .passOn),
      LayerKey(
        .intent(.podShell), "", if: isBare && onCall.refuses(.podShell),
        .ask("ssh ")),
      LayerKey(.intent(.help), "", if: isOn) { _, _ in [onCall.help] },
      LayerKey(.intent(.view(.nodes)), "", if: isOn, .apply(.submit("nodes"))),
      LayerKey(.intent(.view(.pods)), "", if: isOn, .apply(.submit("pods"))),
      // The dashboard's own details know more than kubectl does.
      LayerKey(.intent(.open), "", if: isBare && onCall.showsList, .apply(.describe)),
    ]
  }

  func hint(for intent: Intent, in context: LayerContext) -> ModeHint.Change {
    switch intent {
    case .prompt where context.status.activity.isOnCall: .show("Command", priority: 20)
    case .open where context.status.activity.isOnCall: .show("Describe", priority: 10)
    // "N Next" would stand beside "^N Next drill".
    case .nextMoment where context.status.activity == .drill(.replay):
      .show("Next step", priority: 9)
    case .nextMoment, .guidedPace, .failOrHeal, .faultMenu, .tick: .drop
    default: .keep
    }
  }

  private static let endOfExam: Question = Question(
    title: "End the exam?",
    text: "All questions are marked as they stand. You then see the checks and the solutions.",
    refusal: "the exam is not ended", command: .drill(.endExam))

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
    return Question(
      title: "Give up?", text: text, refusal: "you have not given up", command: .drill(.giveUp))
  }

  // MARK: Commands

  /// Nil for a line that the drill leaves to the dashboard.
  static func submit(_ words: [String], in context: LayerContext) -> [LayerAction]? {
    let onCall = OnCall(context: context)
    switch words[0] {
    case "drill" where !context.status.activity.isDrill:
      return [.say("Start a drill with: orrery drill", .warn)]
    case "drill": return command(Array(words.dropFirst()), in: context)
    case "hint" where context.status.activity.isDrill: return command(words, in: context)
    case _ where !context.status.activity.isOnCall: return nil
    case "help", "keys": return [onCall.help]
    case let word where onCall.refuses(word: word): return [.say(OnCall.refusal, .warn)]
    default: return nil
    }
  }

  private static func command(_ words: [String], in context: LayerContext) -> [LayerAction] {
    guard let player = context.sessionView.drill else { return [] }
    switch words {
    case [], ["report"]:
      let lines = player.report.dropFirst().map(\.escaped)
      let closing: [LayerAction] = context.overlays.last is ReportSheet ? [.closeTopOverlay] : []
      let sheet = Sheet(context.status.activity.isOnCall ? "Drill" : "Debrief", lines)
      return closing + [.open(ReportSheet(sheet: sheet))]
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

/// A drill's complaint or debrief.
struct ReportSheet: SheetOverlay {
  var sheet: Sheet
}
