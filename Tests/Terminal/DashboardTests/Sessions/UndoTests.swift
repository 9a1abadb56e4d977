import Basics
import Branching
import Engine
import FileAccess
import Foundation
import Scenarios
import Story
import TerminalCore
import TestSupport
import Testing
import Troubleshooting

@testable import Application
@testable import Dashboard
@testable import Session

extension Desk {
  fileprivate var inputCount: Int { state.timeline.inputs.count }
  fileprivate var digest: String { state.timeline.world.digest().hexadecimal }

  /// Saves the run, and opens it again as `--resume` does.
  ///
  /// - Parameter home: has the run that this one continues, if there is one.
  fileprivate mutating func resume(in home: TemporaryFolder? = nil) throws {
    let home = try home ?? TemporaryFolder()
    let folder = PrivateFolder(home.url.path)
    let earlier = SavedRun.all(in: folder).first
    var saver = RunPart(
      in: folder, continuing: earlier, as: try earlier.map { try EarlierWork($0) })
    saver.place = loop.app.runPlace
    try saver.keep(session, as: "kept")
    let work = try EarlierWork(try #require(SavedRun.all(in: folder).first))
    var options = Desk.options
    options.isPaused = false
    let user = session.user
    loop = DashboardLoop(
      App(options, session: work.session(options.session)), depth: .trueColor, isAscii: false)
    loop.edit {
      $0.session.set(.machine(user))
      if let place = work.place { $0.resume(place) }
    }
    frame()
    withExtendedLifetime(home) {}
  }
}

/// Makes random actions, and keeps its own list of the states that came before them.
private struct UndoWalk {
  private var desk = Desk()
  private var home: TemporaryFolder?
  private var chance: PRNG
  private var before: [(at: UInt64, digest: String)] = []
  private var undone: [(branch: BranchID, at: UInt64, digest: String)] = []
  private(set) var problems: [String] = []

  init(seed: UInt64) { chance = PRNG(seed: seed) }

  mutating func play(moves: Int) throws {
    for number in 1...moves {
      try move(number)
      desk.press("esc")
    }
    while !before.isEmpty { undo() }
    let inputs = desk.inputCount
    desk.press("backspace")
    if desk.inputCount != inputs { problems.append("more was undone than was done") }
    visitUndoneStates()
  }

  private mutating func move(_ number: Int) throws {
    let worker = "worker-\(1 + chance.below(5))"
    switch chance.below(13) {
    case 0: act { $0.command("fail node/\(worker) cut") }
    case 1: act { $0.command("scale deployment web --replicas=\(10 + number)") }
    case 2: act { $0.command("restart control-plane") }
    case 3: act { $0.command("etcdctl put /key\(number) value") }
    case 4: act { $0.command("load web \(number)") }
    case 5: act { $0.command("kubectl create configmap piped\(number) | cat") }
    case 6: paste(["create configmap a\(number)", "create configmap b\(number)"])
    case 7:
      act { $0.command("set env deployment/cache ROUND=\(number)") }
      desk.press(":")
      desk.typeAtOnce("rollout status deployment/cache")
      desk.press("enter")
      desk.settle()
      if chance.below(2) == 0 { return undo() }
      desk.press("ctrl-c")
    case 8: desk.command("get pods")
    case 9: rewindAndUndo()
    case 10:
      home = try home ?? TemporaryFolder()
      return try desk.resume(in: home)
    default: return undo()
    }
    desk.pass(.seconds(15))
  }

  private mutating func act(_ action: (inout Desk) -> Void) {
    let state = (desk.microseconds, desk.digest)
    let inputs = desk.inputCount
    action(&desk)
    if desk.inputCount > inputs { before.append(state) }
  }

  private mutating func paste(_ lines: [String]) {
    desk.press(":")
    desk.frame(keys: [.paste(lines.joined(separator: "\n") + "\n")])
    desk.loop.take(.enter)
    while desk.session.jobs.hasQueuedLines {
      let state = (desk.microseconds, desk.digest)
      if desk.state.hasLineReady { before.append(state) }
      desk.frame()
    }
    desk.settle()
  }

  /// What has begun after the moment shown is not the last action.
  private mutating func rewindAndUndo() {
    guard before.count >= 2, let last = before.last,
      before[before.count - 2].at + 1_000_000 < last.at
    else { return }
    desk.loop.edit { $0.state.send(.jump(Tick(microseconds: last.at - 1))) }
    before.removeLast()
    undo()
  }

