import Basics
import Engine
import TerminalCore

extension AppState {
  /// The context that keys count in now.
  var context: KeyMap.Context {
    switch overlays.last {
    case nil: .main
    case .sheet: .popup
    case .question: .question
    case .menu: .menu
    }
  }

  /// Takes a key: text for the prompt, else what the key map says.
  public mutating func handle(_ key: Key) {
    let key = inBody(key)
    switch key {
    case .resize, .focus: return
    case .hangup:
      wish = .quit
      return
    default: isNew = false
    }
    if prompt == nil, topSheet?.content == .message {
      if case .mouse = key { return }
      overlays.removeLast()
      if key == .escape || key == .enter { return }
    }
    if prompt == nil, let plain = key.behindEscape, keys.intent(key, in: context) == nil {
      // Esc and a key that came at once, as over a slow link: two keys.
      handle(.escape)
      return handle(plain)
    }
    notice = nil
    if prompt != nil {
      if key == .ctrl("z") { wish = .suspend } else { reduce(.typed(key)) }
      return
    }
    if context == .menu {
      switch key {
      case .ctrl("z"): wish = .suspend
      case .ctrl("c"): wish = .quit
      default: menuKey(key)
      }
      return settleCursors()
    }
    if case .paste = key { return }
    guard let intent = keys.intent(key, in: context) else { return refuse(key) }
    reduce(intent)
  }

  /// In big mode the mouse points at a picture that is spread: the key as if it were not.
  private func inBody(_ key: Key) -> Key {
    guard isBig, case .mouse(var mouse) = key,
      BigScreen.fits(width: screenSize.width, height: screenSize.height)
    else { return key }
    mouse.position = BigScreen.inner(mouse.position, height: screenSize.height)
    return .mouse(mouse)
  }

  /// What to press instead of a key that means nothing here.
  private mutating func refuse(_ key: Key) {
    if case .mouse = key { return }
    if context == .question { say("y does it, Esc leaves it", .warn) }
    if context == .popup, let meant = keys.intent(key, in: .main) {
      let title = keys.entries.first { $0.intent == meant }?.title
      say("Esc first\(title.map { ", then: \($0)" } ?? "")", .warn)
    }
    if context == .main, keys.intent(key, in: .popup) == .runWithout {
      say("w first: its answer names what was done, which can be left out", .warn)
    }
  }

  /// Does what a person wants.
  public mutating func reduce(_ intent: Intent) {
    let insists = wasToldOfSetup
    // A click on a hint is the key it stands for, and comes back here as that.
    if case .click = intent {} else { wasToldOfSetup = false }
    switch intent {
    case .toggleRun: toggleRun()
    case .tick: stepTime(.milliseconds(100))
    case .nextEvent: stepEvent()
    case .nextWrite where isSearching, .nextReconcile where isSearching,
      .nextMoment where isSearching:
      break
    case .nextReconcile: pursue(.reconcile(Search(from: self)))
    case .nextWrite: pursue(.write(Search(from: self)))
    case .nextMoment:
      refresh()
      pursue(.moment(Moments(timeline.world), Search(from: self)))
    case .faster: setSpeed(speed.faster)
    case .slower: setSpeed(speed.slower)
    case .rewind: rewind(.seconds(10))
    case .forward: pursue(.time(destination + .seconds(10)))
    case .focus(let pane): focus = pane
    case .view(let screen): show(screen)
    case .sort: sort()
    case .columns: nextColumns()
    case .reverseSort: reverseSort()
    case .arrange: arrange()
    case .fold: fold()
    case .changeBefore: jumpToChange(isForward: false, insists: insists)
    case .changeAfter: jumpToChange(isForward: true)
    case .message(let deed): doMessage(deed)
    case .focusNext: moveFocus(1)
    case .focusPrevious: moveFocus(-1)
    case .move(let direction): move(direction)
    case .scroll(let scroll): self.scroll(scroll)
    case .zoom: isZoomed.toggle()
    case .open: open()
    case .back: back()
    case .failOrHeal: failOrHeal()
    case .healAll: healAll()
    case .why: why()
    case .runWithout: runWithout()
    case .doStep: doStep()
    case .help: toggleHelp()
    case .prompt: ask(.command)
    case .faultMenu: openFaultMenu()
    case .broken: open(.broken)
    case .palette: open(.palette)
    case .themes: open(.themes)
    case .big: toggleBig()
    case .filter: askFilter()
    case .copy: copy()
    case .edit: edit()
    case .mark: mark("")
    case .marks: open(.marks)
    case .goTo(let tick): jump(to: tick)
    case .goToIn(let branch, let tick): jump(to: tick, in: branch)
    case .branches: open(.branches)
    case .switchBranch(let id): switchBranch(id)
    case .compareBranches(let a, let b): compareBranches(a, b)
    case .nextTheme: nextTheme()
    case .confirm: confirm()
    case .suspend: wish = .suspend
    case .quit: wish = .quit
    case .click(let point): click(point)
    case .menuAt(let point):
      guard overlays.isEmpty, row(at: point) != nil else { return }
      click(point)
      openFaultMenu()
    case .drag(let point): drag(point)
    case .slowMotion: toggleSlowMotion()
    case .typed(let key): type(key)
    case .submit(let line): submit(line)
    }
    settleCursors()
  }

  /// What the person wants of the program itself; asked for once, it is forgotten.
  public mutating func takeWish() -> Wish? {
    defer { wish = nil }
    return wish
  }

  // MARK: Time

  private mutating func toggleRun() {
    if isBooting {
      startsPaused.toggle()
      return say(startsPaused ? "it will stand still once it is up" : "it will run once it is up")
    }
    guard pursuit == nil else { return pause() }
    isRunning.toggle()
    meter.restart()
  }

  private mutating func stepTime(_ span: TimeSpan) {
    guard !isBooting else { return }
    pause()
    timeline.advance(to: timeline.now + span)
    afterTime()
  }

  mutating func pursue(_ goal: Pursuit) {
    guard !isBooting else { return }
    pause()
    pursuit = goal
  }

  mutating func pause() {
    isRunning = false
    pursuit = nil
    meter.restart()
  }

  mutating func setSpeed(_ new: Speed) {
    speed = new
    meter.restart()
    say("speed \(new.text)" + (isRunning ? "" : ", once it runs: space"))
  }

  private mutating func rewind(_ span: TimeSpan) {
    guard !isBooting else { return }
    pause()
    if timeline.now == timeline.start { return say("this is the beginning") }
    goBack(to: timeline.now - span)
  }

  private mutating func nextTheme() {
    guard !themeNames.isEmpty else { return }
    let index = themeNames.firstIndex(of: themeName) ?? themeNames.count - 1
    themeName = themeNames[(index + 1) % themeNames.count]
    say("theme \(themeName)")
  }
}

extension Key {
  /// What was pressed with alt held, which is what a terminal sends for Esc and that key.
  fileprivate var behindEscape: Key? {
    switch self {
    case .character(let scalar, let modifiers) where modifiers.contains(.alt):
      .character(scalar, modifiers.subtracting(.alt))
    case .special(let key, let modifiers) where modifiers.contains(.alt) && key != .escape:
      .special(key, modifiers.subtracting(.alt))
    default: nil
    }
  }
}
