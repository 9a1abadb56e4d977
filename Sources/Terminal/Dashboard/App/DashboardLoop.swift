import Basics
import Engine
import Session
import TerminalCore
import Themes

/// A terminal as the dashboard needs it; the real one is ncurses', tests have their own.
public protocol DashboardTerminal {
  var size: (width: Int, height: Int) { get }
  /// The next key within the time (-1: for ever), or nil.
  func nextEvent(timeoutMilliseconds: Int) -> Key?
  func present(_ buffer: CellBuffer, cursor: Point?)
  /// To the clipboard, where the terminal has a way to it.
  func copy(_ text: String)
  /// Stops the process as ctrl-z does; returns when it goes on.
  func suspend()
  /// Hands the terminal to another program until that has ended: its exit code, or nil where it could
  /// not be started.
  ///
  /// - Parameter meanwhile: called repeatedly; returns the milliseconds until its next call, or -1.
  func run(_ words: [String], meanwhile: () -> Int) -> Int32?
}

/// The main loop: keys in, time on, picture out; one thread.
public struct DashboardLoop {
  public internal(set) var state: AppState
  var theme: Theme
  let depth: ColorDepth
  private let isAscii: Bool
  /// The user's own themes, which come before those of the same name.
  private let themes: [ThemeDefinition]
  /// The files that the session was opened with, which no output may replace.
  public var inputPaths: [String] = []
  var recorder: SessionRecorder?
  var cast: SessionCast?
  public var answers: AnswersFile?
  /// Told which files hold what is done, for the case that a bug ends the program.
  public var noteFiles: (@Sendable (String) -> Void)? {
    didSet { noteWhatIsWritten() }
  }
  /// Keeps what was copied where the terminal may not.
  public var keepClip: (@Sendable (String) -> Void)?
  /// What the user saved in the editor, until the command is done with it.
  var editedText: String?
  private var lastDraw: UInt64 = 0
  /// The last picture, to draw the next one over. Memory that is given back goes to the growing
  /// world, and fresh pages for each picture took as long as drawing it.
  private var spare: CellBuffer?
  /// Serves outside clients, if any port is open.
  public var gateway: (any ClientGateway)?
  /// The path of the kubeconfig, if the Kubernetes API is served.
  public var kubeconfig: String?

  /// Real microseconds the world may take of each frame.
  static let worldBudget: UInt64 = 12_000
  /// Real milliseconds between two looks while somebody outside waits for an answer.
  static let gatewayPollMilliseconds = 2
  /// Real microseconds that a running world waits for its turn at most, however seldom pictures are
  /// drawn: the other half is for the turn itself.
  private static let longestWait = ClusterSession.longestGap / 2
  /// Real microseconds between two frames: 30 a second, or fewer for a slow link.
  public var frameTime: UInt64 = 33_000
  /// A boot only shows its progress, so it gets fewer frames.
  private static let bootFrameTime: UInt64 = 250_000

  public init(
    _ state: AppState, depth: ColorDepth, isAscii: Bool, themes: [ThemeDefinition] = []
  ) {
    self.state = state
    self.depth = depth
    self.isAscii = isAscii
    self.themes = themes
    theme = Self.theme(state.themeName, themes, depth, isAscii)
  }

  private static func theme(
    _ name: String, _ own: [ThemeDefinition], _ depth: ColorDepth, _ isAscii: Bool
  ) -> Theme {
    let found = own.first { $0.name == name } ?? ThemeLibrary.theme(named: name)
    return Theme(found ?? ThemeLibrary.standard, depth: depth, ascii: isAscii)
  }

  /// Lets virtual time pass without looking: for measurements, which count the look apart.
  public mutating func pass(_ span: Basics.Span) {
    state.session.pass(span)
  }

  /// Reads what the screen shows off the world, as a frame does when the world has moved on.
  public mutating func look() { state.refresh() }

  /// Takes a key.
  public mutating func take(_ key: Key) { state.handle(key) }

  /// Changes the state from outside, as tests do.
  mutating func edit(_ change: (inout AppState) -> Void) {
    change(&state)
    state.run(state.takeCommands())
  }

  /// Writes what is done to the cluster into a scenario file from now on.
  public mutating func record(to path: String, force: Bool = false) {
    startRecording(path, force: force)
  }

  /// Writes the session as an asciicast from the next picture on.
  public mutating func cast(to path: String, force: Bool = false) {
    state.effects.append(.cast(path: path, force: force))
  }

  /// Ends what is being written.
  public mutating func finish() -> String? { finishRecording() ?? answers?.update(nil) }

