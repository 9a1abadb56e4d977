import Basics
import Branching
import Dashboard
import Engine
import Inspection
import Lessons
import Screens
import Session
import SessionInterface
import TerminalCore
import Themes
import Troubleshooting
import WhatIf

/// The terminal operations that the dashboard needs. The real implementation uses ncurses, and
/// tests supply their own.
public protocol DashboardTerminal {
  var size: (width: Int, height: Int) { get }
  /// Waits for the next key. Returns nil on timeout; a timeout of -1 waits forever.
  func nextEvent(timeoutMilliseconds: Int) -> Key?
  func present(_ buffer: CellBuffer, cursor: Point?)
  /// Copies text to the clipboard, if the terminal supports that.
  func copy(_ text: String)
  /// Suspends the process as Ctrl-Z does, and returns when it resumes.
  func suspend()
  /// Hands the terminal to another program until it exits. Returns its exit code, or nil if it
  /// could not be started.
  ///
  /// - Parameter meanwhile: called repeatedly; returns the milliseconds until its next call, or -1.
  func run(_ words: [String], meanwhile: () -> Int) -> Int32?
  var nextFrame: FrameDemand { get }
}

/// Whether anybody would see the next frame.
public enum FrameDemand: Sendable {
  case wanted
  /// Something has arrived that will change it at once.
  case later
  case unseen
}

extension DashboardTerminal {
  public var nextFrame: FrameDemand { .wanted }
}

/// The single-threaded main loop: it handles keys, advances time and draws frames.
public struct DashboardLoop {
  public internal(set) var app: App {
    didSet { keeper.drop() }
  }
  public internal(set) var state: AppState {
    _read { yield app.state }
    _modify { yield &app.state }
  }
  public var session: ClusterSession { _read { yield app.session } }
  private var keeper: FrameKeeper = FrameKeeper()
  /// How many frames have been drawn from scratch.
  package private(set) var drawnFrames: Int = 0
  var theme: Theme
  let depth: ColorDepth
  private let isAscii: Bool
  /// User-defined themes. They override built-in themes with the same name.
  private let themes: [ThemeDefinition]
  public var files: SessionFiles = SessionFiles()
  /// Receives the command history whenever it has grown.
  public var saveHistory: (@Sendable ([String]) -> Void)?
  var savedHistory: [String] = []
  var cast: SessionCast?
  var castCover: CastCover = CastCover()
  var analysis: Analysis?
  /// Why's tests that run in the background.
  var investigations: [Investigation] = []
  /// Receives a message that names the recording files, to be printed if the program crashes.
  public var noteFiles: (@Sendable (String) -> Void)? {
    didSet { updateCrashNote() }
  }
  public var clipboard: Clipboard?
  /// What the user saved in the editor, until the command is done with it.
  var editedText: String?
  /// In a seat of a class, the effects that need a host wait here. Nil anywhere else.
  package var hostEffects: [Effect]?
  /// The keys that were read during a long search.
  private var typedAhead: [Key] = []
  private var lastDraw: UInt64 = 0
  /// Whether the state has changed since the last frame was drawn.
  private var isFramePutOff: Bool = false
  /// Whether the simulation has had no turn yet, or none since keys were answered.
  private var owesSimulation: Bool = true
  /// The previous frame's buffer, reused for the next frame. Freed memory is taken by the growing
  /// world, and faulting in new pages for each frame would take as long as drawing it.
  private var spare: CellBuffer?
  /// The theme of whoever watches this screen from elsewhere. Its colours take a while to derive.
  var viewerTheme: (name: String, isAscii: Bool, theme: Theme)?
  /// The path of the kubeconfig, if the Kubernetes API is served.
  public var kubeconfig: String?

