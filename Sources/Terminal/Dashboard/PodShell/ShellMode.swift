import Basics
import Engine
import KubeAPI
import Screens
import SessionInterface
import TerminalCore

/// The pane of a pod's or a node's shell. While it has the focus, keys are its text.
struct ShellMode: Mode {
  static let name: String = "shell"
  let level: LayerLevel = .typing

  var isFocused: Bool = false
  /// How many rows it is scrolled back.
  private(set) var scroll: Int = 0
  /// What has been typed for a shell that is not open yet.
  var typedAhead: String = ""
  /// A Tab that waits for the shell to echo the line before it, and the keys that have followed.
  private(set) var heldKeys: [Key] = []
  /// Whether the key for copying means the shell's output. It does until the user turns to
  /// something in the view.
  private var offersOutput: Bool = false

  func isActive(in context: LayerContext) -> Bool {
    context.status.shell != nil || context.isShellOpening || !typedAhead.isEmpty
      || !heldKeys.isEmpty
  }

  // MARK: Opening

  /// Gives it the focus, or opens one in what is selected.
  mutating func enter(_ context: LayerContext) -> [LayerAction] {
    guard !context.status.isShellOpen else {
      isFocused = true
      return context.overlays.map { _ in .apply(.back) }
    }
    switch ShellTarget(context) {
    case .pod(let key)?:
      return [.send(.run("kubectl exec -it \(key.name) -n \(key.namespace) -- sh"))]
    case .machine(let name)?: return [.send(.run("ssh " + name))]
    case nil:
      return [.say("select a pod or a node to open a shell there, or type :ssh NODE", .warn)]
    }
  }

  mutating func didOpen() -> [LayerAction] {
    let text = typedAhead
    isFocused = true
    scroll = 0
    typedAhead = ""
    let typing: [LayerAction] =
      text.isEmpty ? [] : [.clearNotice, .send(.typeInShell(Array(text.utf8)))]
    return [.closeOverlays, .hideCommandLog] + typing
  }

  /// The keys that have waited, once the shell has echoed its line.
  mutating func releaseHeldKeys(in context: LayerContext) -> [Key] {
    guard context.status.shell?.isEchoing != true else { return [] }
    defer { heldKeys = [] }
    return heldKeys
  }

  // MARK: Keys

  func keys(in context: LayerContext) -> [LayerKey<Self>] {
    let isOn = context.isInShell
    let isOpen = isOn && context.status.isShellOpen
    let drill = context.sessionView.drill
    let page = max(context.geometry.shell.height - 1, 1)
    func leave(then actions: [LayerAction]) -> (inout Self, Key) -> [LayerAction] {
      { mode, _ in
        mode.isFocused = false
        return actions
      }
    }
    let nextQuestion = drill.flatMap { player in
      player.hasNext
        ? ModeHint(
          context.status.activity.isOnCall ? player.skipTitle : "Next question",
          label: context.label(ofReserved: "N"))
        : nil
    }
    let close = LayerAction.send(.closeShell)
    let isEnded = isOn && !isOpen
    return [
      LayerKey(
        .spare([.ctrl("n")]), "", if: isOn && drill?.isExam == true, hint: nextQuestion,
        perform: leave(then: [.passOn])),
      LayerKey(
        .spare([.ctrl("g")]), "", if: isOn && drill != nil && !context.status.activity.isOnCall,
        hint: drill?.isSealed == false ? ModeHint("Report") : nil, perform: leave(then: [.passOn])),
      LayerKey(
        .intent(.leaveShell), "Back to the dashboard", if: isOpen, hint: ModeHint("Dashboard"),
        perform: leave(then: [])),
      LayerKey(.spare([.enter]), "", if: isEnded, hint: ModeHint("Close"), close),
      LayerKey(.spare([.escape, .ctrl("c"), .ctrl("d")]), "", if: isEnded, close),
      LayerKey(.intent(.leaveShell), "", if: isEnded, close),
      LayerKey(.intent(.prompt), "", if: isEnded, close, .passOn),
      LayerKey(
        .spare([.ctrl("c")]), "", if: isOpen && context.status.shell?.isConnecting == true, close),
      LayerKey(.spare([.ctrl("d")]), "Exit", if: isOpen, hint: ModeHint("Exit")) { $0.type($1) },
      LayerKey(.spare([.ctrl("c")]), "Interrupt", if: isOpen, hint: ModeHint("Interrupt")) {
        $0.type($1)
      },
      LayerKey(
        .spare([.pageUp, .pageDown]), "Scroll", if: isOn,
        hint: ModeHint("Scroll", label: "PgUp PgDn")
      ) { $0.scroll(by: $1 == .pageUp ? page : -page, in: context) },
    ]
  }

