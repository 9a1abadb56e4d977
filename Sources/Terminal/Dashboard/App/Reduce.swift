import Basics
import Engine
import Screens
import SessionInterface
import TerminalCore

extension AppState {
  /// The current key context, which depends on the topmost overlay.
  var context: KeyMapEntry.Context { overlays.keyContext }

  /// Updates the view for a key and returns what the session has to do. Never changes the world.
  package mutating func reduce(_ key: Key) -> [SessionCommand] {
    let line = ScreenClicks(state: self).command(at: key)
    guard line == nil else {
      ask(.command, text: line ?? "")
      return takeCommands()
    }
    let meaning = ScreenClicks(state: self).meaning(at: key)
    take(ScreenClicks(state: self).translate(key))
    // A click that does nothing but select also explains the word under it.
    if let meaning, commands.isEmpty, overlays.isEmpty, notice == nil { say(meaning) }
    return takeCommands()
  }

  /// Adds a command to the reducer's result.
  mutating func send(_ command: SessionCommand) { commands.append(command) }

  package mutating func takeCommands() -> [SessionCommand] {
    defer { commands = [] }
    return commands
  }

  mutating func take(_ key: Key) {
    switch key {
    case .resize, .focus: return
    // A release means nothing, and must not remove what its press has said.
    case .mouse(let mouse) where mouse.action == .release: return
    case .hangup: return effects.append(.quit)
    case .unreadable(let problem):
      // Only an error shows through the list of completions.
      return say(IgnoredInput.notice(for: problem), prompt == nil ? .warn : .error)
    case .redraw where !isInTerminal && keys.intent(key, in: context) == nil: return
    default: isNew = false
    }

    if !isTyping, let plain = key.withoutAlt, keys.intent(key, in: context) == nil {
      return takeAlt(key, as: plain)
    }
    let isText = isTyping || (overlays.last as? Menu)?.search != nil
    dispatch(key)
    // The user goes on to type the line, whether it has opened or not.
    if !isText, !isTyping, let cause = TypingGuard.Cause(refusing: keys.intent(key, in: .main)) {
      guardTyping(because: cause)
    }
  }

  /// Over a slow link, Esc and the next key can arrive together, and look like Alt with that key. But
  /// a Mac's terminal also sends Option-Right as Alt-f, so only a harmless key is taken that way.
  private mutating func takeAlt(_ key: Key, as plain: Key) {
    let isHarmless =
      switch keys.intent(plain, in: .main) {
      case .view?, .prompt?, .filter?, .help?: true
      case .move?, .scroll?: plain.text.isEmpty
      default: false
      }
    guard isHarmless else { return say(IgnoredInput.notice(for: key), .warn) }
    take(.escape)
    take(plain)
  }

  private mutating func dispatch(_ key: Key) {
    notice = nil
    if key == .pageDown, sessionView.lesson?.lesson.isStepped == true { clearWayForClicker() }
    if offerToLayers(key) { return settleCursors() }
    if key == .ctrl("c"), let actions = CommandOutput(context: layerContext).interruption {
      return perform(actions)
    }
    if case .paste = key { return say(IgnoredInput.paste, .warn) }
    guard let intent = keys.intent(key, in: context) else { return refuse(key) }
    if overlays.isEmpty, let spare = keys.spareIntent(key),
      spare == .logs && meansLogs || !openScreen.uses(intent, ScreenContext(self))
    {
      return apply(spare)
    }
    switch intent {
    case .move, .click, .menuAt, .focusNext, .failOrHeal: modes.lesson.showsSelection = true
    default: break
    }
    if case .move = intent, timeline.world.isPlanted(.selectingMovesClock) {
      send(.step(.milliseconds(1)))
    }
    if case .move(let direction) = intent {
      if goesThroughMachines(key, direction) {
        selectOwnMachine()
      } else if moveInPicture(direction) {
        return
      }
    }
    apply(intent)
    if let habit = habit(of: key) {
      say([notice?.text, habit.advice].compactMap(\.self).joined(separator: "; "))
    }
  }

  /// `j` and `k` go to the next machine, whereas Down enters its card.
  private func goesThroughMachines(_ key: Key, _ direction: Intent.Direction) -> Bool {
    guard case .character = key, direction == .up || direction == .down else { return false }
    return screen == .overview && (focus == .nodes || isInsideMachine)
  }

