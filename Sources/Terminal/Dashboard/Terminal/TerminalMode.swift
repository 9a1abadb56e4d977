import Basics
import Lessons
import Screens
import SessionInterface
import TerminalCore
import Widgets

/// The terminal: the workstation's prompt, and the shells on nodes and in pods. While it has the focus,
/// keys are its text.
///
/// A machine's line is edited here, and its shell gets it whole. A pod's shell gets each key.
struct TerminalMode: Mode {
  static let name: String = "terminal"
  let level: LayerLevel = .typing

  var isFocused: Bool = true
  /// Whether the user has opened it on the workstation, so that it outlasts a shell.
  var isOpen: Bool = false
  var session: TerminalSession = TerminalSession()
  /// How many rows it is scrolled back.
  private(set) var scroll: Int = 0
  /// What has been typed for a pod's shell that is not open yet.
  var typedAhead: String = ""
  /// Whether the key for copying means its output. It does until the user turns to the view.
  private var offersOutput: Bool = false

  func isActive(in context: LayerContext) -> Bool {
    context.showsTerminal || context.isShellOpening || !typedAhead.isEmpty
  }

  // MARK: Opening

  /// Gives it the focus, and this line if there is any.
  mutating func focus(typing text: String = "") {
    isFocused = true
    scroll = 0
    if !text.isEmpty { session.input.set(text) }
  }

  /// Gives it the focus, or opens a shell in what is selected.
  mutating func enterShell(_ context: LayerContext) -> [LayerAction] {
    guard !context.status.isShellOpen else {
      focus()
      return context.overlays.map { _ in .apply(.back) }
    }
    guard let target = ShellTarget(context) else {
      return [.say("select a pod or a node to open a shell there, or type :ssh NODE", .warn)]
    }
    return [.send(.run(target.command))]
  }

  mutating func didOpenShell(in context: LayerContext) -> [LayerAction] {
    let isOwn = session.hasJustSent
    if !isOwn, !context.keepsTerminal { session = TerminalSession() }
    session.beginShell()
    guard !isOwn else { return [] }
    focus()
    let text = typedAhead
    typedAhead = ""
    let typing: [LayerAction] =
      text.isEmpty ? [] : [.clearNotice, .send(.typeInShell(Array(text.utf8)))]
    return [.closeOverlays, .hideCommandLog] + typing
  }

  // MARK: Keys

  func keys(in context: LayerContext) -> [LayerKey<Self>] {
    let isOn = context.isInTerminal
    let isEnded = isOn && context.status.shell?.ending != nil
    let isTyping = isOn && !isEnded && session.pager == nil
    let mayReturn = !isFocused && context.keepsTerminal && context.overlays.isEmpty
    let page = max(context.geometry.shell.height - 1, 1)
    let close = LayerAction.send(.closeShell)
    let isBusy = session.standing(in: context.status) == .busy
    let hasOutput = !session.transcript.lines.isEmpty
    return [
      LayerKey(.spare([.enter]), "", if: isEnded, hint: ModeHint("Close"), close),
      LayerKey(.spare([.escape, .ctrl("c"), .ctrl("d")]), "", if: isEnded, close),
      LayerKey(.intent(.leaveShell), "", if: isEnded, close),
      LayerKey(.intent(.prompt), "", if: isEnded, close, .passOn),
      LayerKey(
        .reserved([.ctrl("c")]), "Stop the command", if: isTyping,
        hint: isBusy ? ModeHint("Stop", priority: 21) : nil
      ) { terminal, _ in terminal.session.interrupt(in: context) },
      LayerKey(
        .intent(.leaveShell), "Give the keys to the dashboard", if: isOn,
        hint: ModeHint("Dashboard", priority: 19)
      ) { terminal, _ in
        terminal.isFocused = false
        return []
      },
      LayerKey(
        .intent(.leaveShell), "Type in the terminal again", if: mayReturn,
        hint: ModeHint("Terminal")
      ) { terminal, _ in
        terminal.focus()
        return []
      },
      LayerKey(
        .reserved([.pageUp]), "Scroll back", if: isOn && hasOutput && session.pager == nil,
        hint: ModeHint("Scroll", priority: 12)
      ) { terminal, _ in terminal.scroll(by: page, in: context) },
      LayerKey(
        .reserved([.pageDown]), "Scroll on", if: isOn && scroll > 0, hint: ModeHint("Scroll on")
      ) { terminal, _ in terminal.scroll(by: -page, in: context) },
    ] + words(in: context).map { LayerKey(.reserved([]), "", if: isOn && !isEnded, hint: $0) }
  }