  /// One turn: takes the keys, lets the world move on, and gives the picture.
  ///
  /// - Parameter clock: real microseconds; read again and again while the world runs.
  public mutating func frame(
    keys: [Key], width: Int, height: Int, clock: () -> UInt64
  ) -> MainScreen.Frame {
    _ = handle(keys)
    let start = clock()
    state.advance(now: start) { clock() < start + Self.worldBudget }
    return draw(width: width, height: height)
  }

  /// The picture of the state as it is.
  public mutating func draw(width: Int, height: Int) -> MainScreen.Frame {
    if theme.name != state.themeName {
      theme = Self.theme(state.themeName, themes, depth, isAscii)
    }
    state.screenSize = (width, height)
    var frame = MainScreen.render(
      state, width: width, height: height, theme: theme, reusing: spare.take())
    if state.adopt(frame.geometry) {
      frame = MainScreen.render(state, width: width, height: height, theme: theme)
    }
    spare = frame.buffer
    return frame
  }

  /// Runs until the user quits.
  public mutating func run(on terminal: some DashboardTerminal, clock: () -> UInt64) {
    defer { gateway?.shut() }
    present(on: terminal, clock)
    // Something has changed since the last picture.
    var isStale = false
    while true {
      let keys = Self.keys(from: terminal, within: keyTimeout(at: clock(), isStale: isStale))
      guard handle(keys) else {
        keepUp(nil, now: clock())
        return
      }
      if state.effects.contains(.shell) { openShell(on: terminal, clock) }
      perform(on: terminal, now: clock())
      let wasBooting: Bool = state.isBooting
      let hasClientWaiting: Bool = advance(clock)
      let mayWait = state.isBusy || hasClientWaiting || isStale
      let interval: UInt64 = state.isBooting ? max(frameTime, Self.bootFrameTime) : frameTime
      if !keys.isEmpty || !mayWait || wasBooting != state.isBooting
        || clock() >= lastDraw + interval
      {
        present(on: terminal, clock)
        isStale = false
      } else {
        isStale = true
      }
    }
  }

  /// Gives the world and its external clients one turn. Returns whether a client is active.
  private mutating func advance(_ clock: () -> UInt64) -> Bool {
    let start: UInt64 = clock()
    let isActive: Bool = state.advance(now: start, serving: &gateway) {
      clock() < start + Self.worldBudget
    }
    keepUp(nil, now: start)
    return isActive
  }

  /// Hands the terminal to the user's shell. The cluster keeps running and answering behind it.
  private mutating func openShell(on terminal: some DashboardTerminal, _ clock: () -> UInt64) {
    guard let kubeconfig else {
      return state.say("start orrery with --serve to use the real kubectl, helm or k9s", .warn)
    }
    let command: [String] = ExternalShell.command(
      kubeconfig: kubeconfig, isPaused: !state.isRunning)
    let code: Int32? = terminal.run(command) {
      _ = advance(clock)
      lastDraw = clock()
      return keyTimeout(at: lastDraw, isStale: false)
    }
    if code == nil { state.report("the shell could not be started", isProblem: true) }
  }

  /// Real milliseconds that the loop may wait for a key; -1 is for ever.
  private func keyTimeout(at now: UInt64, isStale: Bool) -> Int {
    if state.isHurried || state.command?.draft != nil { return 0 }
    if let gateway, gateway.isWaiting(at: state.timeline.now) {
      return state.isRunning ? Self.gatewayPollMilliseconds : 0
    }
    guard state.isBusy || isStale else { return -1 }
    let wait = min((lastDraw + frameTime).saturatingDifference(now), Self.longestWait)
    return Int((wait + 999) / 1000)
  }

  /// The next key and what came with it.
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

  /// Does what the keys say; false where one of them ends the program.
  private mutating func handle(_ keys: [Key]) -> Bool {
    for index in keys.indices {
      state.handle(state.isPastedLineBreak(keys[index...]) ? Key.paste("\n") : keys[index])
      if state.effects.contains(.quit) { return false }
    }
    return true
  }

  private mutating func present(on terminal: some DashboardTerminal, _ clock: () -> UInt64) {
    let size = terminal.size
    let frame = draw(width: size.width, height: size.height)
    terminal.present(frame.buffer, cursor: frame.cursor)
    lastDraw = clock()
    if keepUp(frame.buffer, now: lastDraw) {
      let again = draw(width: size.width, height: size.height)
      terminal.present(again.buffer, cursor: again.cursor)
    }
  }
}

extension UInt64 {
  fileprivate func saturatingDifference(_ other: UInt64) -> UInt64 {
    self > other ? self - other : 0
  }
}
