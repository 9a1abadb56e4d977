import ArgumentParser
import Basics
import Dashboard
import Engine
import Foundation
import Inspection
import KubeAPI
import Manifests
import Scenarios
import Session

/// `orrery run`: the dashboard's world without the dashboard.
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

      Exit code 0: everything asked for held. 1: an expectation failed. 2: bad input. 3: an \
      invariant broke.
      """)

  enum Output: String, ExpressibleByArgument, CaseIterable { case text, json }

  @Argument(help: "A scenario, or manifests (YAML or JSON); - is standard input.")
  var files: [String] = []
  @Option(help: "Go on until: converged.") var until: String?
  @Option(name: .customLong("for"), help: "Go on for a span of virtual time, as 10m.")
  var span: String?
  @Option(help: "At most this much virtual time for --until. Default: 30m.") var timeout: String?
  @Option(help: "text or json.") var output: Output = .text
  @Option(help: "Write the trace to a file, one JSON object a line.") var trace: String?
  @Option(help: "Write what was done as a scenario that replays bit for bit.") var record: String?
  @OptionGroup var cluster: ClusterOptions

  mutating func validate() throws {
    guard !files.isEmpty else {
      throw ValidationError(
        "run: expected a scenario or manifests, or - for standard input (orrery without run opens "
          + "the dashboard)")
    }
    if let until, until != "converged" {
      throw ValidationError("--until \(until): expected converged")
    }
    for (name, text) in [("for", span), ("timeout", timeout)] {
      if let text, Span(goDuration: text).map({ $0 < .zero }) ?? true {
        throw ValidationError("--\(name) \(text): expected a duration such as 90s or 10m")
      }
    }
  }

  mutating func run() throws {
    var scenario = InputFiles.scenario(files, options: cluster)
    if until != nil {
      let limit = timeout.flatMap(Span.init(goDuration:)) ?? ScenarioStep.defaultTimeout
      scenario.steps.append(
        ScenarioStep(.until(.converged, timeout: limit), source: "--until converged"))
    }
    if let span = span.flatMap(Span.init(goDuration:)) {
      scenario.steps.append(ScenarioStep(.wait(span), source: "--for"))
    }
    var runner = ScenarioRunner(scenario)
    do throws(ScenarioProblem) {
      try runner.run()
    } catch {
      Failure.badInput("\(error.source): \(error.message)")
    }
    if let trace { write(runner.world, to: trace) }
    if let record, let problem = OutsideFiles().write(Array(runner.recordingText.utf8), to: record)
    {
      Failure.badInput(problem)
    }
    switch output {
    case .text: print(TextReport(runner).text, terminator: "")
    case .json: print(JSONReport(runner).text)
    }
    if !runner.world.monitor.violations.isEmpty { throw ExitCode(3) }
    if !runner.failed.isEmpty { throw ExitCode(1) }
  }

  private func write(_ world: World, to path: String) {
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
    do {
      try Data(text.utf8).write(to: URL(fileURLWithPath: path))
    } catch {
      Failure.badInput("\(path): cannot be written: \(error.localizedDescription)")
    }
  }
}
