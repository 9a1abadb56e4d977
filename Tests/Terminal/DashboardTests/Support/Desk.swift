import Engine
import FileAccess
import Foundation
import Inspection
import Lessons
import SessionSupport
import TerminalCore
import TestSupport
import Testing
import Themes

@testable import Application
@testable import Dashboard
@testable import Screens
@testable import Session
@testable import Story
@testable import StoryPlayback

/// A dashboard without a terminal. Tests press keys by name and advance the clock manually.
struct Desk {
  var loop: DashboardLoop
  var width: Int
  var height: Int
  private(set) var now: UInt64 = 1_000_000
  /// The microseconds that pass with each clock read, which limits how much simulation fits in a
  /// frame.
  var reading: UInt64 = 500
  /// The real time between two frames. With more, a paced scene takes fewer frames.
  var frameMicroseconds: UInt64 = 33_000
  private(set) var last = ScreenFrame(buffer: CellBuffer(width: 0, height: 0))

  /// A booted cluster with the demo application, paused unless told otherwise.
  init(
    width: Int = 80, height: Int = 24, ascii: Bool = false, isPaused: Bool = true,
    depth: ColorDepth = .trueColor
  ) {
    self.width = width
    self.height = height
    loop = DashboardLoop(Self.booted, depth: depth, isAscii: ascii)
    frame()
    if !isPaused { press("space") }
  }

  /// A dashboard whose cluster has not booted yet.
  init(cold options: App.Options, overview: OverviewLayout = .tables) {
    var options = options
    options.dashboard.overview = overview
    width = 80
    height = 24
    loop = DashboardLoop(App(options), depth: .trueColor, isAscii: false)
    // What a test writes at the workstation must not land in the repository.
    let start = NSTemporaryDirectory() + "/orrery-desk-\(getpid())"
    loop.edit {
      $0.session.set(.machine(UserMachine(folder: start, state: PrivateFolder(start + "-state"))))
    }
    frame()
  }

  /// Too short for the three lines, so that `N` searches for the next change and tells it in a notice.
  static var withoutStory: Desk { Desk(height: 21) }

  static var options: App.Options {
    var options = App.Options()
    options.manifests = DemoApplication.manifests
    options.isPaused = true
    options.dashboard.themeNames = ThemeLibrary.names
    return options
  }

  /// Booted once: the state is a value, so every test takes its copy.
  private static let booted: App = LookingAheadTrait.$isOn.withValue(true) {
    var desk = Desk(cold: options)
    var frames = 0
    while desk.state.isBooting, frames < 5000 {
      desk.frame()
      frames += 1
    }
    return desk.loop.app
  }

  var state: AppState { loop.state }
  var session: ClusterSession { loop.session }
  /// Virtual time.
  var microseconds: UInt64 { state.timeline.now.microseconds }
  var hops: [SlowMotion.Hop] { state[SlowMotionScreen.self].stills.map(\.hop) }
  var details: [SlowMotion.Hop] { hops.flatMap(\.opened) }
  var text: String { last.buffer.plainText() }
  var lines: [String] {
    text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
  }

  mutating func frame(keys: [Key] = []) {
    loop.app.session.frontEnd.setHorizon(looksFarAhead ? NextStep.horizon : .seconds(2))
    var time = now
    last = loop.frame(keys: keys, width: width, height: height) {
      time += reading
      return time
    }
    now += frameMicroseconds
  }

  /// The guided pace needs to know the next step, because it races there.
  private var looksFarAhead: Bool {
    LookingAheadTrait.isOn || state.isRunning && state.guidedPace != nil
  }

  /// Advances real time without drawing a frame.
  mutating func sleep(microseconds: UInt64) { now += microseconds }

  /// Presses keys by name, one per frame: `press("j j f")`.
  mutating func press(_ names: String) {
    for name in names.split(separator: " ") {
      guard let key = Key(name: String(name)) else {
        Issue.record("no key \(name)")
        return
      }
      frame(keys: [key])
    }
  }

  mutating func type(_ text: String) {
    for scalar in text.unicodeScalars { frame(keys: [.char(scalar)]) }
  }

  /// While nothing moves, one frame does for all the keys.
  mutating func typeAtOnce(_ text: String) {
    guard !state.isRunning, !state.isBusy, !text.isEmpty else { return type(text) }
    now += UInt64(text.unicodeScalars.count - 1) * frameMicroseconds
    frame(keys: text.unicodeScalars.map(Key.char))
  }

  /// Types a command line and waits for its end. One that waits for a paused cluster is given time.
  mutating func command(_ line: String) {
    let started = session.jobs.count
    press(":")
    typeAtOnce(line)
    press("enter")
    settle()
    guard session.command?.isWaiting == true, session.jobs.count > started, !state.isRunning
    else { return }
    loop.edit { $0.updateSession { $0.passTimeForCommand() } }
    settle()
  }

  /// Runs frames until the current search or command finishes.
  mutating func settle() {
    var frames = 0
    while state.isBusy, !state.isRunning, frames < 1000 {
      frame()
      frames += 1
    }
    frame()
  }

  /// Runs frames for this many seconds of real time.
  mutating func watch(seconds: Int) {
    for _ in 0..<(seconds * 30) { frame() }
  }

  /// The first screen line that has `text` within its first 14 characters.
  func line(with text: String) -> String {
    lines.first { $0.prefix(14).contains(text) } ?? ""
  }
}

/// Compares a screen with the golden file of that name. `RECORD=1` writes the file instead.
func expectGolden(_ text: String, _ name: String, _ location: SourceLocation = #_sourceLocation) {
  expectGolden(text, path: "Golden/\(name).txt", location)
}

func expectGolden(_ text: String, path name: String, _ location: SourceLocation = #_sourceLocation)
{
  Golden.expect(text, in: "Tests/Terminal/DashboardTests/" + name, location)
}

extension App {
  /// Writable in tests, which set up the world directly.
  var timeline: WorldTimeline {
    get { session.timeline }
    set { updateSessionUnseen { $0.playhead = Playhead(newValue) } }
  }
}

extension AppState {
  /// The whole answer that `w` gives for a row.
  func whyLines(about row: RowID) -> [SheetLine] {
    var state = self
    state.why(about: row)
    state.finishWhy()
    return (state.overlays.last as? WhySheet)?.wholeLines ?? []
  }

  var sheet: Sheet? { (overlays.last as? any SheetOverlay)?.sheet }
  var details: DetailLines { DetailLines(context: layerContext) }

  var isRunning: Bool { status.clock.isRunning }
  var isBooting: Bool { status.opening.isBooting }
  var guidedPace: GuidedStatus? { status.story.guided }

  var suggestion: String? { hint?.text }

  mutating func give(_ input: Input, said: String) { send(.apply(input, notice: said)) }
}
