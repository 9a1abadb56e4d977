import Basics
import Engine
import Scenarios

/// A fuzzer's run as a scenario file, which can be shrunk to the steps that make it fail.
public struct FuzzScenario: Sendable {
  private enum Step: Sendable {
    case wait(Span)
    /// A fault, repair or command, which shrinking may remove.
    case optional(String)
    case required(String)
  }

  public let name: String
  private let spec: ClusterSpec
  private var steps: [Step] = []

  init(name: String, _ spec: ClusterSpec) {
    self.name = name
    self.spec = spec
  }

  mutating func wait(_ span: Span) { steps.append(.wait(span)) }

  /// Adds a step that shrinking keeps.
  mutating func require(_ step: String) { steps.append(.required(step)) }

  mutating func kubectl(_ line: String, timeout: Span, isRequired: Bool = false) {
    let step: String = "kubectl: \(line)\n    exitCode: any\n    timeout: \(timeout.text)"
    steps.append(isRequired ? .required(step) : .optional(step))
  }

  mutating func etcdctl(_ line: String, timeout: Span) {
    steps.append(.optional("etcdctl: \(line)\n    exitCode: any\n    timeout: \(timeout.text)"))
  }

  mutating func ssh(_ host: String, _ command: String, timeout: Span, isRequired: Bool) {
    let step =
      "ssh: \(host)\n    run: |-\n      \(command)\n    exitCode: any\n    timeout: \(timeout.text)"
    steps.append(isRequired ? .required(step) : .optional(step))
  }

  /// Runs the file, and then the recording of that run. Says which of them, if any, does not end
  /// in the world with this digest.
  public func replayProblem(endingIn digest: String) -> String? {
    var text = text
    for form in ["scenario", "recording"] {
      guard let scenario = try? ScenarioReader.read(bytes: Array(text.utf8), file: name) else {
        return "its \(form) cannot be read"
      }
      var runner = ScenarioRunner(scenario)
      try? runner.run()
      let found = runner.world.digest().hexadecimal
      guard found == digest else { return "its \(form) ends with digest \(found)" }
      text = runner.recordingText
    }
    return nil
  }

  /// Adds inputs that shrinking keeps or removes together.
  mutating func add(together inputs: [Input]) {
    var recording: Recording = Recording(spec)
    steps.append(.optional(inputs.map { recording.action($0) }.joined(separator: "\n  - ")))
  }

  mutating func apply(_ object: String, timeout: Span) {
    steps.append(.optional("apply: \(object)\n    exitCode: any\n    timeout: \(timeout.text)"))
  }

  mutating func add(_ input: Input) {
    var recording: Recording = Recording(spec)
    let step: String = recording.action(input)
    // Keep the final repair: without it, any fault would keep the cluster from recovering.
    if case .healAll = input { require(step) } else { steps.append(.optional(step)) }
  }

  /// The scenario file.
  public var text: String {
    var text: String = Recording(spec).preamble(name: name) + "timeline:\n"
    var waited: Span = .zero
    for step in steps {
      switch step {
      case .wait(let span): waited = waited + span
      case .optional(let line), .required(let line):
        if waited > .zero { text += "  - wait: \(waited.text)\n" }
        waited = .zero
        text += "  - \(line)\n"
      }
    }
    return text
  }

  // MARK: Shrinking

  /// The number of faults, repairs and commands.
  public var inputCount: Int { removable.count }

  private var removable: [Int] {
    steps.indices.filter { if case .optional = steps[$0] { true } else { false } }
  }

  /// Removes steps, in ever smaller groups, for as long as it fails in the same way (delta debugging).
  /// Returns nil if the scenario does not fail.
  ///
  /// - Parameter budget: the largest number of trial runs.
  public func shrunk(budget: Int = 200) -> FuzzScenario? {
    guard let original: String = failure() else { return nil }
    var best: FuzzScenario = self
    var runs: Int = 0
    var size: Int = inputCount
    while runs < budget {
      size = max(1, (min(size, best.inputCount) + 1) / 2)
      let before: Int = best.inputCount
      var position: Int = 0
      while position < best.inputCount, runs < budget {
        var candidate: FuzzScenario = best
        for index in best.removable[position...].prefix(size).reversed() {
          candidate.steps.remove(at: index)
        }
        runs += 1
        if candidate.failure() == original { best = candidate } else { position += size }
      }
      if size == 1, best.inputCount == before { break }
    }
    return best
  }

  /// Runs the file as `orrery run` would, and names the first check that fails. Clusters fail to
  /// converge for unrelated reasons, so that check also names its first unmet goal.
  private func failure() -> String? {
    guard let scenario: Scenario = try? ScenarioReader.read(bytes: Array(text.utf8), file: name)
    else { return nil }
    var runner: ScenarioRunner = ScenarioRunner(scenario)
    try? runner.run()
    if let violation = runner.world.monitor.violations.first { return violation.rule.rawValue }
    guard let failed = runner.failed.first else { return nil }
    guard failed.text == Predicate.converged.text else { return failed.text }
    return Self.withoutCounts(failed.found)
  }

  /// Numbers of replicas may change as steps are removed.
  private static func withoutCounts(_ goal: String) -> String {
    goal.split(separator: " ").filter { $0.first?.isNumber != true }.joined(separator: " ")
  }
}