  /// Whether `l` shows a log, and does not move right. In History and Beliefs, a row has a cursor
  /// that moves sideways.
  var meansLogs: Bool {
    guard ![.history, .beliefs].contains(screen), focus != .actions else { return false }
    if openScreen is any ListScreen { return ObjectCommands(context: layerContext).hasLogs }
    return reference(of: selectedRow)?.kind == .pod
  }

  /// Whether keys are text at the moment.
  private var isTyping: Bool {
    prompt != nil || isInTerminal || isShellOpening || modes.typingGuard.cause != nil
  }

  /// Tells the user what to press instead of a key that is not bound in this context.
  private mutating func refuse(_ key: Key) {
    if case .mouse = key { return }

    let resting = layers.compactMap { ($0 as? any Mode)?.title(ofResting: key, in: layerContext) }
    if let title = resting.first { return say("not possible now: " + title, .warn) }
    if context == .popup, let meant = keys.intent(key, in: .main) {
      let title = keys.entries.first { $0.intent == meant }?.title
      return say("press Esc first\(title.map { ", then: \($0)" } ?? "")", .warn)
    }
    if let habit = habit(of: key) {
      return say(IgnoredInput.notice(for: key, advice: habit.advice), .warn)
    }
    if context == .main, keys.intent(key, in: .popup) == .runWithout {
      return say("Press w, then press r to replay without the cause", .warn)
    }
    say(IgnoredInput.notice(for: key, advice: "press ? for the keys"), .warn)
  }

