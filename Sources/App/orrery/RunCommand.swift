import FileAccess
import ArgumentParser
import Basics
import Engine
import Platform
import Inspection
import KubeAPI
import Manifests
import Scenarios
import Troubleshooting

/// `orrery run`: runs a simulation without the dashboard.
struct RunCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "run",
    abstract: "Run a scenario, or a cluster with manifests, without a screen.",
    discussion: """
      Prints, in the order of virtual time, what was done, what commands said and what came of \
      each expectation. A command that ends otherwise than expected ends the run, and so does an \
      `until` that does not come true.

      A scenario's kubectl may take 30m, or what stands beside it as `timeout`; then it is \
      interrupted, with exit code 130.

      Exit code 0: everything asked for held. 1: an expectation failed, or a recorded input was not applied. 2: bad input. 3: an \
      invariant broke.
      """)

  enum Output: String, ExpressibleByArgument, CaseIterable { case text, json }

  @Argument(help: "A scenario, or manifests (YAML, JSON or directories); - is standard input.")
  var files: [String] = []
  @Option(help: "Go on until: converged.") var until: String?
  @Option(name: .customLong("for"), help: "Go on for a span of virtual time, as 10m.")
  var span: String?
  @Option(help: "At most this much virtual time for --until. Default: 30m.") var timeout: String?
  @Option(help: "text or json.") var output: Output = .text
  @Option(help: "Write the trace to a file, one JSON object a line.") var trace: String?
  @Option(help: "Write what was done as a scenario that replays bit for bit.") var record: String?
  @Flag(help: "Let an output replace any file.") var force: Bool = false
  @OptionGroup(title: "Manifests") var manifests: ManifestOptions
  @OptionGroup(title: "Cluster") var cluster: ClusterOptions

  mutating func validate() throws {
    guard !files.isEmpty else {
      throw ValidationError(
        "run: expected a scenario or manifests, or - for standard input (orrery without run opens "
          + "the dashboard)")
    }
    if let until, until != "converged" {
      throw ValidationError("--until \(until): expected converged")
    }
  }

  mutating func run() throws {
    let limit: Span = timeout.map { Span.option("--timeout", $0) } ?? ScenarioStep.defaultTimeout
    let length: Span? = span.map { Span.option("--for", $0) }
    let input: InputFiles = InputFiles(files, cluster: cluster, options: manifests)
    for notice in input.notices { Failure.warn(notice) }
    var outputs: OutputPaths = OutputPaths(force: force, inputs: input.paths)
    let traceFile: OutputFile? = outputs.claim("--trace", trace, as: .trace)
    let recordFile: OutputFile? = outputs.claim("--record", record, as: .headlessRecording)
    var scenario: Scenario = input.scenario
    if until != nil {
      scenario.steps.append(
        ScenarioStep(.until(.converged, timeout: limit), source: "--until converged"))
    }
    if let length { scenario.steps.append(ScenarioStep(.wait(length), source: "--for")) }
    if let notice: String = scenario.replayNotice { Failure.warn(notice) }
    let runner: ScenarioRunner = Self.run(scenario)
    traceFile?.writeOrExit(traceText(runner.world))
    recordFile?.writeOrExit(Seal.added(to: runner.recordingText))
    switch output {
    case .text:
      let report = TextReport(runner, listsUnmet: input.manifestSteps > 0 && until == nil)
      print(report.text, terminator: "")
    case .json: print(JSONReport(runner).text)
    }
    if !runner.world.monitor.violations.isEmpty { throw ExitCode(3) }
    let isAnyInputLost = runner.entries.contains {
      if case .act(let act) = $0 { act.loss == .certain } else { false }
    }
    if !runner.failed.isEmpty || isAnyInputLost { throw ExitCode(1) }
  }

  private static func run(_ scenario: Scenario) -> ScenarioRunner {
    let progress: ProgressLine? = ProgressLine("booting the cluster")
    var runner: ScenarioRunner = ScenarioRunner(scenario)
    runner.investigate = { $0.answer(about: $1) }
    runner.explain = { $0.causes(in: $1) }
    let count: Int = scenario.steps.count
    runner.onProgress = { step, now in
      progress?.update("step \(step) of \(count), virtual time \(Int(now.seconds))s")
    }
    do throws(ScenarioProblem) {
      defer { progress?.finish() }
      try runner.run()
    } catch {
      Failure.badInput("\(error.source): \(error.message)")
    }
    return runner
  }

  private func traceText(_ world: World) -> String {
    var text = ""
    for entry in world.trace.after(.none) {
      let action = world.action(entry)
      var line = JSONObject()
      line["cause"] = .integer(Int64(entry.cause.rawValue))
      line["id"] = .integer(Int64(entry.id.rawValue))
      line["kind"] = .string("\(action.note.kind)")
      line["message"] = .string(action.note.message)
      if let subject = action.note.subject { line["subject"] = .string(subject.text) }
      line["time"] = .number(JSONReport.seconds(entry.at))
      line["who"] = .string(action.who)
      text += JSONValue.object(line).text() + "\n"
    }
    return text
  }
}