  private mutating func undo() {
    guard let wanted = before.popLast() else { return }
    desk.loop.edit { $0.state.overlays = [] }
    undone.append((desk.state.timeline.branchID, desk.microseconds, desk.digest))
    desk.press("backspace")
    if desk.microseconds != wanted.at || desk.digest != wanted.digest {
      problems.append("undo has missed the state at \(wanted.at)\n\(desk.text)")
    }
    if desk.state.timeline.isInPast { problems.append("the action will happen again") }
  }

  private mutating func visitUndoneStates() {
    for state in undone {
      let listed = BranchMenu(context: desk.state.layerContext).items.contains {
        if case .intent(.switchBranch(state.branch))? = $0.act { true } else { false }
      }
      desk.loop.edit { $0.state.send(.jumpInBranch(state.branch, Tick(microseconds: state.at))) }
      desk.settle()
      if !listed || desk.digest != state.digest {
        problems.append("the state at \(state.at) is lost from branch \(state.branch)")
      }
    }
  }

  /// When the user has acted: by this walk's own list, and for Why, the chart and undo.
  mutating func actionTimes() -> [[Tick]] {
    let first = desk.inputCount
    let start = desk.state.timeline.now
    var own: [Tick] = []
    for number in 1...5 {
      let worker = "worker-\(1 + chance.below(5))"
      let changes = [
        "ssh \(worker) touch /root/\(number)", "fail clock/\(worker) offset \(number)s",
        "create configmap c\(number)", "create configmap p\(number) | cat", "restart control-plane",
      ]
      let reads = ["get pods", "ssh \(worker) ls", "delete pod nothing"]
      desk.command(reads[Int(chance.below(3))])
      desk.press("esc")
      own.append(desk.state.timeline.now)
      desk.command(changes[number == 1 ? 0 : Int(chance.below(5))])
      desk.press("esc")
      desk.pass(.seconds(20))
    }
    let timeline = desk.state.timeline
    let why = timeline.suspects.map(\.at).filter { $0 >= start }
    let chart = Chart.Actions(in: timeline, fromInput: first).marks.map(\.at)
    let undone = own.map { _ in
      desk.press("backspace")
      return desk.state.timeline.now
    }
    return [own, why, chart, undone.reversed()]
  }

  mutating func plant(_ bug: PlantedBug) {
    var options = Desk.options
    options.plantedBug = bug
    desk = Desk(cold: options)
    while desk.state.isBooting { desk.frame() }
  }
}

struct UndoTests {
  @Test(.enabled(if: Repository.playsLongTests), arguments: Repository.sweep(1...16, cutTo: 2))
  func eachUndoReturnsToTheStateBeforeItsAction(seed: UInt64) throws {
    var walk = UndoWalk(seed: seed)
    try walk.play(moves: 14)
    #expect(walk.problems.first == nil)
  }

  #if PlantedBugs
    @Test(.enabled(if: Repository.playsLongTests)) func anUndoThatOnlyRewindsIsFound() throws {
      var walk = UndoWalk(seed: 1)
      walk.plant(.undoOnlyRewinds)
      try walk.play(moves: 3)
      #expect(walk.problems.contains("the action will happen again"))
    }
  #endif

  @Test(.enabled(if: Repository.playsLongTests)) func undoneOutputStaysAway() {
    var desk = Desk(picture: (120, 35))
    desk.command("drain worker-2 --ignore-daemonsets")
    desk.pass(.seconds(5))
    #expect(desk.text.contains("worker-2 is cordoned"), "\(desk.text)")
    desk.press("backspace")
    desk.command("scale deployment web --replicas=7")
    #expect(desk.text.contains("web scaled") && !desk.text.contains("drained"), "\(desk.text)")
  }

  @Test func theScreenSaysWhatWasUndoneWithoutTheWordBranch() {
    var desk = Desk(picture: (80, 24))
    desk.press("j f")
    desk.pass(.seconds(5))
    desk.press("backspace")
    #expect(desk.text.contains("Undone: worker-2 loses power"), "\(desk.text)")
    #expect(desk.text.contains("no faults"))
    #expect(!desk.text.contains(/PAST|[Bb]ranch|main|You cut/), "\(desk.text)")
    desk.press("B")
    #expect(desk.text.contains("undone: worker-2 loses power"), "\(desk.text)")
    desk.press("enter")
    #expect(desk.text.contains("1 fault") && !desk.state.timeline.isInPast, "\(desk.text)")
  }

  @Test func redoBringsBackEachActionInTurn() throws {
    var desk = Desk()
    desk.command("fail node/worker-2")
    desk.pass(.seconds(5))
    desk.command("fail node/worker-3")
    let before = desk.digest
    desk.press("backspace backspace")
    #expect(desk.text.contains("^Y redoes it"), "\(desk.text)")
    try desk.resume()
    #expect(desk.state.timeline.dormant.count == 2)
    desk.press("ctrl-y")
    #expect(desk.state.observation.faults.count == 1 && desk.text.contains("Redone: worker-2"))
    desk.command("redo")
    #expect(desk.digest == before && desk.state.timeline.branches.map(\.name) == ["main"])
    desk.press("ctrl-y")
    #expect(desk.text.contains("nothing to redo"))
  }

