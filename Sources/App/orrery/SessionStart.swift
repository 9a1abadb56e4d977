import ArgumentParser
import Basics
import Engine
import FileAccess
import KubeAPI
import Lessons
import Manifests
import Platform
import Scenarios
import Session

/// The flags that keep and continue work, which the dashboard and `serve` share.
struct WorkOptions: ParsableArguments {
  @Flag(help: "Continue the latest run, or the one named after it; `orrery runs` lists them.")
  var resume: Bool = false
  @Option(help: "Write what is done as a scenario that replays bit for bit, or continue that file.")
  var record: String?
  @Flag(help: "Let an output replace any file, and let --record start over.")
  var force: Bool = false
  @Flag(help: "Start without the demo application.") var empty: Bool = false
}

/// What a session starts from: its files, a recording, or the latest saved run.
/// Creating the value checks everything, and exits with one line on bad input.
struct SessionStart {
  private(set) var scenario: Scenario
  let inputPaths: [String]
  /// How many of the scenario's last steps apply manifests from the command line.
  let manifestSteps: Int
  private(set) var savedRun: SavedRun?
  var outputs: OutputPaths
  var drill: DrillStart?
  private var earlier: EarlierWork?
  /// How many inputs the file of `--record` has already.
  private var foundInputs: Int = 0
  private let source: ScenarioSource?
  private let takesTurnsOnScreen: Bool
  private var recordFile: OutputFile?
  /// What the user should be told once the session is open.
  var notices: [String] = []
  /// Lets the session make up for the real time that its start takes.
  private(set) var wallClockPace: WallClockPace = WallClockPace()

  /// Nil unless `--resume` goes back into a lesson.
  private var lastLesson: LastLesson?
  private let asksFirst: Bool

  var continues: Bool { earlier != nil }
  var runPlace: RunPlace? { earlier?.place }

  init(
    _ files: [String], _ work: WorkOptions, cluster: ClusterOptions,
    manifests: ManifestOptions? = nil, asksFirst: Bool = false, hasScreen: Bool = false
  ) {
    if work.resume, files.count > 1 {
      Failure.badInput("--resume takes the name of one run; `orrery runs` lists them")
    }
    self.asksFirst = asksFirst
    let (name, files) = work.resume ? (files.first, []) : (nil, files)
    let input = InputFiles(
      files, cluster: cluster, options: manifests,
      fallback: files.isEmpty && !work.empty && cluster.like == nil && !cluster.bare
        ? DemoApplication.manifests : [], asksFirst: asksFirst)
    (scenario, inputPaths, source) = (input.scenario, input.paths, input.source)
    manifestSteps = input.manifestSteps
    takesTurnsOnScreen = input.takesTurnsOnScreen
    notices = input.notices
    // A recording may be opened and continued in one command.
    let isSameFile =
      scenario.isRecording && files.map(Paths.canonical) == [work.record.map(Paths.canonical)]
    outputs = OutputPaths(force: work.force, inputs: isSameFile ? [] : input.paths)
    recordFile = outputs.claim("--record", work.record, as: .recording)
    // Its thread would slow the whole session down: see `CReferenceCounts`.
    let hasEarlierRun =
      work.resume || scenario.isRecording || work.record.flatMap { FileStatus($0) } != nil
    let progress = hasEarlierRun ? ProgressLine("reading the earlier run") : nil
    do {
      defer { progress?.finish() }
      if work.resume, name == nil, hasScreen { lastLesson = LastLesson(in: .state) }
      let hasOnlyLesson = lastLesson != nil && SavedRun.all(in: .state).isEmpty
      if work.resume, !hasOnlyLesson { try openRun(named: name, asksFirst: asksFirst) }
      try findRecording(files, work, isSameFile: isSameFile)
    } catch let problem as ScenarioProblem {
      Failure.badInput("\(problem.source): \(problem.message)")
    } catch {
      Failure.badInput((work.resume ? "--resume: " : "") + "\(error)")
    }
    guard let earlier else { return }
    notices += earlier.notices
    if cluster.applied(to: earlier.spec) != earlier.spec {
      Failure.badInput(
        work.resume
          ? "--resume: the saved run's cluster differs from the one that the flags describe"
          : "--record \(work.record ?? ""): the file records another cluster; --force starts over")
    }
  }

  /// Earlier work goes on with the cluster that it had.
  mutating func prepareForScreen() {
    if !continues { scenario.cluster.takesTurns = takesTurnsOnScreen }
  }

  static let noRuns: String = "no run is saved; Orrery saves a run once you change something"