  /// The real microseconds per frame that the simulation may use.
  static let worldBudget: UInt64 = 12_000
  /// While nothing moves, turns are this far apart, and the simulation may use most of that.
  private static let calmFrameTime: UInt64 = 100_000
  /// A whole class may sit in a scene with steps, whose clock runs while they read.
  private static let labFrameTime: UInt64 = 500_000
  private static let calmWorldBudget: UInt64 = 70_000
  /// The longest wait between two simulation turns, in real microseconds, even at a low frame rate.
  /// The other half of `longestGap` is left for the turn itself.
  private static let longestWait = SessionClock.longestGap / 2
  /// Real microseconds between two frames: 30 a second, or fewer for a slow link.
  public var frameTime: UInt64 = 33_000

  public init(
    _ app: App, depth: ColorDepth, isAscii: Bool, themes: [ThemeDefinition] = []
  ) {
    self.app = app
    savedHistory = app.state.history
    self.depth = depth
    self.isAscii = isAscii
    self.themes = themes
    theme = Self.theme(app.state.themeName, themes, depth, isAscii)
  }

  static func theme(
    _ name: String, _ own: [ThemeDefinition], _ depth: ColorDepth, _ isAscii: Bool
  ) -> Theme {
    let found = own.first { $0.name == name } ?? ThemeLibrary.theme(named: name)
    return Theme(found ?? ThemeLibrary.standard, depth: depth, ascii: isAscii)
  }

  /// Advances virtual time without refreshing the views, so that benchmarks can time the two
  /// separately.
  public mutating func pass(_ span: Basics.Span) {
    app.updateSessionUnseen { $0.pass(span) }
  }

  /// Plays a timeline from its start, at the guided pace.
  package mutating func replay(_ timeline: Timeline, from time: Tick? = nil) {
    app.updateSession { $0.replay(timeline, from: time) }
  }

  /// Refreshes the views from the world, as a frame does after the world has changed.
  public mutating func look() { state.refresh() }

  public mutating func take(_ key: Key) { app.handle(key) }

  /// Handles the keys, and waits for the answer if one of them asks why.
  package mutating func press(_ keys: String) {
    for scalar in keys.unicodeScalars { app.handle(.char(scalar)) }
    state.finishWhy()
  }

  /// Makes a change to the session or the dashboard, then runs any commands that it has queued.
  package mutating func edit(_ change: (inout App) -> Void) {
    change(&app)
    app.run(state.takeCommands())
  }

  /// Makes a change that the kept frame outlives: one that is not seen, or one that `FrameKeeper`
  /// notices by itself.
  mutating func keepingFrame<Result>(_ change: (inout Self) -> Result) -> Result {
    var aside = FrameKeeper()
    swap(&aside, &keeper)
    defer { swap(&aside, &keeper) }
    return change(&self)
  }

  /// Notes a learner's work, which changes nothing on the screen.
  package mutating func save(_ work: inout Coursework) -> Coursework.Files {
    keepingFrame { $0.app.save(&work) }
  }

  /// If the loop would only wait for a key, does a slice of the work of opening the next scene.
  /// Returns whether to call it again.
  package mutating func prepareNextScene(while hasTime: () -> Bool) -> Bool {
    guard !owesSimulation, keyTimeout(at: lastDraw, isFramePutOff: isFramePutOff) < 0 else {
      return false
    }
    return keepingFrame { $0.app.updateSessionUnseen { $0.prepareNextScene(while: hasTime) } }
  }

  /// Starts recording the user's actions to a scenario file.
  public mutating func record(to path: String, force: Bool = false) {
    startRecording(path, force: force)
  }

  /// Starts writing the session as an asciicast, beginning with the next frame.
  public mutating func cast(to path: String, force: Bool = false) {
    state.effects.append(.cast(path: path, force: force))
  }

  /// Finishes the recording and the answers file. Returns an error message if that fails.
  public mutating func finish() -> String? {
    files.finish(session).error
  }

