import Engine
import KubeAPI
import Session
import TerminalCore

/// The pane of a pod's or a node's shell. While it has the focus, keys are its text.
struct ShellMode: Mode {
  static let name: String = "shell"

  var isFocused: Bool = false
  /// How many rows it is scrolled back.
  private(set) var scroll: Int = 0
  /// What has been typed for a shell that is not open yet.
  var typedAhead: String = ""
  /// A Tab that waits for the shell to echo the line before it, and the keys that have followed.
  private(set) var heldKeys: [Key] = []

  func isActive(in state: AppState) -> Bool {
    state.podShell != nil || state.isShellOpening || !typedAhead.isEmpty || !heldKeys.isEmpty
  }

  // MARK: Opening

  /// Gives it the focus, or opens one in what is selected.
  mutating func enter(_ state: AppState) -> [ModeAction] {
    guard !state.isShellOpen else {
      isFocused = true
      return state.overlays.map { _ in .apply(.back) }
    }
    switch ShellTarget(state) {
    case .pod(let key)?:
      return [.send(.run("kubectl exec -it \(key.name) -n \(key.namespace) -- sh"))]
    case .machine(let name)?: return [.send(.run("ssh " + name))]
    case nil:
      return [.say("select a pod or a node to open a shell there, or type :ssh NODE", .warn)]
    }
  }

  mutating func didOpen() -> [ModeAction] {
    let text = typedAhead
    isFocused = true
    scroll = 0
    typedAhead = ""
    let typing: [ModeAction] =
      text.isEmpty ? [] : [.clearNotice, .send(.typeInShell(Array(text.utf8)))]
    return [.closeOverlays, .hideCommandLog] + typing
  }

  /// The keys that have waited, once the shell has echoed its line.
  mutating func releaseHeldKeys(in state: AppState) -> [Key] {
    guard !state.session.isShellEchoing else { return [] }
    defer { heldKeys = [] }
    return heldKeys
  }

  // MARK: Keys

  func keys(in state: AppState) -> [ModeKey<Self>] {
    let isOn = state.isInShell
    let isOpen = isOn && state.isShellOpen
    let drill = state.session.drill
    let page = max(state.geometry.shell.height - 1, 1)
    func leave(then actions: [ModeAction]) -> (inout Self, Key) -> [ModeAction] {
      { mode, _ in
        mode.isFocused = false
        return actions
      }
    }
    let nextQuestion = drill.flatMap { player in
      player.hasNext
        ? ModeHint(
          state.isOnCall ? player.skipTitle : "Next question", label: state.label(ofReserved: "N"))
        : nil
    }
    let close = ModeAction.send(.closeShell)
    let isEnded = isOn && !isOpen
    return [
      ModeKey(
        .spare([.ctrl("n")]), "", if: isOn && drill?.isExam == true, hint: nextQuestion,
        perform: leave(then: [.passOn])),
      ModeKey(
        .spare([.ctrl("g")]), "", if: isOn && drill != nil && !state.isOnCall,
        hint: drill?.isSealed == false ? ModeHint("Report") : nil, perform: leave(then: [.passOn])),
      ModeKey(
        .intent(.leaveShell), "Back to the dashboard", if: isOpen, hint: ModeHint("Dashboard"),
        perform: leave(then: [])),
      ModeKey(.spare([.enter]), "", if: isEnded, hint: ModeHint("Close"), close),
      ModeKey(.spare([.escape, .ctrl("c"), .ctrl("d")]), "", if: isEnded, close),
      ModeKey(.intent(.leaveShell), "", if: isEnded, close),
      ModeKey(.intent(.prompt), "", if: isEnded, close, .passOn),
      ModeKey(.spare([.ctrl("c")]), "", if: isOpen && state.podShell?.opening != nil, close),
      ModeKey(.spare([.ctrl("d")]), "Exit", if: isOpen, hint: ModeHint("Exit")) { $0.type($1) },
      ModeKey(.spare([.ctrl("c")]), "Interrupt", if: isOpen, hint: ModeHint("Interrupt")) {
        $0.type($1)
      },
      ModeKey(
        .spare([.pageUp, .pageDown]), "Scroll", if: isOn,
        hint: ModeHint("Scroll", label: "PgUp PgDn")
      ) { $0.scroll(by: $1 == .pageUp ? page : -page, in: state) },
    ]
  }

