import Basics
import KubeAPI
import Manifests
import Scenarios

// What an answers file has of a scene with steps: `steps` and `wrongTries`.

/// A finding that was typed, and not accepted.
struct WrongTry: Sendable, Equatable {
  /// Its index in the scene.
  let step: Int
  let answer: String

  static let mostInScene: Int = 200
  /// What is typed is cut to this length.
  static let longestAnswer: Int = 200
}

extension [WrongTry] {
  var text: String {
    let lines = map { "  - {step: \($0.step + 1), answer: \($0.answer.quotedYAML)}\n" }
    return isEmpty ? "" : "  wrongTries:\n" + lines.joined()
  }

  init(_ tree: YAMLTree?, _ syntax: ScenarioSyntax) throws(ManifestProblem) {
    self = []
    guard let tree else { return }
    for item in try syntax.list(tree, of: "tries", 0...WrongTry.mostInScene) {
      try syntax.check(item, ["step", "answer"])
      let number = try syntax.integer(syntax.required("step", in: item), 1...100)
      let answer = try syntax.text(syntax.required("answer", in: item))
      append(WrongTry(step: number - 1, answer: String(answer.prefix(WrongTry.longestAnswer))))
    }
  }
}

extension [StepProgress.Mark] {
  var text: String {
    let lines = map { mark in
      let finding = mark.finding.map { ", finding: " + $0.quotedYAML } ?? ""
      let moment = "at: \(mark.at.microseconds)us, events: \(mark.events), actions: \(mark.inputs)"
      return "  - {\(moment)\(finding)}\n"
    }
    return isEmpty ? "" : "  steps:\n" + lines.joined()
  }

  init(_ tree: YAMLTree?, until end: Span, _ syntax: ScenarioSyntax) throws(ManifestProblem) {
    self = []
    guard let tree else { return }
    for item in try syntax.list(tree, of: "steps", 0...100) {
      try syntax.check(item, ["at", "events", "actions", "finding"])
      let time = try syntax.span(syntax.required("at", in: item))
      guard time <= end, time >= last?.at ?? .zero else {
        throw syntax.problem(item, "expected a time between that of the step before and ranAt")
      }
      let events = try syntax.integer(syntax.required("events", in: item), 0...1 << 50)
      let inputs = try syntax.integer(syntax.required("actions", in: item), 0...100_000)
      var finding: String?
      if let field = item["finding"] { finding = try syntax.text(field) }
      append(StepProgress.Mark(at: time, events: UInt64(events), inputs: inputs, finding: finding))
    }
  }
}
