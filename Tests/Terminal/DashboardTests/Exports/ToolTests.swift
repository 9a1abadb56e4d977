import Branching
import Engine
import FileAccess
import Foundation
import Manifests
import Scenarios
import TerminalCore
import TestSupport
import Testing
import Themes

@testable import Application
@testable import Dashboard
@testable import Session

/// Configuration, recordings, exports and the command palette.
@Suite struct ToolTests {
  static func folder() throws -> URL {
    let url = FileManager.default.temporaryDirectory.appendingPathComponent(
      "orrery-tools-" + UUID().uuidString)
    try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
    return url
  }

  @Test(
    "what is done is recorded as it is done, and replays bit for bit",
    .enabled(if: Repository.playsLongTests))
  func recording() throws {
    let folder = try Self.folder()
    defer { try? FileManager.default.removeItem(at: folder) }
    let path = folder.appendingPathComponent("mine.yaml").path
    var desk = Desk()
    desk.loop.record(to: path)
    // A search stops between two deliveries of one tick, and the recording must stop there too.
    desk.press("f n")
    desk.settle()
    desk.press(":")
    desk.type("scale deployment web --replicas 9")
    desk.press("enter")
    desk.settle()
    desk.press("esc j j f N")
    desk.settle()
    // Start a new branch. The recording must hold the inputs that lead to the displayed state.
    desk.press("<")
    desk.press("5 f . . .")
    desk.loop.updateOutputFiles(nil, now: 0)
    let digest = desk.state.timeline.world.digest().hexadecimal
    let problem = desk.loop.finish()
    #expect(problem == nil)
    let scenario = try ScenarioReader.read(path: path)
    var runner = ScenarioRunner(scenario)
    try runner.run()
    #expect(runner.world.digest().hexadecimal == digest)
    #expect(runner.failed.isEmpty && !runner.outcomes.isEmpty)
    #expect(runner.world.now == desk.state.timeline.now)
    // Recording the replay produces the same file again.
    #expect(runner.recordingText == (try String(contentsOfFile: path, encoding: .utf8)))
  }

  @Test("configuration: options and keys, or one line that says what is wrong and where")
  func configuration() throws {
    func read(_ text: String) throws -> Configuration {
      try Configuration.read(Array(text.utf8), file: "c.yaml", themes: ThemeLibrary.names)
    }
    let good = try read(
      "theme: nord\ncolor: 256\nspeed: 10\npaused: true\nbig: true\nkeys:\n  palette: ctrl-p\n"
        + "  fault-menu: [f, f2]\n")
    #expect(good.theme == "nord" && good.color == .indexed256 && good.speed?.text == "10x")
    #expect(good.paused == true && good.big == true && good.ascii == nil)
    #expect(good.keys.intent(.ctrl("p"), in: .main) == .palette)
    #expect(good.keys.intent(.ctrl("k"), in: .main) == nil)
    #expect(good.keys.intent(.char("f"), in: .main) == .faultMenu)
    #expect(try read("# nothing\n").theme == nil)
    let bad = [
      ("theme: pink\n", "c.yaml:1:8: no theme \"pink\""),
      ("colour: 256\n", "c.yaml:1:1: unknown option \"colour\""),
      ("ascii: maybe\n", "c.yaml:1:8: expected true or false"),
      ("keys:\n  explode: x\n", "c.yaml:2:3: there is no action \"explode\""),
      ("keys:\n  palette: [ctrl-p, hyper-x]\n", "c.yaml:2:21: no key \"hyper-x\""),
      ("keys:\n  palette: ctrl-c\n", "c.yaml:2:3: ctrl-c is reserved"),
      ("- a\n", "c.yaml:1:1: expected options"), ("a: [\n", "c.yaml:1:"),
    ]
    for (text, wanted) in bad {
      do {
        _ = try read(text)
        Issue.record("\(text) was taken")
      } catch let error as ManifestProblem {
        #expect(error.description.hasPrefix(wanted), "\(error.description)")
      }
    }
  }

  @Test func aFullDiskIsReportedOnce() throws {
    let timeline = Timeline(World(ClusterSpec(masters: 1, workers: 0)))
    var recorder = SessionRecorder(try OutputFile("/dev/full", as: .recording).open())
    #expect(recorder.update(timeline)?.contains("No space left") == true)
    #expect(recorder.update(timeline) == nil)
  }

