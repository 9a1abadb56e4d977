import Application
import Basics
import Dashboard
import Engine
import FileAccess
import KubeAPI
import Platform
import Session
import TerminalCore

extension Benchmark {
  /// What a user waits for in the dashboard, in milliseconds of CPU time: with 8 workloads and 30
  /// commands, and then with ten times as many of each in turn.
  static let waits: Benchmark = Benchmark(name: "waits") {
    let stopwatch = Stopwatch()
    let runs = [(8, 30), (80, 30), (8, 300)].map { workloads, commands in
      let times = TimedDashboard(workloads: workloads).waits(afterCommands: commands)
      let fields = times.map { ($0.name, JSONValue.integer(Int64($0.microseconds / 1000))) }
      return ("workloads\(workloads)Commands\(commands)", JSONValue.object(JSONObject(fields)))
    }
    return figures("waits", stopwatch, runs)
  }
}

/// The real main loop, which gets its next key once it has nothing more to do.
private final class TimedDashboard {
  typealias Wait = (name: String, microseconds: Double)

  private var options: App.Options = App.Options()
  private var loop: DashboardLoop?
  private let terminal: ScriptedTerminal = ScriptedTerminal()

  init(workloads: Int) {
    options.manifests = Benchmark.applications(count: workloads)
    options.spec.takesTurns = true
    options.isGuided = true
  }

  func waits(afterCommands count: Int) -> [Wait] {
    var waits: [Wait] = []
    func time(_ name: String, _ work: () -> Void) { waits.append((name, Stopwatch.time(work))) }
    time("openingWithoutScreen") { Benchmark.simulate(options.session) }
    time("firstFrame") {
      loop = DashboardLoop(App(options), depth: .trueColor, isAscii: false)
      while loop?.session.isBooting == true { turn() }
    }
    time("skipOpening") { press(.char("}")) }
    for number in 1...count { run("annotate deployment app-0 --overwrite round=\(number)") }
    press(.escape)
    enter("fail node/worker-2")
    time("next") { press(.char("N")) }
    time("skip") { press(.char("}")) }
    time("why") { press(.char("w")) }
    press(.escape)
    time("undo") { press(.backspace) }
    time("branches") { press(.char("B")) }
    press(.escape)
    time("topology") { enter("topology external") }
    return waits + [("resume", timeResuming())]
  }

  private func timeResuming() -> Double {
    guard let session = loop?.session else { return 0 }
    let state = PrivateFolder(
      FileManager.default.temporaryDirectory.path + "/orrery-bench-" + UUID().uuidString)
    defer { state.remove() }
    var files = SessionFiles()
    files.run = RunPart(in: state)
    _ = files.update(session)
    _ = files.finish(session)
    return Stopwatch.time {
      let saved = SavedRun.all(in: state).first
      let resumed = try? saved.map { try EarlierWork($0).session(options.session) }
      precondition(resumed?.timeline.inputs.count == session.timeline.inputs.count, "work is lost")
    }
  }

  /// Does not wait for NEXT.
  private func run(_ line: String) {
    terminal.keys = Self.keys(of: line)
    repeat { turn() } while !terminal.keys.isEmpty || loop?.state.isBusy == true
  }

  private func enter(_ line: String) { press(Self.keys(of: line)) }

  private static func keys(of line: String) -> [Key] {
    (":" + line).unicodeScalars.map(Key.char) + [.enter]
  }

  private func press(_ key: Key) { press([key]) }

  private func press(_ keys: [Key]) {
    terminal.keys = keys
    terminal.isIdle = false
    while !terminal.isIdle { turn() }
  }

  private func turn() { _ = loop?.turn(on: terminal, clock: Benchmark.realNow) }
}

/// It waits as a real one does, and notes when the loop has nothing to wait for but a key.
private final class ScriptedTerminal: DashboardTerminal {
  let size: (width: Int, height: Int) = (120, 36)
  var keys: [Key] = []
  var isIdle: Bool = false

  func nextEvent(timeoutMilliseconds: Int) -> Key? {
    guard keys.isEmpty else { return keys.removeFirst() }
    // A notice that fades is no work.
    let longestPause = 200
    if (0..<longestPause).contains(timeoutMilliseconds) {
      usleep(UInt32(timeoutMilliseconds) * 1000)
    } else {
      isIdle = true
    }
    return nil
  }

  func present(_ buffer: CellBuffer, cursor: Point?) {}
  func copy(_ text: String) {}
  func suspend() {}
  func run(_ words: [String], meanwhile: () -> Int) -> Int32? { nil }
}