  func hint(for intent: Intent, in context: LayerContext) -> ModeHint.Change {
    context.isInShell ? .drop : .keep
  }

  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    let isInTask = context.lesson?.hasTerminal == true
    if isInTask, TaskTerminal.passes(key) || context.hasTerminal && !context.isInTerminal {
      return nil
    }
    if hold(key, in: context) { return [] }
    if key == .enter, context.isInShell, let line = context.status.shell?.typedLine,
      let answer = context.actions(forFinding: line)
    {
      return answer
    }
    if context.isInTerminal { isFocused = true }
    guard context.modes.prompt.input == nil else { return nil }
    if let actions = keepForLater(key, in: context) { return actions }
    guard context.status.shell != nil else { return nil }
    // A popup that has opened over it, such as the output of a teacher's command, gives way to typing.
    let uncovers = isFocused && context.keyContext == .popup && !key.terminalText.isEmpty
    if uncovers { return [.closeOverlays] + (context.status.isShellOpen ? type(key) : []) }
    guard context.overlays.isEmpty else { return nil }
    let intent = context.keys.intent(key, in: .main)
    followAttention(intent, in: context)
    guard isFocused else {
      if intent == .copy, offersOutput { return copyOutput(in: context) }
      guard !context.status.isShellOpen, key.name != nil else { return nil }
      return [.send(.closeShell)] + (key == .escape ? [] : [.passOn])
    }
    if case .mouse = key {
      guard case .scroll(.lines(let count)) = intent else { return [] }
      return scroll(by: -count, in: context)
    }
    // Once it has ended, the rest of what was being typed must not act as the dashboard's keys.
    return lookUp(key, in: context) ?? (context.status.isShellOpen ? type(key) : [])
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

  private func copyOutput(in context: LayerContext) -> [LayerAction] {
    let lines = context.status.shell?.lastOutput ?? []
    guard !lines.isEmpty else { return [.passOn] }
    return [
      .effect(.copy(lines.joined(separator: "\n"))),
      .say("copied \(counted(lines.count, "line")) of the shell's last output"),
    ]
  }

  private mutating func type(_ key: Key) -> [LayerAction] {
    guard !key.terminalText.isEmpty else {
      return [.say(IgnoredInput.notice(for: key, advice: "you are typing in a shell"))]
    }
    scroll = 0
    return [key == .tab ? .completeInShell : .send(.typeInShell(Array(key.terminalText.utf8)))]
  }

  /// The line is read from the shell's echo, so Tab waits for that, and so does Enter if the line may be a
  /// finding. Later keys wait for them.
  private mutating func hold(_ key: Key, in context: LayerContext) -> Bool {
    if key == .ctrl("c") { heldKeys = [] }
    let isOnNode = context.isInShell && context.status.shell?.isOnMachine == true
    let readsLine = key == .tab || key == .enter && context.lesson?.scene.hasSteps == true
    guard readsLine && isOnNode && context.status.shell?.isEchoing == true || !heldKeys.isEmpty
    else {
      return false
    }
    heldKeys.append(key)
    return true
  }

  /// Keeps what is typed while a shell opens. If it fails to, the rest of the line is dropped.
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
    let wanted = scroll + change
    let area = context.geometry.shell
    let rows = context.status.shell?.scrollback.rows(
      last: wanted + area.height, columns: area.width
    ).rows
    scroll = max(min(wanted, (rows?.count ?? 0) - area.height), 0)
    return []
  }
}

/// Where a shell would open: in the row that is selected, or whose details are open.
enum ShellTarget: Equatable {
  case pod(ObjectKey)
  /// The selected machine, or that of the selected component or etcd member.
  case machine(String)

  init?(_ context: LayerContext) {
    let row = context.subject
    if let object = context.reference(of: row), object.kind == .pod {
      self = .pod(object.key)
      return
    }
    switch row {
    case .node(let name)?, .member(let name)?, .control(_, let name)?: self = .machine(name)
    case .object(.node, let key)?: self = .machine(key.name)
    case .host(let name)?:
      guard let host = context.timeline.world.host(named: name), host.isInCluster,
        host.role != .loadBalancer
      else { return nil }
      self = .machine(name)
    default: return nil
    }
  }
}

extension Key {
  private static let sequences: [SpecialKey: String] = [
    .enter: "\r", .tab: "\t", .backspace: "\u{7F}", .up: "\u{1B}[A", .down: "\u{1B}[B",
    .right: "\u{1B}[C", .left: "\u{1B}[D", .home: "\u{1B}[H", .end: "\u{1B}[F",
    .delete: "\u{1B}[3~",
  ]

  /// What a terminal sends for the key; empty if the pod's line editor has no use for it.
  fileprivate var terminalText: String {
    switch self {
    case .paste(let text): text
    case .special(let key, _): Self.sequences[key] ?? ""
    case .character(let scalar, let modifiers):
      modifiers.contains(.ctrl)
        ? String(Unicode.Scalar(UInt8(scalar.value & 0x1F))) : String(scalar)
    default: ""
    }
  }
}