  /// What the footer names besides its keys.
  private func words(in context: LayerContext) -> [ModeHint] {
    guard session.pager == nil else {
      return [("Space", "Next page"), ("b", "Back"), ("/", "Search"), ("q", "Quit")].map {
        ModeHint($1, priority: 21, label: $0)
      }
    }
    if context.status.activity.isOnCall {
      return [ModeHint("", priority: 15, label: ":help  :drill wait 1m  :quit")]
    }
    guard context.hasTerminal else { return [ModeHint("Exit", label: "^D")] }
    return [ModeHint("", priority: 15, label: ":undo  :reset  :quit")]
  }

  func hint(for intent: Intent, in context: LayerContext) -> ModeHint.Change {
    context.isInTerminal ? .drop : .keep
  }

  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    guard context.modes.prompt.input == nil else { return nil }
    if !context.isInTerminal, let actions = keepForLater(key, in: context) { return actions }
    guard context.showsTerminal else { return nil }
    // The output of a teacher's command gives way to typing.
    let isCovered = context.overlays.showsOutput && (isOpen || context.status.isShellOpen)
    if isFocused, isCovered, !key.text.isEmpty {
      return [.closeOverlays, .press(key)]
    }
    guard context.overlays.isEmpty else { return nil }
    let intent = context.keys.intent(key, in: .main)
    if !context.hasTerminal { followAttention(intent, in: context) }
    if let actions = lookUp(key, in: context) { return actions }
    guard isFocused else { return handleUnfocused(key, intent, in: context) }
    if case .mouse = key {
      guard case .scroll(.lines(let count)) = intent else { return context.hasTerminal ? nil : [] }
      return scroll(by: -count, in: context)
    }
    // Once a shell has ended, the rest of what was being typed must not act as the dashboard's keys.
    guard context.status.shell?.ending == nil else { return [] }
    guard !belongsToActivity(key, in: context) else { return nil }
    scroll = 0
    return session.type(key, in: context)
  }

  /// A lesson or a drill keeps the keys for which bash has no use at this moment.
  private func belongsToActivity(_ key: Key, in context: LayerContext) -> Bool {
    guard context.status.activity != .free, session.pager == nil, session.search == nil else {
      return false
    }
    switch key {
    case .pageDown: return !session.holdsHandIn(in: context)
    case .pageUp, .ctrl("g"), .ctrl("x"), .special(.function, _): return true
    case .ctrl("t"): return session.input.isEmpty
    case .ctrl("n"): return !session.input.isBrowsingHistory
    default:
      // A letter answers an open question only where no command has been begun.
      let isAnswer = context.lesson?.openPrediction?.option(lettered: key.text) != nil
      return isAnswer && !isOpen && session.input.isEmpty && context.status.shell == nil
    }
  }

  private mutating func followAttention(_ intent: Intent?, in context: LayerContext) {
    switch intent {
    case .click(let point)?, .menuAt(let point)?:
      isFocused = context.geometry.shell.contains(point)
      offersOutput = isFocused
    case .move?, .scroll?, .view?, .focusNext?, .focusPrevious?: offersOutput = isFocused
    default: if isFocused { offersOutput = true }
    }
  }

  private func handleUnfocused(_ key: Key, _ intent: Intent?, in context: LayerContext)
    -> [LayerAction]?
  {
    let output = intent == .copy && offersOutput ? session.transcript.lastOutput : []
    guard output.isEmpty else {
      return [
        .effect(.copy(output.joined(separator: "\n"))),
        .say("copied \(counted(output.count, "line")) of the shell's last output"),
      ]
    }
    guard context.status.shell?.ending != nil, key.name != nil else { return nil }
    return [.send(.closeShell)] + (key == .escape ? [] : [.passOn])
  }

  /// Keeps what is typed while a pod's shell opens. If it fails to, the rest of the line is dropped.
  private mutating func keepForLater(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    guard context.isShellOpening || !typedAhead.isEmpty else { return nil }
    if case .mouse = key { return nil }
    if [.escape, .ctrl("c"), .ctrl("z")].contains(key) {
      typedAhead = ""
      return nil
    }
    guard context.isShellOpening else {
      if key == .enter { typedAhead = "" }
      return [
        .say(
          "The shell did not open, so what you typed is dropped. Esc returns to the keys.", .warn)
      ]
    }
    typedAhead += key.terminalText
    return [.say("The shell is not open yet, and will get what you type. Esc cancels.")]
  }

  private mutating func scroll(by change: Int, in context: LayerContext) -> [LayerAction] {
    let area = context.geometry.shell
    guard session.pager == nil else {
      session.pager?.scroll(by: -change, height: area.height - 1)
      return []
    }
    let wanted = max(scroll + change, 0)
    let lines = session.lines(last: wanted + area.height, in: context)
    let rows = TerminalRows(columns: max(area.width, 1)).rows(of: lines)
    scroll = max(min(wanted, rows.count + 1 - area.height), 0)
    return []
  }
}

extension LessonPlayer {
  /// The scene's question, until the learner has chosen an option.
  var openPrediction: Prediction? { phase == .intro && choice == nil ? scene.prediction : nil }
}