  @Test func undoTheChartAndWhyListTheSameActions() {
    for seed in Repository.sweep(1...6, cutTo: 2) {
      var walk = UndoWalk(seed: seed)
      let times = walk.actionTimes()
      #expect(Set(times).count == 1, "\(times.map { $0.map(\.clock) })")
    }
    #if PlantedBugs
      var walk = UndoWalk(seed: 1)
      walk.plant(.whySkipsShellLines)
      #expect(Set(walk.actionTimes()).count > 1)
    #endif
  }

  @Test func whatHasChangedNothingIsNoAction() {
    var desk = Desk()
    desk.command("fail node/worker-2")
    for line in ["get pods", "scale deployment web --replicas=6", "delete pod nothing"] {
      desk.command(line)
      desk.press("esc")
    }
    desk.press("backspace")
    #expect(desk.state.observation.faults.isEmpty, "\(desk.text)")
    desk.press("backspace")
    #expect(desk.text.contains("nothing to undo"), "\(desk.text)")
    #expect(desk.state.observation.pods.readyCount == 8, "the opening is no action")
  }

  @Test func undoNamesTheWaitingCommandThatItEnds() {
    var desk = Desk(width: 120)
    desk.command("set image deployment/web nginx=nginx:missing-tag")
    desk.press(":")
    desk.typeAtOnce("rollout status deployment/web")
    desk.press("enter")
    desk.settle()
    desk.press("backspace")
    #expect(desk.text.contains("That ends kubectl rollout"), "\(desk.text)")
    #expect(desk.session.jobs.all.isEmpty)
  }

  @Test(arguments: [["ctrl-r"], [":", "r", "e", "s", "e", "t", "enter"]])
  func startingOverGivesTheClusterOfTheOpening(keys: [String]) {
    var desk = Desk()
    let opening = desk.digest
    desk.pass(.seconds(5))
    desk.command("fail node/worker-2")
    desk.command("scale deployment web --replicas=9")
    desk.press("esc " + keys.joined(separator: " "))
    #expect(desk.digest == opening && !desk.state.timeline.isInPast, "\(desk.text)")
    #expect(desk.state.timeline.branches.count(where: \.isUndone) == 1)
  }

  @Test(arguments: [": a b", "4 / w e", "ctrl-k u", "? / k", "P L", "F", "enter", "$ l s"])
  func backspaceHeldDownInTextChangesNothing(keys: String) {
    var desk = Desk()
    desk.command("fail node/worker-2")
    for key in keys.split(separator: " ") {
      desk.press(String(key))
      desk.settle()
    }
    let branch = desk.state.timeline.branchID
    for _ in 0..<20 { desk.press("backspace") }
    #expect(desk.state.timeline.branchID == branch && desk.state.observation.faults.count == 1)
  }

  @Test(arguments: ["backspace", "ctrl-r", "'#'"]) func aUsersOwnBindingWins(name: String) throws {
    let text = "keys: {help: \(name)}"
    let keys = try Configuration.read(Array(text.utf8), file: "config.yaml", themes: []).keys
    let key = try #require(Key(name: name.replacing("'", with: "")))
    #expect(keys.intent(key, in: .main) == .help)
  }

  @Test func aScenariosStepIsOfferedAgain() throws {
    let text = """
      {apiVersion: orrery/v1, kind: Scenario, timeline: [{fail: node/worker-1}, {heal: all}]}
      """
    let steps = try ScenarioReader.read(bytes: Array(text.utf8), file: "s.yaml").steps
    var desk = Desk()
    desk.loop.edit { $0.session.opening.offer(Guide(steps: steps)) }
    desk.press("x x backspace")
    #expect(desk.session.guide?.next == 1 && desk.state.observation.faults.count == 1)
    desk.press("backspace")
    #expect(desk.session.guide?.next == 0 && desk.state.observation.faults.isEmpty)
  }

  @Test func aRecordingIsKeptBeforeItLosesAnInput() throws {
    let folder = try TemporaryFolder()
    let path = folder.url.path + "/run.yaml"
    var desk = Desk()
    desk.loop.record(to: path)
    desk.command("create configmap first")
    desk.loop.updateOutputFiles(nil, now: 1)
    desk.press("esc backspace")
    #expect(desk.loop.finish() == nil)
    #expect(try !InputFile.text(path).contains("first"))
    let kept = try #require(try RecordedRun(RecordedRun.scenario(at: path + ".earlier-1")))
    #expect(kept.inputs.compactMap(\.action) == ["create configmap first"])
    withExtendedLifetime(folder) {}
  }