  /// What `turn` does, for tests and tools that have no terminal. Returns the frame.
  ///
  /// - Parameter clock: returns real microseconds; it is polled while the world runs.
  package mutating func frame(
    keys: [Key], width: Int, height: Int, clock: () -> UInt64
  ) -> ScreenFrame {
    _ = handle(keys)
    state.finishWhy()
    let start = clock()
    app.advance(now: start) { clock() < start + Self.worldBudget }
    if !state.isBusy { app.lookAhead { true } }
    return draw(width: width, height: height)
  }

  /// Draws the current state.
  package mutating func draw(width: Int, height: Int) -> ScreenFrame {
    if theme.name != state.themeName {
      theme = Self.theme(state.themeName, themes, depth, isAscii)
    }
    let buffer = spare.take()
    let frame = state.frame(width: width, height: height, theme: theme, reusing: buffer)
    spare = frame.buffer
    drawnFrames += 1
    return frame
  }

  private mutating func keptOrNewFrame(size: FrameKeeper.Size) -> ScreenFrame {
    guard let premises = FrameKeeper.Premises(of: state, size: size) else {
      return draw(width: size.width, height: size.height)
    }
    if let kept = keeper.updatedFrame(of: state, on: premises, theme: theme, spare: &spare) {
      return kept
    }
    let frame = draw(width: size.width, height: size.height)
    keeper.keep(frame, of: state, on: premises)
    return frame
  }

  /// Runs until the user quits.
  public mutating func run(on terminal: some DashboardTerminal, clock: () -> UInt64) {
    defer {
      app.session.closeGateway()
      analysis?.cancel()
      for investigation in investigations { investigation.cancel() }
    }
    present(on: terminal, clock)
    var goesOn = true
    while goesOn {
      let watch = SearchWatch { terminal.nextEvent(timeoutMilliseconds: 0) }
      goesOn = TextPattern.$supervisor.withValue(watch) { turn(on: terminal, clock: clock) }
      typedAhead = watch.keys
      guard watch.hasStopped else { continue }
      edit { $0.state.dropStoppedSearch() }
      present(on: terminal, clock)
    }
  }

  /// Waits for keys or the next frame, handles the keys, advances the session and draws. Returns false
  /// once the user quits.
  ///
  /// - Parameter isKeyWaiting: ends the simulation's share of the turn early.
  package mutating func turn(
    on terminal: some DashboardTerminal, clock: () -> UInt64, isKeyWaiting: () -> Bool = { false }
  ) -> Bool {
    let opensEditor = hostEffects == nil && app.draft != nil
    // A queued line may have left an effect.
    let hasWork = opensEditor || !state.effects.isEmpty || owesSimulation
    let waitsForKey = !hasWork && typedAhead.isEmpty
    let keys =
      typedAhead
      + Self.keys(
        from: terminal,
        within: waitsForKey ? keyTimeout(at: clock(), isFramePutOff: isFramePutOff) : 0)
    typedAhead = []
    if let below = keeper.frame(under: keys, in: state, size: terminal.size),
      mayPutOffFrame(at: clock())
    {
      _ = keepingFrame { $0.handle(keys) }
      presentPrompt(over: below, on: terminal)
      return true
    }
    guard handle(keys), hostEffects != nil || !state.effects.contains(.quit) else {
      finishCommands(clock)
      app.run([.closeShell])
      app.updateSessionUnseen { $0.concludeTask(isHandedIn: true) }
      updateOutputFiles(nil, now: clock())
      return false
    }
    if hostEffects == nil, state.effects.contains(.shell) { openShell(on: terminal, clock) }
    perform(on: terminal, clock)
    pollWhatIf()
    pollWhy()
    owesSimulation = session.sharesItsCore && !keys.isEmpty && terminal.nextFrame == .wanted
    if owesSimulation {
      present(on: terminal, clock)
      isFramePutOff = true
      return true
    }
    let wasBooting: Bool = session.isBooting
    let wasOnlyLookingAhead = isOnlyLookingAhead
    // The frame that answers a key does not wait for the disk.
    files.setHurry(!keys.isEmpty)
    let hasClientWaiting: Bool = advance(clock, until: isKeyWaiting)
    files.setHurry(false)
    // A frame would show nothing new, and take the copy's time.
    if keys.isEmpty, wasOnlyLookingAhead, isOnlyLookingAhead, !hasClientWaiting { return true }
    let mayWait = state.isBusy || hasClientWaiting || isFramePutOff || state.isMarkTravelling
    let showsOnlyProgress = session.isBooting || session.seek != nil
    let interval: UInt64 = showsOnlyProgress ? max(frameTime, state.slowInterval) : frameInterval
    isFramePutOff =
      keys.isEmpty && mayWait && wasBooting == session.isBooting && clock() < lastDraw + interval
    switch terminal.nextFrame {
    case .wanted: if !isFramePutOff { present(on: terminal, clock) }
    case .later: isFramePutOff = true
    case .unseen:
      isFramePutOff = false
      lastDraw = clock()
    }
    return true
  }

