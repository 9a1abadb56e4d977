import Scenarios

/// Why a step's command has not done what the step expects, in words that begin with the cause.
struct CommandFailure {
  let text: String

  init(_ step: ScenarioStep, typed line: String, exitCode: Int32?, output: String) {
    let command = line.trimmingPrefix("$ ").prefix { $0 != "\n" }.split(separator: " ")
      .prefix { !$0.hasPrefix("-") }.joined(separator: " ")
    let isInterrupted = exitCode == ScenarioRunner.Act.interrupted
    if exitCode != 0 {
      let outcome = command + (isInterrupted ? " has not finished." : " has failed.")
      text = Self.cause(in: output).map { "\($0) So \(outcome)" } ?? outcome
    } else if let wanted = step.expectedOutput, !output.contains(wanted) {
      text = "\(command) succeeds, and does not print \"\(wanted)\"."
    } else {
      text = "\(command) still succeeds, and should fail."
    }
  }

  private static func cause(in output: String) -> String? {
    let lines = output.split(whereSeparator: \.isNewline).filter {
      !$0.hasPrefix("Warning:") && !$0.hasPrefix("command terminated with exit code")
    }
    // Later errors only sum up the first, or say that the time has run out.
    let error = lines.first { $0.hasPrefix("error") || $0.hasPrefix("Error") }
    guard let line = error ?? lines.last else { return nil }
    var cause = line
    if error != nil, let colon = line.firstRange(of: ": ") { cause = line[colon.upperBound...] }
    if let inner = cause.firstRange(of: "due to error: ") { cause = cause[inner.upperBound...] }
    return String(cause) + (cause.hasSuffix(".") ? "" : ".")
  }
}
