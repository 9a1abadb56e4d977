import Basics
import Engine
import KubeAPI
import Scenarios

/// The `--output text` report: actions and expectation results in chronological order.
struct TextReport {
  let text: String

  /// - Parameter listsUnmet: the run has no expectation that would say how its manifests fared.
  init(_ runner: ScenarioRunner, listsUnmet: Bool = false) {
    let world = runner.world
    var lines: [String] = []
    // The last command's output, which a failed expectation need not repeat.
    var printed = ""
    for entry in runner.entries {
      switch entry {
      case .act(let act):
        lines += Self.lines(act)
        printed = act.output
      case .outcome(let outcome): lines += Self.lines(outcome, after: printed)
      }
    }
    for violation in world.monitor.violations {
      lines.append(
        "BROKEN \(JSONReport.seconds(violation.at))s  \(violation.rule.rawValue): \(violation.evidence)"
      )
    }
    let state = world.convergence()
    if listsUnmet { lines += Self.lines(unmetIn: state) }
    lines.append(
      "virtual time \(JSONReport.seconds(world.now))s, \(world.events) events, seed "
        + "\(world.spec.seed), digest \(world.digest().hexadecimal), "
        + (state.isConverged ? "converged" : "not converged"))
    text = lines.joined(separator: "\n").escapingControls + "\n"
  }

  /// The indent for actions and detail lines.
  private static let indent = "     "

  private static func lines(unmetIn state: Convergence) -> [String] {
    guard !state.isConverged else { return [] }
    let heading =
      "The run ended before the cluster had settled" + (state.missing.isEmpty ? "." : ":")
    let advice = "To wait for it, add --until converged, or a time such as --for 5m."
    return [heading] + state.missing.map { indent + $0 } + [advice]
  }

  private static func lines(_ act: ScenarioRunner.Act) -> [String] {
    var ending: [String] = []
    if let code = act.exitCode, code != 0 { ending.append("exit code \(code)") }
    let span = act.end - act.at
    if span >= .seconds(1) { ending.append("took \(span.brief)") }
    let end = ending.isEmpty ? "" : " (" + ending.joined(separator: ", ") + ")"
    var lines = [indent + time(act.at) + act.text + end]
    for line in act.output.escapingControls.split(separator: "\n", omittingEmptySubsequences: false)
    {
      lines.append(line.isEmpty ? "" : "\(indent)\(line)")
    }
    // Drop the empty element after a trailing newline.
    if act.output.isEmpty || act.output.utf8.last == UInt8(ascii: "\n") { lines.removeLast() }
    return lines
  }

  private static func lines(
    _ outcome: ScenarioRunner.Outcome, after printed: String
  ) -> [String] {
    let line = (outcome.holds ? "ok   " : "FAIL ") + time(outcome.at) + outcome.text
    guard !outcome.holds else { return [line] }
    let found = outcome.found == printed ? "what is printed above" : outcome.found
    return [line, indent + "\(outcome.source): found \(found)"]
      + outcome.causes.map { indent + "  <- " + $0 }
  }

  /// A column of seconds: `  48.312s  `.
  private static func time(_ tick: Tick) -> String {
    let text = JSONReport.seconds(tick)
    return String(repeating: " ", count: max(0, 8 - text.count)) + text + "s  "
  }
}

/// What `--output json` prints: one object.
struct JSONReport {
  let text: String

  init(_ runner: ScenarioRunner) {
    let world = runner.world
    var report = JSONObject()
    report["converged"] = .bool(world.convergence().isConverged)
    report["digest"] = .string(world.digest().hexadecimal)
    report["events"] = .integer(Int64(world.events))
    report["expectations"] = .array(runner.outcomes.map(Self.expectation))
    let items = world.kindsInUse.flatMap { world.objects($0) }.map { $0.json() }
    report["objects"] = .object(
      JSONObject([
        ("apiVersion", .string("v1")), ("items", .array(items)), ("kind", .string("List")),
      ]))
    report["seed"] = .unsigned(world.spec.seed)
    report["timeline"] = .array(
      runner.entries.map { entry in
        switch entry {
        case .act(let act): Self.act(act)
        case .outcome(let outcome): Self.expectation(outcome)
        }
      })
    report["violations"] = .array(
      world.monitor.violations.map { .string($0.rule.rawValue + ": " + $0.evidence) })
    report["virtualTime"] = .number(Self.seconds(world.now))
    text = JSONValue.object(report).text(pretty: true)
  }

  private static func expectation(_ outcome: ScenarioRunner.Outcome) -> JSONValue {
    var entry = JSONObject()
    entry["at"] = .number(seconds(outcome.at))
    if !outcome.causes.isEmpty {
      entry["causes"] = .array(outcome.causes.map(JSONValue.string))
    }
    entry["found"] = .string(outcome.found)
    entry["holds"] = .bool(outcome.holds)
    entry["source"] = .string(outcome.source)
    entry["text"] = .string(outcome.text)
    return .object(entry)
  }

  /// Only a command has an end, an exit code and an output.
  private static func act(_ act: ScenarioRunner.Act) -> JSONValue {
    var entry = JSONObject()
    entry["at"] = .number(seconds(act.at))
    if let code = act.exitCode {
      entry["end"] = .number(seconds(act.end))
      entry["exitCode"] = .integer(Int64(code))
      entry["output"] = .string(act.output)
    }
    entry["source"] = .string(act.source)
    entry["text"] = .string(act.text)
    return .object(entry)
  }

  /// Seconds to the millisecond, without a Double in between.
  static func seconds(_ tick: Tick) -> String {
    let milliseconds = tick.microseconds / 1000
    let rest = String(milliseconds % 1000)
    return "\(milliseconds / 1000)." + String(repeating: "0", count: 3 - rest.count) + rest
  }
}