  /// Before leaving, runs the commands that can finish at once, for a few seconds at most.
  private mutating func finishCommands(_ clock: () -> UInt64) {
    let mostTurns = 200
    for _ in 0..<mostTurns where session.jobs.hasImmediate || state.hasLineReady {
      if session.isRunning { app.run([.pause]) }
      _ = advance(clock)
    }
  }

  /// Whether nothing on the screen moves faster than ten frames a second can show.
  private var isCalm: Bool {
    let hasOthers =
      session.gateway != nil || session.sharesItsCore || session.podShell != nil
    guard session.isRunning, !session.needsFullSpeed, !hasOthers, state.typedText == nil,
      state.screen != .slowMotion, !session.jobs.hasImmediate, !state.isMarkTravelling
    else { return false }
    return state.status.story.guided != nil || session.speed == .real
  }

  private var frameInterval: UInt64 {
    if session.onlyAwaitsLearner { return max(frameTime, Self.labFrameTime) }
    return isCalm ? max(frameTime, Self.calmFrameTime) : frameTime
  }

  private var isOnlyLookingAhead: Bool {
    session.isLookingAhead && !state.isBusy && !isFramePutOff && state.investigations.isEmpty
      && !state.isMarkTravelling
  }

  /// Whether the rest of the frame can wait while the user types.
  private func mayPutOffFrame(at now: UInt64) -> Bool {
    let isOverdue = state.isBusy && now > lastDraw + 2 * frameTime && !session.sharesItsCore
    return !isOverdue && cast == nil
  }

  /// Gives the world and its external clients one turn. Returns whether a client is active.
  private mutating func advance(_ clock: () -> UInt64, until isKeyWaiting: () -> Bool = { false })
    -> Bool
  {
    let start: UInt64 = clock()
    let budget =
      isCalm && state.status.story.guided != nil ? Self.calmWorldBudget : Self.worldBudget
    let isActive: Bool = keepingFrame {
      $0.app.advance(now: start) { clock() < start + budget && !isKeyWaiting() }
    }
    updateOutputFiles(nil, now: start)
    return isActive
  }

  /// Hands the terminal to the user's shell. The cluster keeps running and serving requests.
  private mutating func openShell(on terminal: some DashboardTerminal, _ clock: () -> UInt64) {
    guard let logins = LoginServer(),
      let command = try? ExternalShell.command(
        kubeconfig: kubeconfig, logins: logins, isPaused: !session.isRunning,
        note: session.isOnCall ? session.drill?.incident.complaint.escapingControls : nil)
    else {
      return state.report("the shell needs a temporary folder: check TMPDIR", isProblem: true)
    }
    app.session.set(.away(true))
    defer { app.session.set(.away(false)) }
    let code = terminal.run(command) {
      app.updateSessionUnseen { logins.serve(&$0) }
      _ = advance(clock)
      app.updateSessionUnseen { logins.serve(&$0) }
      lastDraw = clock()
      let wait = keyTimeout(at: lastDraw, isFramePutOff: false)
      return logins.hasClients && wait != 0 ? 5 : wait
    }
    app.updateSession { logins.shut(&$0) }
    if code == nil { state.report("the shell could not be started", isProblem: true) }
  }