  @Test("every action is in the palette, found by parts of its name")
  func palette() {
    var desk = Desk()
    let items = Palette(context: desk.state.layerContext).items
    for entry in KeyMap.entries where entry.contexts.contains(.main) {
      switch entry.intent {
      case .move, .scroll, .confirm, .back, .palette: continue
      default: #expect(items.contains { $0.title == entry.title }, "\(entry.id)")
      }
    }
    desk.press("ctrl-k")
    desk.type("heal every")
    #expect(desk.text.contains("Heal everything"))
    desk.press("esc")
    #expect(desk.state.overlays.isEmpty)
    desk.press("ctrl-k")
    desk.type("zoom")
    desk.press("enter")
    #expect(desk.state.isZoomed)
  }

  @Test(
    "every fault of the menu does something that is listed, and heals",
    .enabled(if: Repository.playsLongTests))
  func faultMenu() {
    let subjects: [FaultSubject] = [
      .host("worker-1"), .host("master-1"), .process(host: "master-2", name: "etcd"),
      .process(host: "master-1", name: "kube-apiserver"), .link("worker-1", "master-1"),
    ]
    for subject in subjects {
      for item in FaultMenu(context: Desk().state.layerContext).items(subject) {
        // Momentary faults are not listed and need no healing.
        guard case .fault(let fault) = item.act, !fault.isMomentary else { continue }
        var desk = Desk()
        desk.loop.app.run([.apply(.fail(fault), notice: "")])
        #expect(desk.state.observation.faults.count == 1, "\(fault.text)")
        #expect(ActiveFaultsMenu(context: desk.state.layerContext).items.count == 3)
        desk.press("H")
        #expect(desk.state.observation.faults.isEmpty)
      }
    }
  }

