import Engine
import KubeAPI
import Lessons
import Screens
import SessionInterface
import TerminalCore

/// Gives keys to the layers, and carries out what they ask for.
extension AppState {
  var layerContext: LayerContext { LayerContext(self) }

  /// The active modes and the topmost overlay, from the top.
  var layers: [any Layer] {
    let active = modes.stack(in: layerContext)
    guard let overlay = overlays.last else { return active }
    return active.filter { $0.level > overlay.level } + [overlay]
      + active.filter { $0.level < overlay.level }
  }

  /// Returns false if no layer takes the key.
  mutating func offerToLayers(_ key: Key) -> Bool {
    for var layer in layers {
      let actions = layer.handle(key, in: layerContext)
      if let overlay = layer as? any Overlay { overlays[overlays.count - 1] = overlay }
      if let mode = layer as? any Mode { modes.store(mode) }
      guard let actions else { continue }
      perform(actions)
      if !actions.contains(where: \.passesOn) { return true }
    }
    return false
  }

  /// Offers an intent to the topmost overlay. Returns whether that settles it.
  mutating func offerToOverlay(_ intent: Intent) -> Bool {
    guard var overlay = overlays.last else { return false }
    let actions = overlay.handle(intent, in: layerContext)
    overlays[overlays.count - 1] = overlay
    perform(actions ?? [])
    return actions != nil
  }

  /// Carries out what follows from the context, which has gone by then.
  mutating func act(_ decide: (LayerContext) -> [LayerAction]) {
    let actions = decide(layerContext)
    perform(actions)
  }

  mutating func withCommandLog(_ body: (inout CommandLog, LayerContext) -> [LayerAction]) {
    var log = commandLog
    let actions = body(&log, layerContext)
    commandLog = log
    perform(actions)
  }

  /// Lets one mode act outside its table of keys.
  mutating func withMode<Kind: Mode>(
    _ path: WritableKeyPath<Modes, Kind>, _ body: (inout Kind, LayerContext) -> [LayerAction]
  ) {
    var mode = modes[keyPath: path]
    let actions = body(&mode, layerContext)
    modes[keyPath: path] = mode
    perform(actions)
  }

  mutating func perform(_ actions: [LayerAction]) {
    for action in actions {
      switch action {
      case .say(let text, let role): say(text, role)
      case .send(.cancelScript):
        modes.terminal.session.dropHeld()
        send(.cancelScript)
      case .send(let command): send(command)
      case .effect(let effect): effects.append(effect)
      case .apply(let intent): apply(intent)
      case .press(let key): take(key)
      case .ask(let text) where hasTerminal:
        overlays = []
        modes.terminal.focus(typing: text)
      case .ask(let text):
        ask(.command)
        withMode(\.prompt) { $0.type(.paste(String(text.trimmingPrefix(":"))), in: $1) }
      case .prompt(let kind, let text): ask(kind, text: text)
      case .enter(let lines): enter(lines)
      case .narrow(let text): narrow(to: text)
      case .open(let overlay): overlays.append(overlay)
      case .openMenu(let topic): act { Menu.open(topic, in: $0) }
      case .openDetails(let row): openDetails(of: row)
      case .openList(let settings): openList(settings, isDeeper: true)
      case .closeMenus: while overlays.last is Menu { overlays.removeLast() }
      case .closeTopOverlay: _ = overlays.popLast()
      case .closeOverlays: overlays = []
      case .hideCommandLog: commandLog.isVisible = false
      case .clearNotice: notice = nil
      case .startWhatIf(let analysis):
        whatIf = analysis
        effects.append(.whatIf)
      case .stopWhatIf: whatIf = nil
      case .setTheme(let name): themeName = name
      case .setLayout(let layout): self[OverviewScreen.self].layout = layout
      case .focus(let pane): focus = pane
      case .select(let pane, let index):
        focus = pane
        select(pane, index: index)
      case .arrange(let intents): arrange(intents)
      case .pointAtFocus: withMode(\.lesson) { $0.pointAtFocus(in: $1) }
      case .slowMotion(let subject, let isKept): openSlowMotion(subject, keeping: isKept)
      case .selectNode(let name): selectNode(name)
      case .readRows: readRows()
      case .remember(let line): remember([line])
      case .closeTerminal: closeTerminal()
      case .passOn: break
      }
    }
  }