  /// Opens the named run, or else the newest that is free and can be read.
  private mutating func openRun(named name: String?, asksFirst: Bool) throws {
    let runs = try name.map { [try SavedRun.open($0, in: .state)] } ?? SavedRun.all(in: .state)
    var problem: (any Error)?
    for found in runs {
      guard let run = name == nil ? try? found.locked() : found else {
        notices.append(
          "the newer run \(found.name) is open in another Orrery; this is an older one")
        continue
      }
      do {
        earlier = try EarlierWork(run) { Console.disclose($0, asksFirst: asksFirst) }
        savedRun = run
        return
      } catch {
        problem = problem ?? error
        notices.append("the newer run \(found.name) cannot be read; this is an older one: \(error)")
      }
    }
    throw problem
      ?? FileProblem(
        Paths.join(PrivateFolder.state.path, "runs"),
        runs.isEmpty ? Self.noRuns : "every saved run is open in another Orrery")
  }

  private mutating func findRecording(_ files: [String], _ work: WorkOptions, isSameFile: Bool)
    throws
  {
    var recorded: RecordedRun?
    if let path = work.record, !work.force, !isSameFile, let status = FileStatus(path),
      status.isRegular, status.size > 0
    {
      recorded = try RecordedRun(RecordedRun.scenario(at: path))
    }
    let path = work.record ?? ""
    if let saved = earlier {
      if let recorded, !saved.contains(recorded) {
        throw FileProblem(path, "the file records another run; --force replaces it")
      }
    } else if let recorded {
      earlier = EarlierWork(recorded)
      let unused = files.first.map { ", so \($0) is not applied" } ?? ""
      notices.append("continuing \(path)\(unused); --force starts over")
    } else {
      let opened = try RecordedRun(scenario)
      earlier = opened.map(EarlierWork.init)
      if isSameFile { recorded = opened }
    }
    foundInputs = recorded?.inputs.count ?? 0
    if let recorded, recorded.notice != nil { try keepCopy(of: path, recorded) }
  }

  /// Continuing a recording rewrites it for this engine revision.
  private mutating func keepCopy(of path: String, _ recording: RecordedRun) throws(FileProblem) {
    let stem = "\(path).revision-\(recording.engineRevision ?? 1)"
    let copy = try OutputFile.keepCopy(of: path, as: stem)
    notices.append("the original recording is kept as \(copy)")
  }

  /// Real clients compute ages from their own clock, so a new cluster that they use runs at the present.
  mutating func startAtPresent() {
    guard !continues, !scenario.isRecording, scenario.cluster.startTime == .powerOn else { return }
    let now = Timestamp(microseconds: Int64(Date().timeIntervalSince1970 * 1_000_000))
    scenario.cluster.startTime = now.truncatedToSeconds + (.zero - ClusterSession.startupAllowance)
    wallClockPace = WallClockPace(showing: now, at: DispatchTime.now().uptimeNanoseconds / 1000)
  }

  /// The session that continues the earlier work; nil if there is none.
  mutating func continuedSession(_ options: ClusterSession.Options) -> ClusterSession? {
    guard let earlier else { return nil }
    let progress = ProgressLine("replaying")
    defer { progress?.finish() }
    var session = earlier.session(options) { done, total in
      progress?.update("replaying: \(done.humanDuration) of \(total.humanDuration)")
    }
    if savedRun != nil, let notice = earlier.resumeHome(in: &session) { notices.append(notice) }
    return session
  }

  /// Has the session save its lessons, and prepares the one that is asked for or was left. Exits with
  /// one line if that cannot be opened, unless `--resume` has a run to go on with.
  mutating func prepare(lesson asked: LessonOpening?, in session: inout ClusterSession)
    -> LessonOpening?
  {
    do {
      var opening =
        try asked ?? lastLesson.map { try LessonOpening(resuming: $0, asksFirst: asksFirst) }
      var prepared = session
      prepared.saveLessons(answers: opening?.answers)
      try opening?.prepare(in: prepared)
      session = prepared
      return opening
    } catch {
      guard continues else { Failure.badInput((asked == nil ? "--resume: " : "") + "\(error)") }
      notices.append("the lesson that you left cannot be opened; this is your last run: \(error)")
      session.saveLessons(answers: nil)
      return nil
    }
  }

  func sessionFiles(_ served: OpenGateways?) -> SessionFiles {
    var files = SessionFiles()
    files.inputPaths = inputPaths
    files.drillResults = drill?.results
    files.drill = drill?.saver
    files.lastLesson = LastLessonPart(in: .state)
    files.run = RunPart(in: .state, continuing: savedRun, as: earlier)
    files.run?.source = earlier == nil ? source : earlier?.source
    files.run?.attachments = served?.attachments() ?? [:]
    do throws(FileProblem) {
      if let recordFile { try files.record(to: recordFile, found: foundInputs) }
    } catch {
      served?.close()
      Failure.badInput("--record \(error)")
    }
    return files
  }
}

extension SessionFiles {
  /// Completes the files, and says how to continue. Call it last, once the terminal is restored.
  mutating func end(_ session: ClusterSession, _ served: OpenGateways?, resumeCommand: String) {
    if let served { run?.attachments = served.attachments() }
    let (notes, error) = finish(session)
    served?.close()
    for note in notes { Failure.warn(note) }
    if isSaved { Failure.warn("this run is saved; continue it with: \(resumeCommand)") }
    if let error { Failure.badInput(error) }
  }
}