  @Test(
    .enabled(if: Repository.playsLongTests), arguments: ["2331b3f3", "6c324001", "ad196d47"])
  func aRecordingOfAnEarlierReleaseCanBeUndone(release: String) throws {
    let path = Repository.path("Tests/Stored/\(release)/recording.yaml")
    let run = try #require(try RecordedRun(RecordedRun.scenario(at: path)))
    var session = EarlierWork(run).session(ClusterSession.Options())
    let actions = session.timeline.ownActions
    try #require(!actions.isEmpty)
    for action in actions.reversed() {
      session.perform(.undo)
      #expect(session.timeline.now == action.at && !session.timeline.isInPast)
    }
    #expect(session.timeline.world.activeFaults.isEmpty)
  }

  @Test func aRunComesBackAsItWasLeft() throws {
    var desk = Desk()
    desk.command("fail node/worker-2")
    desk.pass(.seconds(20))
    desk.press("< 4")
    let moment = desk.microseconds
    try desk.resume()
    #expect(!desk.state.isRunning && desk.state.screen == .pods && desk.microseconds == moment)
    desk.press("L")
    #expect(desk.text.contains("worker-2 loses power"), "\(desk.text)")
    desk.press("esc space")
    desk.command("svc")
    try desk.resume()
    #expect(desk.state.isRunning && desk.state.screen == .resources, "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theLectureComesBackAtItsBeat() throws {
    let home = try TemporaryFolder()
    let folder = PrivateFolder(home.url.path)
    var desk = Desk()
    desk.loop.files.lastLesson = LastLessonPart(in: folder)
    desk.loop.edit { $0.session.set(.savedLessons(SavedLessons(in: folder))) }
    desk.command("lesson architecture")
    #expect(desk.text.contains("Press P and Enter to return"), "\(desk.text)")
    while desk.state.lesson?.index != 1 || desk.session.beat?.number != 2 {
      desk.press("page-down")
    }
    desk.loop.updateOutputFiles(nil, now: 0)
    desk = Desk()
    var resumed = try Desk(resumingLessonIn: folder)
    #expect(resumed.state.lesson?.index == 1 && resumed.session.beat?.number == 2)
    resumed.press("P enter")
    #expect(resumed.state.lesson == nil && resumed.state.observation.pods.readyCount == 8)
    resumed.loop.updateOutputFiles(nil, now: 0)
    #expect(LastLesson(in: folder) == nil)
    withExtendedLifetime(home) {}
  }

  @Test(arguments: [
    (0, 2, "sees the gap"), (1, 2, "The refusal"), (4, 1, "binds the pod"), (5, 3, "counts web's"),
    (7, 3, "knows its name"),
  ])
  func aPlaceFromBeforeTheNewBeatsShowsTheSameStep(scene: Int, beat: Int, words: String) throws {
    let home = try TemporaryFolder()
    let folder = PrivateFolder(home.url.path)
    let place = #"{"lesson":"architecture3","scene":\#(scene),"beat":\#(beat)}"#
    try folder.write(place, as: "lecture.json")
    let desk = try Desk(resumingLessonIn: folder)
    #expect(desk.session.beat?.panel.caption.contains(words) == true, "\(desk.text)")
    withExtendedLifetime(home) {}
  }

  @Test(.enabled(if: Repository.playsLongTests)) func inALessonOnlyTheLearnersActionsAreUndone() {
    var desk = Desk()
    desk.command("lesson architecture")
    desk.press("page-down page-down")
    let beat = desk.session.beat?.number
    let inputs = desk.inputCount
    desk.press("backspace")
    #expect(desk.inputCount == inputs && desk.text.contains("nothing to undo"), "\(desk.text)")
    desk.command("fail node/worker-1")
    #expect(desk.session.isOnDetour)
    desk.press("backspace")
    #expect(!desk.session.isOnDetour && desk.session.beat?.number == beat)
  }
}

extension Desk {
  /// What `orrery --resume` opens after the user has left in a lesson.
  fileprivate init(resumingLessonIn state: PrivateFolder) throws {
    self.init()
    let last = try #require(LastLesson(in: state))
    loop.files.lastLesson = LastLessonPart(in: state)
    loop.edit { $0.session.set(.savedLessons(SavedLessons(in: state))) }
    let start = try session.start(of: last.load { _ in }, at: last.place)
    loop.edit { $0.resume(last, at: start) }
    loop.updateOutputFiles(nil, now: 0)
  }
}
