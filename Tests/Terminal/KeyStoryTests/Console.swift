import Basics
import Branching
import Engine
import FileAccess
import Foundation
import Inspection
import Lessons
import TerminalCore
import TestSupport

@testable import Application
@testable import Dashboard
@testable import Screens
@testable import Session
@testable import Story
@testable import StoryPlayback

/// A plain `orrery` without a terminal, paused at the guided pace. A copy shares nothing.
struct Console: @unchecked Sendable {
  enum Cluster: Hashable { case usual, oneMaster, externalEtcd, mixed }

  struct Start: Hashable {
    var cluster = Cluster.usual
    var seed: UInt64 = 1
  }

  private var loop: DashboardLoop
  /// Looking ahead takes most of the time. Once a repair has made all well, a minute of that is enough.
  var isRepairing = false
  /// For a test that needs no NEXT.
  var looksAhead = true
  var size = (width: 120, height: 36)
  private var realTime: UInt64 = 1_000_000
  private(set) var frame = ScreenFrame(buffer: CellBuffer(width: 0, height: 0))

  private static let settled = Memo<Start, Console>()

  var app: App { loop.app }
  var state: AppState { loop.state }
  var session: ClusterSession { loop.session }
  var world: World { state.timeline.world }

  /// The machines are up, and the application is about to be applied.
  init(opening start: Start, bug: PlantedBug? = nil) {
    var options = App.Options()
    options.spec = ClusterSpec(
      masters: start.cluster == .oneMaster ? 1 : 3,
      etcd: start.cluster == .externalEtcd ? .external : .stacked, seed: start.seed)
    options.spec.takesTurns = true
    options.manifests = DemoApplication.manifests
    if start.cluster == .mixed {
      options.spec = ClusterSpec(masters: 3, workers: 3, seed: start.seed)
      options.spec.takesTurns = true
      options.manifests = MixedApplication.manifests
    }
    options.isGuided = true
    options.plantedBug = bug
    loop = DashboardLoop(App(options), depth: .trueColor, isAscii: false)
    while session.isBooting { turn([]) }
    press("space")
  }

  /// The application is up, and the clock shows 0:01:00.
  static func atRest(_ start: Start, bug: PlantedBug? = nil) -> Console {
    func make() -> Console {
      var console = Console(opening: start, bug: bug)
      console.enter("goto 60s")
      return console
    }
    return bug == nil ? settled.value(for: start) { make() } : make()
  }

  mutating func keepFiles(in folder: URL) {
    loop.edit {
      $0.session.set(
        .machine(UserMachine(folder: folder.path, state: PrivateFolder(folder.path + "/state"))))
    }
  }

  mutating func select(machine name: String) {
    loop.edit { $0.state.perform([.selectNode(name)]) }
  }

  mutating func open(_ topic: Menu.Topic) {
    loop.edit { $0.state.perform([.openMenu(topic)]) }
  }

  /// Keys by name, such as `F o`. Any other word is typed.
  mutating func press(_ names: String) {
    settle(
      after: names.split(separator: " ").flatMap { name in
        Key(name: String(name)).map { [$0] } ?? name.unicodeScalars.map(Key.char)
      })
  }

  mutating func enter(_ line: String) {
    settle(after: (":" + line).unicodeScalars.map(Key.char) + [.enter])
  }

  /// Lets the running clock go on.
  mutating func watchUntilEnding() {
    for _ in 0..<5_000 where session.storyStatus.ending == nil { turn([]) }
  }

  /// The bars of the chart, once its story is over and has cost something.
  var cost: String? {
    session.storyStatus.ending.flatMap { $0.hasCost ? $0.barList : nil }
  }

  /// What a script has at the end of a story.
  var closingLines: [String] {
    (cost.map { ["  CHART " + $0] } ?? []) + ["NOW", "NEXT"].map { "  \($0) \(sentence($0))" }
  }

  /// Lets the guided pace run until the story is over, and returns each LAST that was drawn.
  ///
  /// - Parameter note: gets the lines of a script, with each NOW that was drawn.
  mutating func watchCaptions(noting note: ([String]) -> Void = { _ in }) -> [String] {
    var captions = [sentence("LAST")]
    var present = ""
    note(captions.map { "     " + $0 })
    if !session.isRunning { press("space") }
    for _ in 0..<5_000 where session.storyStatus.ending == nil || session.storyStatus.isReadingStep
    {
      if sentence("LAST") != captions.last {
        captions.append(sentence("LAST"))
        note(["\(world.now.clock.dropFirst(3).prefix(4)) \(sentence("LAST"))"])
      }
      if sentence("NOW") != present {
        present = sentence("NOW")
        note(["      NOW \(present)  [\(status)]"])
      }
      // A change that costs nothing has no ending.
      if session.story.chartKeeper?.isComplete == true, session.storyStatus.chart == nil { break }
      turn([])
    }
    press("space")
    return captions.filter { !$0.isEmpty }
  }

  /// Runs the real main loop on a machine with a clock of its own, for as long as `goesOn`.
  mutating func run(on machine: Machine, while goesOn: (App) -> Bool) {
    machine.now = realTime
    while goesOn(loop.app) { _ = loop.turn(on: machine, clock: machine.read) }
    realTime = machine.now
  }

  mutating func edit(_ change: (inout App) -> Void) { loop.edit(change) }

  private mutating func settle(after keys: [Key]) {
    turn(keys)
    while state.isBusy && !session.isRunning || state.hasLineReady { turn([]) }
    turn([])
    while session.isLookingAhead, !session.isRunning { turn([]) }
    if isRepairing, !hasRecovered, session.storyStatus.forecast.nextStep.entry == nil {
      turn([], looksFar: true)
    }
  }

  var hasRecovered: Bool {
    guard case .looking = session.storyStatus.forecast.nextStep else { return false }
    return isRepairing && state.health.isWell
      && session.story.copy?.upcoming.isEmpty == true
  }

  private mutating func turn(_ keys: [Key], looksFar: Bool = false) {
    loop.app.session.frontEnd.setHorizon(
      isRepairing && !looksFar ? .seconds(70) : NextStep.horizon)
    if !looksAhead { loop.app.session.frontEnd.setHorizon(.seconds(2)) }
    var time = realTime
    frame = loop.frame(keys: keys, width: size.width, height: size.height) {
      time += 20
      return time
    }
    realTime += 1_000_000
  }

  func screen(width: Int, height: Int) -> String {
    var copy = loop
    return copy.draw(width: width, height: height).buffer.plainText()
  }

  /// LAST, NOW or NEXT as it is drawn, in one line.
  func sentence(_ label: String) -> String {
    let rows = frame.buffer.plainText().components(separatedBy: "\n")
    guard let first = rows.firstIndex(where: { $0.hasPrefix(" \(label) ") }) else { return "" }
    let wrapped = rows[(first + 1)...].prefix(1).filter { $0.prefixMatch(of: /\ {7}\S/) != nil }
    return ([rows[first]] + wrapped).joined(separator: " ").split(separator: " ").dropFirst()
      .joined(separator: " ")
  }

  /// The header between its clock and its count of faults.
  var status: String {
    let header = frame.buffer.plainText().prefix { $0 != "\n" }
    let parts = header.components(separatedBy: "  ").map { $0.trimmingCharacters(in: .whitespaces) }
    return parts.filter { !$0.isEmpty }.dropFirst(2)
      .prefix { !$0.contains(/fault|down$|Overview/) }.joined(separator: ", ")
  }
}
