import ArgumentParser
import Basics
import Engine
import KubeAPI
import Manifests
import Platform
import Scenarios
import WhatIf

/// `orrery what-if FILE…`
struct WhatIfCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "what-if", abstract: "Try every single failure, and report what it takes down.",
    discussion: """
      Each node, master and zone loses power, each node is drained, and all are upgraded in turn, \
      every time in a fresh copy of the cluster. Ctrl-C prints what has been found so far.

      Exit code 0: done. 1: the check failed. 2: bad input. 130: interrupted.
      """)

  enum Output: String, ExpressibleByArgument, CaseIterable { case text, json, junit, markdown }

  @Argument(
    help: "An import or another scenario, manifests, or both to try a change; - is standard input.")
  var files: [String] = []
  @Option(help: "The report's format.") var output: Output = .text
  @Option(
    help:
      "Fail if a failure causes an outage longer than this, as 60s, or something is not judged.")
  var maxDown: String?
  @Option(
    help: ArgumentHelp(
      "Accept the findings of this earlier JSON report, unless they have grown.", valueName: "file")
  )
  var baseline: String?
  @Option(
    help: ArgumentHelp(
      "Say how many members of a StatefulSet may be lost, as db=1 or shop/db=1. It can be repeated.",
      valueName: "name=count"))
  var mayLose: [String] = []
  @Flag(help: "Also fail on blocked drains.") var strict: Bool = false
  @Option(
    help: ArgumentHelp(
      "Report only on these namespaces, separated by commas.", valueName: "namespaces"))
  var only: String?
  @Option(name: .customLong("for"), help: "How long each failure lasts. Default: 30m.")
  var span: String?
  @OptionGroup var threads: ThreadOptions
  @OptionGroup(title: "Manifests") var manifests: ManifestOptions
  @OptionGroup(title: "Cluster") var cluster: ClusterOptions

  /// Static, because a signal handler cannot capture it.
  private static let analysis: Analysis = Analysis()

  mutating func validate() throws {
    guard files.isEmpty else { return }
    throw ValidationError("what-if: expected a scenario or manifests, or - for standard input")
  }

  func run() throws {
    let check = check
    let allowances = allowances
    let length = span.map { Span.option("--for", $0, allowsZero: false) } ?? Analysis.defaultSpan
    let input = InputFiles(files, cluster: cluster, options: manifests)
    for notice in input.notices { Failure.warn(notice) }
    let prepared = StandIns(input.scenario, manifestSteps: input.manifestSteps)
    let world = ScenarioRunner.atRest(prepared.scenario).world
    let namespaces = only?.split(separator: ",").map(String.init) ?? []
    for name in namespaces where world.object(.namespace, ObjectKey(name: name)) == nil {
      Failure.badInput("--only \(name): the cluster has no such namespace")
    }
    for key in allowances.map(\.statefulSet) where world.object(.statefulSet, key) == nil {
      Failure.badInput("--may-lose: the namespace \(key.namespace) has no StatefulSet \(key.name)")
    }
    let usualInterrupt = signal(SIGINT) { _ in WhatIfCommand.analysis.cancel() }
    func analyse(_ baseline: Baseline, triesRemedies: Bool) -> Report {
      let progress = ProgressLine("")
      defer { progress?.finish() }
      return Self.analysis.run(
        baseline, lasting: length, threads: threads.count, namespaces: namespaces,
        triesRemedies: triesRemedies
      ) { progress?.update($0.text) }
    }
    var report = analyse(
      Baseline(world, standIns: prepared, allowances: allowances), triesRemedies: true)
    report.check = check
    report.unreadFolders = UnreadFiles(below: files, read: input.paths).folders
    if input.isChange, report.isComplete {
      var unchanged = input.scenario
      unchanged.steps.removeLast(input.manifestSteps)
      let before = Baseline(ScenarioRunner.atRest(unchanged).world, allowances: allowances)
      let earlier = analyse(before, triesRemedies: false)
      if earlier.isComplete { report.compare(with: earlier) }
    }
    signal(SIGINT, usualInterrupt)
    report.isInterrupted = Self.analysis.isInterrupted
    switch output {
    case .text:
      StandardStream.output.print(
        report.text { "\(dashboardCommand) --before \(ShellWords.quoted($0.target))" })
    case _ where !report.isComplete: break
    case .json: StandardStream.output.print(report.json.text(pretty: true) + "\n")
    case .junit: StandardStream.output.print(report.junit)
    case .markdown: StandardStream.output.print(report.markdown)
    }
    guard report.isComplete else {
      Failure.warn("interrupted after \(report.outcomes.count) of \(report.total) failures")
      throw ExitCode(130)
    }
    if let breach = report.breach {
      Failure.warn("--max-down \(maxDown ?? Self.usualLimit): \(breach)")
      throw ExitCode(1)
    }
  }

  private static let usualLimit: String = "60s"

  private var allowances: [LossAllowance] {
    mayLose.map { text in
      guard let given = LossAllowance(text, defaultNamespace: manifests.namespace ?? "default")
      else { Failure.badInput("--may-lose \(text): expected a StatefulSet and a number, as db=1") }
      return given
    }
  }

  /// Nil unless a flag asks for one.
  private var check: Check? {
    guard maxDown != nil || baseline != nil || strict || output == .junit else { return nil }
    var check = Check(
      limit: Span.option("--max-down", maxDown ?? Self.usualLimit), isStrict: strict)
    guard let baseline else { return check }
    do throws(ManifestProblem) {
      let bytes = try ManifestReader.bytes(path: baseline)
      if let json = try? JSONParser.parse(bytes), check.allow(json) { return check }
      if let problem = JSONStream.problem(in: bytes, file: baseline) { throw problem }
    } catch {
      Failure.badInput(error.description)
    }
    Failure.badInput("--baseline \(baseline): expected a report of what-if --output json")
  }

  /// This command line without the subcommand and the flags that only it has.
  private var dashboardCommand: String {
    let own = [
      "--output", "--max-down", "--for", "--threads", "--baseline", "--only", "--may-lose",
    ]
    var (kept, rest) = (["orrery"], CommandLine.arguments.dropFirst(2))
    while let word = rest.popFirst() {
      if own.contains(word) {
        _ = rest.popFirst()
      } else if word != "--", word != "--strict", !own.contains(where: { word.hasPrefix($0 + "=") })
      {
        kept.append(ShellWords.quoted(word))
      }
    }
    return (files.contains("-") ? "… | " : "") + kept.joined(separator: " ")
  }

}

extension ScenarioRunner {
  /// Runs a scenario and lets its cluster come to rest. Exits with code 2 if a step cannot be done.
  static func atRest(_ scenario: Scenario) -> ScenarioRunner {
    guard !scenario.cluster.masters.isEmpty else {
      Failure.badInput("expected a Kubernetes cluster, but this one has no master")
    }
    if let notice = scenario.replayNotice { Failure.warn(notice) }
    let progress = ProgressLine("starting the cluster")
    var runner = ScenarioRunner(scenario)
    while !runner.isFinished {
      do throws(ScenarioProblem) { if try runner.runNext() { continue } } catch {
        progress?.finish()
        Failure.badInput("\(error.source): \(error.message)")
      }
      progress?.finish()
      guard let step = runner.failed.last else { break }
      let lines = step.found.split(separator: "\n")
      let found = lines.first { $0.lowercased().hasPrefix("error") } ?? lines.last ?? ""
      Failure.badInput("\(step.source): expected that \(step.text), but found: \(found)")
    }
    progress?.update("waiting for the cluster to settle")
    runner.comeToRest()
    progress?.finish()
    return runner
  }
}
