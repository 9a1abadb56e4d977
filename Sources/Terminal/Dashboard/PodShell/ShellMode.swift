import Engine
import KubeAPI
import Session
import TerminalCore

/// Opens the pane of a pod's or a node's shell, and gives it the keys while it has the focus.
extension AppState {
  var podShell: PodShell? { session.podShell }
  var isShellOpen: Bool { podShell != nil && podShell?.ending == nil }
  var isShellOpening: Bool { command.map { !$0.isFinished && $0.opensTerminal } ?? false }
  var isInShell: Bool { podShell != nil && isShellFocused && overlays.isEmpty && prompt == nil }

  /// The row that is selected, or whose details are open.
  private var shellRow: RowID? {
    guard let sheet = topSheet else { return selectedRow }
    return if case .details(let about) = sheet.content { about } else { nil }
  }

  /// The selected machine, or that of the selected component or etcd member.
  var selectedMachine: String? {
    switch shellRow {
    case .node(let name)?, .member(let name)?, .control(_, let name)?: name
    case .host(let name)?:
      timeline.world.host(named: name).flatMap {
        $0.isInCluster && $0.role != .loadBalancer ? name : nil
      }
    case .object(let kind, let key)? where kind == .node: key.name
    default: nil
    }
  }

  var selectedPod: (name: String, namespace: String)? {
    guard let object = reference(of: shellRow), object.kind == .pod else { return nil }
    return (object.key.name, object.key.namespace)
  }

  mutating func enterShell() {
    if isShellOpen {
      while !overlays.isEmpty { back() }
      isShellFocused = true
    } else if let pod = selectedPod {
      send(.run("kubectl exec -it \(pod.name) -n \(pod.namespace) -- sh"))
    } else if let machine = selectedMachine {
      send(.run("ssh " + machine))
    } else {
      say("select a pod or a node to open a shell there, or type :ssh NODE", .warn)
    }
  }

  mutating func showShell() {
    updateCommandLog()
    typingGuard = nil
    (overlays, commandLog.isVisible, isShellFocused, shellScroll) = ([], false, true, 0)
    guard !typedAhead.isEmpty else { return }
    let text = typedAhead
    (typedAhead, notice) = ("", nil)
    run([.typeInShell(Array(text.utf8))])
  }

  /// Keeps what is typed while a shell opens. If it fails to, the rest of the line is dropped.
  mutating func takeEarlyKey(_ key: Key) -> Bool {
    guard prompt == nil, isShellOpening || !typedAhead.isEmpty else { return false }
    if case .mouse = key { return false }
    if [.escape, .ctrl("c"), .ctrl("z")].contains(key) {
      typedAhead = ""
      return false
    }
    if isShellOpening {
      typedAhead += key.terminalText
      say("The shell is not open yet, and will get what you type. Esc cancels.")
    } else {
      if key == .enter { typedAhead = "" }
      say("The shell did not open, so what you typed is dropped. Esc returns to the keys.", .warn)
    }
    return true
  }

  /// A popup that has opened over the shell, such as the output of a teacher's command, gives way to
  /// typing.
  private mutating func uncoverShell(for key: Key) {
    guard isShellFocused, podShell != nil, context == .popup, prompt == nil else { return }
    if !key.terminalText.isEmpty { overlays = [] }
  }

  /// Returns false for a key that the dashboard handles.
  mutating func takeShellKey(_ key: Key) -> Bool {
    uncoverShell(for: key)
    guard podShell != nil, overlays.isEmpty, prompt == nil else { return false }
    let intent = keys.intent(key, in: .main)
    if case .click(let point) = intent { isShellFocused = geometry.shell.contains(point) }
    guard isShellFocused else {
      if !isShellOpen, key.name != nil { send(.closeShell) }
      return !isShellOpen && key == .escape
    }
    let page = max(geometry.shell.height - 1, 1)
    switch (key, intent) {
    case (.pageUp, _): scrollShell(by: page)
    case (.pageDown, _): scrollShell(by: -page)
    case (.mouse, .scroll(.lines(let count))): scrollShell(by: -count)
    case (.mouse, _): break
    case (.ctrl("n"), _) where session.drill?.isExam == true,
      (.ctrl("g"), _) where session.drill != nil && !isOnCall:
      isShellFocused = false
      return false
    case _ where !isShellOpen:
      // The rest of what was being typed must not act as the dashboard's keys.
      let closes = [.enter, .escape, .ctrl("c"), .ctrl("d")].contains(key)
      if closes || intent == .leaveShell || intent == .prompt { send(.closeShell) }
      return intent != .prompt
    case (_, .leaveShell): isShellFocused = false
    case (.ctrl("c"), _) where podShell?.opening != nil: send(.closeShell)
    default:
      (shellScroll, notice) = (0, nil)
      if key == .tab, completeInShell() { break }
      send(.typeInShell(Array(key.terminalText.utf8)))
    }
    return true
  }

  private mutating func scrollShell(by change: Int) {
    let (wanted, area) = (shellScroll + change, geometry.shell)
    let rows = podShell?.scrollback.rows(last: wanted + area.height, columns: area.width).rows
    shellScroll = max(min(wanted, (rows?.count ?? 0) - area.height), 0)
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
