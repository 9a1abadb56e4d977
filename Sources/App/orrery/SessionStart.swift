import ArgumentParser
import Basics
import Engine
import FileAccess
import KubeAPI
import Manifests
import Platform
import Scenarios
import Session

/// The flags that keep and continue work, which the dashboard and `serve` share.
struct WorkOptions: ParsableArguments {
  @Flag(help: "Continue the latest run, with its history, bookmarks and branches.")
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
  private(set) var savedRun: SavedRun?
  var outputs: OutputPaths
  var drillResults: DrillResultsFile?
  private var earlier: EarlierWork?
  private var recordFile: OutputFile?
  /// What the user should be told once the session is open.
  private(set) var notices: [String] = []

  var continues: Bool { earlier != nil }

  init(
    _ files: [String], _ work: WorkOptions, cluster: ClusterOptions,
    manifests: ManifestOptions? = nil, asksFirst: Bool = false
  ) {
    if work.resume, let file = files.first {
      Failure.badInput("--resume continues the latest run, and takes no file such as \(file)")
    }
    let input = InputFiles(
      files, cluster: cluster, options: manifests,
      fallback: files.isEmpty && !work.empty && cluster.like == nil
        ? DemoApplication.manifests : [], asksFirst: asksFirst)
    (scenario, inputPaths) = (input.scenario, input.paths)
    // A recording may be opened and continued in one command.
    let isSameFile =
      scenario.isRecording && files.map(Paths.canonical) == [work.record.map(Paths.canonical)]
    outputs = OutputPaths(force: work.force, inputs: isSameFile ? [] : input.paths)
    recordFile = outputs.claim("--record", work.record, as: .recording)
    let progress = ProgressLine("reading the earlier run")
    do {
      defer { progress?.finish() }
      try findEarlierWork(files, work, isSameFile: isSameFile)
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

  private mutating func findEarlierWork(_ files: [String], _ work: WorkOptions, isSameFile: Bool)
    throws
  {
    var recorded: RecordedRun?
    if let path = work.record, !work.force, !isSameFile, let status = FileStatus(path),
      status.isRegular, status.size > 0
    {
      recorded = try RecordedRun(RecordedRun.scenario(at: path))
    }
    let path = work.record ?? ""
    if work.resume {
      let (run, skipped) = try SavedRun.latest(in: .state)
      let saved = try EarlierWork(run)
      (savedRun, earlier) = (run, saved)
      if skipped > 0 {
        notices.append("a newer run is open in another Orrery; this is an older one")
      }
      if let recorded, !saved.contains(recorded) {
        throw FileProblem(path, "the file records another run; --force replaces it")
      }
    } else if let recorded {
      earlier = EarlierWork(recorded)
      let unused = files.first.map { ", so \($0) is not applied" } ?? ""
      notices.append("continuing \(path)\(unused); --force starts over")
    } else {
      earlier = try RecordedRun(scenario).map(EarlierWork.init)
    }
  }

  /// Real clients compute ages from their own clock, so a new cluster that they use runs at the present.
  mutating func startAtPresent() {
    guard !continues, !scenario.isRecording, scenario.cluster.startTime == .powerOn else { return }
    let now = Timestamp(microseconds: Int64(time(nil)) * 1_000_000)
    scenario.cluster.startTime = now + (.zero - ClusterSession.startupAllowance)
  }

  /// The session that continues the earlier work; nil if there is none.
  func continuedSession(_ options: ClusterSession.Options) -> ClusterSession? {
    guard let earlier else { return nil }
    let progress = ProgressLine("replaying")
    defer { progress?.finish() }
    return earlier.session(options) { done, total in
      progress?.update("replaying: \(done.humanDuration) of \(total.humanDuration)")
    }
  }

  func sessionFiles(_ served: OpenGateways?) -> SessionFiles {
    var files = SessionFiles()
    files.inputPaths = inputPaths
    files.drillResults = drillResults
    files.saver = RunSaver(in: .state, continuing: savedRun)
    files.saver?.attachments = served?.attachments() ?? [:]
    do throws(FileProblem) { if let recordFile { try files.record(to: recordFile) } } catch {
      served?.close()
      Failure.badInput("--record \(error)")
    }
    return files
  }
}

extension SessionFiles {
  /// Completes the files, and says how to continue. Call it last, once the terminal is restored.
  mutating func end(_ session: ClusterSession, _ served: OpenGateways?, resumeCommand: String) {
    if let served { saver?.attachments = served.attachments() }
    let (notes, error) = finish(session)
    served?.close()
    for note in notes { Failure.warn(note) }
    if isSaved { Failure.warn("this run is saved; continue it with: \(resumeCommand)") }
    if let error { Failure.badInput(error) }
  }
}