  private mutating func arrange(_ intents: [Intent]) {
    let queued = takeCommands()
    for intent in intents { apply(intent) }
    commands = queued
    notice = nil
    modes.lesson.view = homeScreen
  }

  private mutating func selectNode(_ name: String) {
    guard screen == .overview else { return }
    focus = .nodes
    modes.lesson.showsSelection = true
    cursors[.nodes].id = .node(name)
    settleCursors()
  }

  /// Says once, when a mode starts, which of the user's own keys it takes.
  package mutating func announceReservedKeys() {
    guard keys.isChanged, hasScreen else { return }
    let context = layerContext
    let stack = modes.stack(in: context)
    let notices = stack.filter { !modes.announced.contains($0.name) }.compactMap {
      $0.reservationNotice(in: context)
    }
    // A role's keys come and go with its view.
    modes.announced = Set(stack.map(\.name)).union(modes.announced.intersection([RoleMode.name]))
    if !notices.isEmpty { say(notices.joined(separator: " "), .warn) }
  }

  /// - Parameter risk: `typingAtRisk` before a change that the user's keys did not ask for.
  package mutating func guardTyping(ifLost risk: TypingGuard.Cause?) {
    guard let risk, risk != typingAtRisk else { return }
    guardTyping(because: risk)
  }

  package mutating func guardTyping(because cause: TypingGuard.Cause) {
    guard hasScreen, !isInTerminal else { return }
    modes.typingGuard = TypingGuard(cause: cause)
    modes.terminal.typedAhead = ""
  }

  /// If one of these keys would have opened a line, the keys that follow are meant as its text.
  package mutating func noteDropped(_ dropped: [Key]) {
    if prompt == nil, TypingGuard.opensLine(dropped, keys) { guardTyping(because: .keysDropped) }
  }
}

/// What the rest of the dashboard needs to know about the modes.
extension AppState {
  public var lesson: LessonPlayer? { sessionView.shownLesson }
  package var quiz: Quiz? { modes.quiz.quiz }
  var isOnCall: Bool { status.activity.isOnCall }
  package var sceneStage: Scene.Stage? {
    if status.activity.lesson?.isOnDetour == true {
      return homeScreen == modes.lesson.view && !modes.lesson.isHidden
        ? status.activity.lesson?.stageOfDetour : nil
    }
    guard let lesson,
      let whole = modes.lesson.stage(of: lesson, on: homeScreen, isUnderBanner: framing.isAbove)
    else { return nil }
    if lesson.isSolving, let finding = lesson.progress?.current?.finding {
      return whole.withholding(finding.hiddenParts)
    }
    return (lesson.phase == .intro ? lesson.scene.openingStage : sessionView.scene?.beat?.stage)
      ?? whole
  }

  /// What stands on the bottom line while that is open, or has been typed into the terminal.
  package var typedText: String? {
    let typed = modes.terminal.session.typedText
    return prompt?.text ?? (typed.isEmpty ? nil : typed)
  }
  /// Whether a lesson shows an answer for a moment, so that frames must follow each other.
  package var hasFreshAnswer: Bool { modes.lesson.hasFreshAnswer }

  /// Whether the first of these keys is a line break within text that was pasted.
  package func isPastedLineBreak(_ keys: ArraySlice<Key>) -> Bool {
    modes.prompt.isPastedLineBreak(keys)
  }

  /// Whether the screen must keep the next step to itself.
  var isQuizzing: Bool { modes.quiz.quiz != nil }
  /// While a question is open, nothing on the screen may forecast its answer.
  var hidesForecasts: Bool { lesson?.isAsking == true || isQuizzing || isPuzzling }
  /// Whether the screen must keep the cause of a trouble to itself.
  var isPuzzling: Bool { lesson?.isPuzzling == true }
  var isBlind: Bool { status.hidesCluster(in: sessionView) }

  var isShellOpening: Bool {
    status.commands.foreground.map { !$0.isFinished && $0.traits.contains(.opensTerminal) } ?? false
  }

  /// What to say if the place that takes the user's text closes; nil if keys are not text. The
  /// command line is not among these places, because only the user closes it.
  package var typingAtRisk: TypingGuard.Cause? {
    if context == .menu { return .menuClosed }
    if isInTerminal, hasTerminal { return isOnCall ? .drillEnded : .terminalClosed }
    return modes.terminal.isFocused && showsTerminal || isShellOpening ? .shellClosed : nil
  }
}