  package mutating func apply(_ intent: Intent) {
    if let refusal = layerContext.refusal(of: intent) { return say(refusal, .warn) }
    let entersSetup = didReachSetup
    // Don't reset this on a click: a click on a hint calls `apply` again with the hint's intent.
    if case .click = intent {} else { didReachSetup = false }
    if overlays.isEmpty ? offerToScreen(intent) : offerToOverlay(intent) { return settleCursors() }
    if let output = overlays.last as? OutputSheet { act { output.makeWay(for: intent, in: $0) } }
    switch intent {
    case .toggleRun: send(.toggleRun)
    case .tick: send(.step(.milliseconds(100)))
    case .nextEvent: send(.nextEvent)
    case .nextReconcile: send(.nextReconcile)
    case .nextWrite: send(.nextWrite)
    case .nextMoment where isQuizzing: withMode(\.quiz) { quiz, _ in quiz.goOn() }
    case .nextMoment:
      closeLongOutput()
      send(.nextStep)
    case .skipToEnding:
      closeLongOutput()
      send(.skipToEnding)
    case .slowMotion: openSlowMotion()
    case .faster: send(.changePace(1))
    case .slower: send(.changePace(-1))
    case .undo where status.isShellOpen, .redo where status.isShellOpen,
      .startOver where status.isShellOpen:
      say(
        isInTerminal ? "leave the shell with exit first" : "close the shell with Esc first", .warn)
    case .undo: send(.undo)
    case .redo: send(.redo)
    case .startOver: send(.startOver)
    case .rewind: send(.rewind(.seconds(10)))
    case .forward: send(.forward(.seconds(10)))
    case .focus(let pane): focus = pane
    case .view(let screen): visit(screen)
    case .views: perform([.openMenu(.views)])
    case .screenKey where intent == HistoryScreen.toggle: show(.history)
    case .screenKey where intent == OverviewScreen.toggle:
      show(.overview)
      if self[OverviewScreen.self].layout != .application { _ = offerToScreen(intent) }
    case .screenKey:
      let owner = ScreenID.screens.first { $0.bindings.contains { $0.intent == intent } }
      if let entry = owner?.bindings.first(where: { $0.intent == intent }), let view = owner?.id {
        say("\(entry.title): open the \(view.title) view first (\(view.key))")
      }
    case .columns: say("columns can be changed in a table of objects, such as the Pods view (4)")
    case .arrange: say("this view has only one layout")
    case .fold: say("nothing can be folded here")
    case .changeBefore: send(.previousChange(entersSetup: entersSetup))
    case .changeAfter: send(.nextChange)
    case .focusNext where screen.panes.count == 1,
      .focusPrevious where screen.panes.count == 1:
      say("this view has only one pane")
    case .focusNext: moveFocus(1)
    case .focusPrevious: moveFocus(-1)
    case .move(let direction): move(direction)
    // A clicker steps through the story. Only the list of actions has pages in the picture.
    case .scroll(.pageDown) where isSteppedByPages: send(.nextStep)
    case .scroll(.pageUp) where isSteppedByPages: send(.previousChange(entersSetup: entersSetup))
    case .scroll(let scroll): self.scroll(scroll)
    case .zoom:
      isZoomed.toggle()
      // Most tables fill the view already.
      if isZoomed, openScreen is any ListScreen { say("zoomed: only the table is shown") }
    case .open: open()
    case .back: back()
    case .failOrHeal: act { FaultActions(context: $0).failOrHeal() }
    case .healAll: act { FaultActions(context: $0).healAll() }
    case .why: why()
    case .whyCluster: act { WhyAnswers(context: $0).openForCluster() }
    case .whatIf: act(WhatIfSheet.open)
    case .runWithout: say("Press w, then press r to replay without the cause")
    case .doStep: perform(offeredTrial.map(FaultActions.run) ?? [.send(.doScenarioStep)])
    case .help where overlays.isEmpty:
      perform([.open(FirstKeysSheet(KeysHere(self), in: layerContext))])
    case .help: act(HelpSheet.open)
    case .words: perform([Words(on: self).sheet])
    case .quiz: withMode(\.quiz) { $0.toggle(in: $1) }
    case .role: withMode(\.role) { $0.toggle(in: $1) }
    case .takeRole(let role):
      modes.quiz.quiz = nil
      withMode(\.role) { mode, _ in mode.take(role) }
    case .commandLog:
      updateCommandLog()
      act { [.open(LogSheet(in: $0))] }
    case .prompt: ask(.command)
    case .faultMenu: act { FaultMenu(context: $0).open() }
    case .broken: perform([.openMenu(.broken)])
    case .nodeMenu: perform([.openMenu(.nodes)])
    case .scale(let change): act { [ScaleKeys(context: $0).scale(by: change)] }
    case .turnLoad(let isUp): act { [LoadCommand(context: $0).turn(isUp: isUp)] }
    case .lesson(let argument): act { [LessonMode.command(argument, in: $0)] }
    case .palette: perform([.openMenu(.palette)])
    case .themes: perform([.openMenu(.themes)])
    case .big: toggleBig()
    case .filter: askForFilter()
    case .copy: copy()
    case .edit: act { ObjectCommands(context: $0).edit() }
    case .logs: act { ObjectCommands(context: $0).logs() }
    case .describe: act { ObjectCommands(context: $0).describe() }
    case .workstation: openTerminal()
    case .leaveShell where !status.isShellOpen: say("no shell is open")
    case .podShell, .leaveShell: withMode(\.terminal) { $0.enterShell($1) }
    case .mark: send(.mark(""))
    case .marks: perform([.openMenu(.marks)])
    case .goTo(let tick): send(.jump(tick))
    case .goToIn(let branch, let tick): send(.jumpInBranch(branch, tick))
    case .branches: perform([.openMenu(.branches)])
    case .switchBranch(let id): send(.switchBranch(id))
    case .compareBranches(let a, let b): send(.compareBranches(a, b))
    case .nextTheme: nextTheme()
    case .confirm: say("there is nothing to confirm")
    case .shell: effects.append(.shell)
    case .suspend: effects.append(.suspend)
    case .quit: effects.append(.quit)
    case .click(let point): click(point)
    case .menuAt(let point): openMenu(at: point)
    case .guidedPace: send(.toggleGuidedPace)
    case .typed(let key): withMode(\.prompt) { $0.type(key, in: $1) }
    case .submit(let line): submit(line)
    }
    settleCursors()
  }

  private mutating func nextTheme() {
    guard !themeNames.isEmpty else { return }
    let index = themeNames.firstIndex(of: themeName) ?? themeNames.count - 1
    themeName = themeNames[(index + 1) % themeNames.count]
    say("theme \(themeName)")
  }
}

extension Key {
  /// This key without Alt, or nil if Alt is not held. Terminals send Alt plus a key as Esc followed
  /// by that key.
  fileprivate var withoutAlt: Key? {
    switch self {
    case .character(let scalar, let modifiers) where modifiers.contains(.alt):
      .character(scalar, modifiers.subtracting(.alt))
    case .special(let key, let modifiers) where modifiers.contains(.alt) && key != .escape:
      .special(key, modifiers.subtracting(.alt))
    default: nil
    }
  }
}
