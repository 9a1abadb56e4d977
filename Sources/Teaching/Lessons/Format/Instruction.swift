import Basics
import KubeAPI
import Manifests
import Scenarios

/// A lesson step with its figures filled in, ready to run.
enum Instruction: Sendable {
  /// A command or a fault, as in a scenario.
  case act(ScenarioStep, showsOutput: Bool)
  /// The move with this label, in the role that the user has taken.
  case move(String)
  case wait(Span)
  /// `until`, `expect` or, with a name, `check`.
  case require(Condition, within: Span, checkpoint: String?)
  /// A `let` step, which stores measurements under names.
  case measure([(name: String, measure: Measure)])
  case track([Tracker])

  /// The most virtual time that one step may wait.
  private static let longestWait: Span = .hours(1)

  init(_ step: LessonStep, _ figures: Figures) throws(ManifestProblem) {
    let syntax = step.syntax
    var tree =
      step.verb == "request"
      ? figures.fill(request: step.tree) : try figures.fill(step.tree, syntax)
    let value: YAMLTree = tree.fields.first?.tree ?? tree
    func span(_ field: YAMLTree) throws(ManifestProblem) -> Span {
      let span: Span = try syntax.span(field)
      guard span <= Self.longestWait else { throw syntax.problem(field, "expected at most 1h") }
      return span
    }
    switch step.verb {
    case "wait":
      try syntax.check(tree, ["wait"])
      self = .wait(try span(value))
    case "move":
      try syntax.check(tree, ["move"])
      self = .move(try syntax.text(value))
    case "until", "expect", "check":
      let isCheck: Bool = step.verb == "check"
      try syntax.check(
        tree, [step.verb] + (isCheck ? ["that", "otherwise"] : []) + ["within", "timeout"])
      if let advice = tree["otherwise"] { _ = try syntax.text(advice) }
      if isCheck, step.checkpoint == nil {
        throw syntax.problem(value, "expected a sentence that names the checkpoint")
      }
      let condition: YAMLTree = isCheck ? try syntax.required("that", in: tree) : value
      var limit: Span = step.verb == "until" ? ScenarioStep.defaultTimeout : .zero
      for field in condition.fields + tree.fields where ["within", "timeout"].contains(field.key) {
        limit = try span(field.tree)
      }
      self = .require(
        try Condition(condition, figures, syntax), within: limit, checkpoint: step.checkpoint)
    case "let":
      var measures: [(name: String, measure: Measure)] = []
      for field in try Self.definitions(tree, syntax) {
        measures.append((field.key, try Measure(field.tree, syntax)))
      }
      self = .measure(measures)
    case "track":
      var trackers: [Tracker] = []
      for field in try Self.definitions(tree, syntax) {
        trackers.append(try Tracker(field, syntax))
      }
      self = .track(trackers)
    default:
      var showsOutput: Bool = false
      if let show: YAMLTree = tree["show"] { showsOutput = try syntax.bool(show) }
      tree.fields.removeAll { $0.key == "show" }
      do throws(ManifestProblem) {
        self = .act(try syntax.step(tree), showsOutput: showsOutput)
      } catch {
        var problem: ManifestProblem = error
        if problem.message.hasPrefix("unknown step") {
          problem.message += ", check, let, track, move"
        }
        throw problem
      }
    }
  }

  private static func definitions(
    _ step: YAMLTree, _ syntax: ScenarioSyntax
  ) throws(ManifestProblem) -> [YAMLTree.Field] {
    let verb: YAMLTree.Field = step.fields[0]
    try syntax.check(step, [verb.key])
    guard !verb.tree.fields.isEmpty else {
      throw syntax.problem(verb.tree, "expected a mapping of names to measures")
    }
    return verb.tree.fields
  }
}