  @Test("the line says what a fault will cost before it is done")
  func costs() {
    var desk = Desk()
    #expect(
      FaultCost(context: desk.state.layerContext).warning(before: Fault(.host("master-1"))) == nil)
    let zone = FaultCost(context: desk.state.layerContext).warning(before: Fault(.zone("zone-1")))
    #expect(zone == "quorum will be lost: 0 of 3 left, 2 needed")
    desk.press("5 f")
    let second = desk.state.observation.members.first { $0.state == .running }?.name ?? ""
    #expect(
      FaultCost(context: desk.state.layerContext).warning(before: Fault(.host(second)))
        == "quorum will be lost: 1 of 3 left, 2 needed")
    desk.press("F")
    #expect(desk.text.contains("Start"))
  }

  @Test("what a lost master led is said in full on a small screen")
  func costsFit() {
    var desk = Desk(width: 80, height: 24)
    desk.command("fail host/master-1")
    #expect(desk.text.contains("can lose 0 more; it led 3 components\n"))
  }

  @Test("pictures in every format, and what is copied")
  func exports() throws {
    var desk = Desk()
    desk.press("y")
    let effects = desk.loop.state.takeEffects()
    #expect(effects == [.copy("worker-1")])
    desk.press("enter y")
    guard case .copy(let text)? = desk.loop.state.takeEffects().first else {
      Issue.record("nothing was copied")
      return
    }
    #expect(text.contains("powered on") && text.contains("kind: Node"))
    desk.press("esc :")
    desk.type("export a.gif")
    desk.press("enter")
    let none = desk.loop.state.takeEffects()
    #expect(none.isEmpty && desk.text.contains(".svg"))
  }

  @Test("big mode shows a status board, and clicks still hit")
  func bigMode() {
    for (width, height) in [(80, 24), (120, 40), (200, 60)] {
      var desk = Desk(width: width, height: height)
      desk.press("Z")
      #expect(desk.text.contains(height < 28 ? "nodes 8/8" : "█▀█  nodes"))
      let row = desk.lines.firstIndex { $0.prefix(16).contains("worker-4") } ?? 0
      desk.frame(keys: [.mouse(MouseEvent(.press, at: Point(x: 5, y: row)))])
      #expect(desk.state.selectedRow == .node("worker-4"), "\(width)x\(height)")
      desk.press("Z")
      #expect(!desk.text.contains(height < 28 ? "nodes 8/8" : "█▀█  nodes"))
    }
  }

  @Test("sentences instead of a screen", .looksAhead, .enabled(if: Repository.playsLongTests))
  func plain() {
    var options = Desk.options
    options.isPaused = false
    options.speed = .maximum
    var narrator = Narrator(App(options))
    var clock: UInt64 = 1_000_000
    var said: [String] = []
    func listen(_ turns: Int) {
      for _ in 0..<turns {
        var reads = 0
        narrator.advance(now: clock) {
          reads += 1
          return reads < 20
        }
        clock += 50_000
        said += narrator.takeSentences()
      }
    }
    listen(400)
    #expect(said.contains { $0.contains("The cluster is up: 8 of 8 nodes Ready") })
    narrator.submit("fail node/worker-2")
    let goesOn = !narrator.isOver(after: nil)
    #expect(goesOn)
    listen(60)
    #expect(said.contains { $0.hasSuffix("You cut the power of worker-2.") })
    #expect(said.contains { $0.contains("marks worker-2 NotReady") })
    narrator.submit("quit")
    listen(1)
    let hasEnded = narrator.isOver(after: nil)
    #expect(hasEnded)
    let colours = said.joined().unicodeScalars.contains { $0.value == 0x1B }
    #expect(!colours)
  }

  @Test(
    "without a screen, too, questions are answered and asked",
    .enabled(if: Repository.playsLongTests))
  func plainAnswers() {
    var options = Desk.options
    options.world = Desk().state.timeline.world
    var narrator = Narrator(App(options))
    var clock: UInt64 = 1_000_000
    func answer(_ line: String) -> String {
      narrator.submit(line)
      clock += 50_000
      narrator.advance(now: clock) { false }
      return narrator.takeSentences().joined(separator: "\n")
    }
    let before = answer("faults")
    #expect(before.contains("Nothing is broken."))
    _ = answer("fail node/worker-2")
    let why = answer("why node/worker-2")
    #expect(why.contains("why does node worker-2 still count as ready?"))
    #expect(why.contains("why is worker-2 Ready?"))
    #expect(!why.contains("Enter"))
    let faults = answer("faults")
    #expect(faults.contains("worker-2 loses power (heal node/worker-2)"))

    _ = answer("fail node/master-1")
    let done = answer("fail node/master-2") + answer("faults")
    #expect(!done.contains("Quorum will be lost"), "undo can take it back")
    #expect(done.contains("master-2 loses power (heal node/master-2)"))
  }

  @Test(
    "without a screen, what is typed after goto waits until time has come there", .looksAhead,
    .enabled(if: Repository.playsLongTests))
  func plainGoTo() {
    var options = Desk.options
    options.world = Desk().state.timeline.world
    var narrator = Narrator(App(options))
    for line in ["goto 120s", "fail node/worker-2", "goto 130s"] { narrator.submit(line) }
    var clock: UInt64 = 1_000_000
    var said: [String] = []
    for _ in 0..<5_000 where !said.contains(where: { $0.contains("cut the power") }) {
      narrator.advance(now: clock) { false }
      clock += 50_000
      said += narrator.takeSentences()
    }
    let loss = said.first { $0.contains("cut the power") } ?? ""
    #expect(loss.hasPrefix("0:02:00"), "\(said)")
  }

  @Test(
    "a turns the guided pace on: waits run quickly, and each step has its caption", .looksAhead,
    .enabled(if: Repository.playsLongTests))
  func guidedPace() {
    var desk = Desk()
    desk.press("a j f space")
    var captions: Set<String> = []
    for _ in 0..<400 {
      desk.frame()
      captions.insert(desk.caption)
    }
    #expect(captions.contains { $0.contains("no heartbeat came") }, "\(captions)")
    #expect(desk.microseconds > 60_000_000, "a minute's wait takes no minute")
    #expect(desk.text.contains("GUIDED"))
  }

  @Test(
    "in steady running a slow link is enough: at most 10 kB/s at 4 pictures a second", .looksAhead,
    .enabled(if: Repository.playsLongTests))
  func slowLink() {
    var desk = Desk(width: 80, height: 24, isPaused: false)
    desk.watch(seconds: 2)
    var encoder = AnsiEncoder(depth: .trueColor)
    encoder.draw(desk.last.buffer, over: nil)
    _ = encoder.take()
    var total = 0
    for _ in 0..<40 {
      let before = desk.last.buffer
      // A quarter of a second between two frames.
      for _ in 0..<7 { desk.frame() }
      encoder.draw(desk.last.buffer, over: before)
      total += encoder.take().count
    }
    #expect(total < 100_000, "\(total) bytes in ten seconds")
  }
}
