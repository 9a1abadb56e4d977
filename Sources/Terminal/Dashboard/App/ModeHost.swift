import Engine
import Inspection
import KubeAPI
import Lessons
import Session
import TerminalCore

/// Gives keys to the modes, and carries out what they ask for.
extension AppState {
  /// Returns false if no mode takes the key.
  mutating func offerToModes(_ key: Key) -> Bool {
    for var mode in modes.stack(in: self) {
      let actions = mode.handle(key, in: self)
      modes.store(mode)
      guard let actions else { continue }
      perform(actions)
      let goesOn = actions.contains { if case .passOn = $0 { true } else { false } }
      if !goesOn { return true }
    }
    return false
  }

  /// Lets one mode act outside its table of keys.
  mutating func withMode<Kind: Mode>(
    _ path: WritableKeyPath<Modes, Kind>, _ body: (inout Kind, AppState) -> [ModeAction]
  ) {
    var mode = modes[keyPath: path]
    let actions = body(&mode, self)
    modes[keyPath: path] = mode
    perform(actions)
  }

  mutating func perform(_ actions: [ModeAction]) {
    for action in actions {
      switch action {
      case .say(let text, let role): say(text, role)
      case .send(let command): send(command)
      case .apply(let intent): apply(intent)
      case .ask(let text):
        ask(.command)
        type(.paste(text))
      case .confirm(let question): overlays.append(.question(question))
      case .openSheet(let content, let title, let lines): openSheet(content, title, lines)
      case .openMenu(let topic): open(topic)
      case .closeTopOverlay: _ = overlays.popLast()
      case .closeOverlays: overlays = []
      case .hideCommandLog: commandLog.isVisible = false
      case .clearNotice: notice = nil
      case .selectNode(let name): selectNode(name)
      case .readRows: readRows()
      case .completeInShell: if !completeInShell() { send(.typeInShell(Array("\t".utf8))) }
      case .passOn: break
      }
    }
  }

  private mutating func selectNode(_ name: String) {
    guard screen == .overview else { return }
    focus = .nodes
    modes.lesson.showsSelection = true
    cursors[.nodes].id = .node(name)
    settleCursors()
  }

  /// Says once, when a mode starts, which of the user's own keys it takes.
  mutating func announceReservedKeys() {
    guard keys.isChanged, session.hasScreen else { return }
    let stack = modes.stack(in: self)
    let notices = stack.filter { !modes.announced.contains($0.name) }.compactMap {
      $0.reservationNotice(in: self)
    }
    // A role's keys come and go with its view.
    modes.announced = Set(stack.map(\.name)).union(modes.announced.intersection([RoleMode.name]))
    if !notices.isEmpty { say(notices.joined(separator: " "), .warn) }
  }

  /// - Parameter risk: `typingAtRisk` before a change that the user's keys did not ask for.
  mutating func guardTyping(ifLost risk: TypingGuard.Cause?) {
    guard let risk, risk != typingAtRisk else { return }
    guardTyping(because: risk)
  }

  package mutating func guardTyping(because cause: TypingGuard.Cause) {
    guard session.hasScreen, !isInShell else { return }
    modes.typingGuard = TypingGuard(cause: cause)
    modes.shell.typedAhead = ""
  }

  /// If one of these keys would have opened a line, the keys that follow are meant as its text.
  package mutating func noteDropped(_ dropped: [Key]) {
    if prompt == nil, TypingGuard.opensLine(dropped, keys) { guardTyping(because: .keysDropped) }
  }

  public mutating func play(_ player: LessonPlayer) { updateSession { $0.play(player) } }
}

/// What the rest of the dashboard needs to know about the modes.
extension AppState {
  public var lesson: LessonPlayer? { session.lesson }
  package var quiz: Quiz? { modes.quiz.quiz }
  var podShell: PodShell? { session.podShell }
  var isOnCall: Bool { session.isOnCall }
  var sceneStage: Scene.Stage? { modes.lesson.stage(in: self) }
  var playedRole: PlayedRole? { RoleMode.playedRole(in: self) }

  /// Whether the screen must keep the next step to itself.
  var isQuizzing: Bool { modes.quiz.quiz != nil }
  /// While a question is open, nothing on the screen may forecast its answer.
  var hidesForecasts: Bool { lesson?.isAsking == true || isQuizzing }
  var isBlind: Bool { lesson?.hidesCluster ?? isOnCall }

  var isShellOpen: Bool { podShell != nil && podShell?.ending == nil }
  var isShellOpening: Bool { command.map { !$0.isFinished && $0.opensTerminal } ?? false }
  var isInShell: Bool {
    podShell != nil && modes.shell.isFocused && overlays.isEmpty && prompt == nil
  }

  /// What to say if the place that takes the user's text closes; nil if keys are not text. The
  /// command line is not among these places, because only the user closes it.
  var typingAtRisk: TypingGuard.Cause? {
    if context == .menu { return .menuClosed }
    if modes.shell.isFocused && podShell != nil || isShellOpening { return .shellClosed }
    return modes.drill.typesWithoutColon && isOnCall ? .drillEnded : nil
  }

  /// Whether the intent would show what a drill or a blind scene hides.
  func isHidden(_ intent: Intent) -> Bool {
    guard !isOnCall else { return OnCall(state: self).refuses(intent) }
    return isBlind && BlindScreen.hides(intent, in: self)
  }
}