  func hint(for intent: Intent, in state: AppState) -> ModeHint.Change {
    state.isInShell ? .drop : .keep
  }

  mutating func handle(_ key: Key, in state: AppState) -> [ModeAction]? {
    if hold(key, in: state) { return [] }
    guard state.prompt == nil else { return nil }
    if let actions = keepForLater(key, in: state) { return actions }
    guard state.podShell != nil else { return nil }
    // A popup that has opened over it, such as the output of a teacher's command, gives way to typing.
    let uncovers = isFocused && state.context == .popup && !key.terminalText.isEmpty
    if uncovers { return [.closeOverlays] + (state.isShellOpen ? type(key) : []) }
    guard state.overlays.isEmpty else { return nil }
    let intent = state.keys.intent(key, in: .main)
    if case .click(let point) = intent { isFocused = state.geometry.shell.contains(point) }
    guard isFocused else {
      guard !state.isShellOpen, key.name != nil else { return nil }
      return [.send(.closeShell)] + (key == .escape ? [] : [.passOn])
    }
    if case .mouse = key {
      guard case .scroll(.lines(let count)) = intent else { return [] }
      return scroll(by: -count, in: state)
    }
    // Once it has ended, the rest of what was being typed must not act as the dashboard's keys.
    return lookUp(key, in: state) ?? (state.isShellOpen ? type(key) : [])
  }

  private mutating func type(_ key: Key) -> [ModeAction] {
    scroll = 0
    return [key == .tab ? .completeInShell : .send(.typeInShell(Array(key.terminalText.utf8)))]
  }

  /// The line is read from the shell's echo, so Tab waits for that, and later keys wait for Tab.
  private mutating func hold(_ key: Key, in state: AppState) -> Bool {
    if key == .ctrl("c") { heldKeys = [] }
    let isOnNode = state.isInShell && state.podShell?.isOnNode == true
    guard key == .tab && isOnNode && state.session.isShellEchoing || !heldKeys.isEmpty else {
      return false
    }
    heldKeys.append(key)
    return true
  }

  /// Keeps what is typed while a shell opens. If it fails to, the rest of the line is dropped.
  private mutating func keepForLater(_ key: Key, in state: AppState) -> [ModeAction]? {
    guard state.isShellOpening || !typedAhead.isEmpty else { return nil }
    if case .mouse = key { return nil }
    if [.escape, .ctrl("c"), .ctrl("z")].contains(key) {
      typedAhead = ""
      return nil
    }
    guard state.isShellOpening else {
      if key == .enter { typedAhead = "" }
      return [
        .say(
          "The shell did not open, so what you typed is dropped. Esc returns to the keys.", .warn)
      ]
    }
    typedAhead += key.terminalText
    return [.say("The shell is not open yet, and will get what you type. Esc cancels.")]
  }

  private mutating func scroll(by change: Int, in state: AppState) -> [ModeAction] {
    let wanted = scroll + change
    let area = state.geometry.shell
    let rows = state.podShell?.scrollback.rows(last: wanted + area.height, columns: area.width).rows
    scroll = max(min(wanted, (rows?.count ?? 0) - area.height), 0)
    return []
  }
}

/// Where a shell would open: in the row that is selected, or whose details are open.
enum ShellTarget: Equatable {
  case pod(ObjectKey)
  /// The selected machine, or that of the selected component or etcd member.
  case machine(String)

  init?(_ state: AppState) {
    var row = state.selectedRow
    if let sheet = state.topSheet {
      guard case .details(let about) = sheet.content else { return nil }
      row = about
    }
    if let object = state.reference(of: row), object.kind == .pod {
      self = .pod(object.key)
      return
    }
    switch row {
    case .node(let name)?, .member(let name)?, .control(_, let name)?: self = .machine(name)
    case .object(.node, let key)?: self = .machine(key.name)
    case .host(let name)?:
      guard let host = state.timeline.world.host(named: name), host.isInCluster,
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