  /// Hands the terminal to a program. If clients are served, the cluster keeps running behind it.
  mutating func run(_ command: [String], on terminal: some DashboardTerminal, _ clock: () -> UInt64)
    -> Int32?
  {
    terminal.run(command) {
      guard session.gateway != nil else { return -1 }
      _ = advance(clock)
      lastDraw = clock()
      return keyTimeout(at: lastDraw, isFramePutOff: false)
    }
  }

  /// How long the loop may wait for a key, in real milliseconds; -1 means forever.
  func keyTimeout(at now: UInt64, isFramePutOff: Bool) -> Int {
    if session.needsFullSpeed || state.hasHeldInputReady { return 0 }
    if session.isLookingAhead || session.isPreparingBeats { return 0 }
    if let interval = session.clientPollInterval { return (interval + 999) / 1000 }
    // A drill's clock is real, and runs while the cluster is paused.
    let isAsking = !state.investigations.isEmpty
    let isMoving = state.isAnimatingSlowMotion || state.isMarkTravelling
    guard state.isBusy || isFramePutOff || isAsking || isMoving || state.hasFreshAnswer
    else {
      if analysis != nil { return 100 }
      return session.isOnCall || files.isIndexBehind ? 500 : -1
    }
    let wait = min((lastDraw + frameInterval).saturatingDifference(now), Self.longestWait)
    return Int((wait + 999) / 1000)
  }

  /// Waits for the next key, and returns it with any keys that are already buffered.
  private static func keys(
    from terminal: some DashboardTerminal, within milliseconds: Int
  ) -> [Key] {
    var keys: [Key] = []
    var next = terminal.nextEvent(timeoutMilliseconds: milliseconds)
    while let key = next {
      keys.append(key)
      next = keys.count < 4096 ? terminal.nextEvent(timeoutMilliseconds: 0) : nil
    }
    return keys
  }

  /// Handles the keys. Returns false if one of them quits the program.
  private mutating func handle(_ keys: [Key]) -> Bool {
    for index in keys.indices {
      app.handle(
        state.isPastedLineBreak(keys[index...]) ? Key.paste("\n") : keys[index])
      if hostEffects == nil, state.effects.contains(.quit) { return false }
    }
    return true
  }

  private mutating func present(on terminal: some DashboardTerminal, _ clock: () -> UInt64) {
    // A seek refreshes the views only now and then, so catch up before drawing.
    if session.seek != nil { state.refresh() }
    let size = terminal.size
    let frame: ScreenFrame
    if FrameKeeper.keepsPromptApart(in: state, size: size) {
      state.hidesPrompt = true
      let below = draw(width: size.width, height: size.height)
      state.hidesPrompt = false
      keeper.keep(underPrompt: below)
      frame = presentPrompt(over: below, on: terminal)
    } else {
      frame = keptOrNewFrame(size: size)
      terminal.present(frame.buffer, cursor: frame.cursor)
    }
    lastDraw = clock()
    guard updateOutputFiles(frame.buffer, now: lastDraw) else { return }
    let again = draw(width: size.width, height: size.height)
    terminal.present(again.buffer, cursor: again.cursor)
  }

  @discardableResult
  private func presentPrompt(over below: ScreenFrame, on terminal: some DashboardTerminal)
    -> ScreenFrame
  {
    var frame = below
    state.drawPrompt(into: &frame, theme: theme)
    terminal.present(frame.buffer, cursor: frame.cursor)
    return frame
  }
}

extension UInt64 {
  fileprivate func saturatingDifference(_ other: UInt64) -> UInt64 {
    self > other ? self - other : 0
  }
}
