import Basics
import Engine
import KubeAPI
import Manifests
import Scenarios

/// A scenario predicate, or bounds on a figure: `{value: delay, atLeast: 35s, atMost: 60s}`.
enum Condition: Sendable {
  enum Relation: String, Sendable, CaseIterable {
    case `is`, isNot, atLeast, atMost, above, below
  }

  struct Bound: Sendable {
    let relation: Relation
    let limit: Figure

    var text: String {
      switch relation {
      case .is: limit.text
      case .isNot: "anything but \(limit.text)"
      case .atLeast: "at least \(limit.text)"
      case .atMost: "at most \(limit.text)"
      case .above: "more than \(limit.text)"
      case .below: "less than \(limit.text)"
      }
    }

    func admits(_ figure: Figure) -> Bool {
      let (found, wanted): (Int, Int) = (figure.magnitude ?? 0, limit.magnitude ?? 0)
      switch relation {
      case .is: return figure == limit
      case .isNot: return figure != limit
      case .atLeast: return found >= wanted
      case .atMost: return found <= wanted
      case .above: return found > wanted
      case .below: return found < wanted
      }
    }
  }

  case predicate(Predicate)
  case comparison(Measure, [Bound])

  init(_ tree: YAMLTree, _ figures: Figures, _ syntax: ScenarioSyntax) throws(ManifestProblem) {
    guard let value: YAMLTree = tree["value"] else {
      self = .predicate(try syntax.predicate(tree))
      return
    }
    let relations: [String] = Relation.allCases.map(\.rawValue)
    try syntax.check(tree, ["value"] + relations + ["within", "timeout"])
    let measure: Measure
    if case .object = value.json {
      measure = try Measure(value, syntax)
    } else if case .string(let name) = value.json, let figure: Figure = figures.values[name] {
      measure = Measure(standIn: figure) { _, state in state.figures.values[name] ?? figure }
    } else {
      throw syntax.problem(
        value, "expected a measure, or a name that an earlier let or track defines")
    }
    var bounds: [Bound] = []
    for field in tree.fields {
      guard let relation: Relation = Relation(rawValue: field.key) else { continue }
      let limit: Figure
      switch measure.standIn {
      case .duration: limit = .duration(try syntax.span(field.tree))
      case .number, .bytes:
        limit = measure.standIn.with(magnitude: try syntax.integer(field.tree, 0...Int.max))
      case .text:
        guard relation == .is || relation == .isNot else {
          throw syntax.problem(field.tree, "expected is or isNot, because the value is text")
        }
        limit = .text(try syntax.text(field.tree))
      }
      bounds.append(Bound(relation: relation, limit: limit))
    }
    guard !bounds.isEmpty else {
      throw syntax.problem(tree, "expected one of \(relations.joined(separator: ", "))")
    }
    self = .comparison(measure, bounds)
  }

  /// A description of the condition.
  var text: String {
    switch self {
    case .predicate(let predicate): predicate.text
    case .comparison(_, let bounds): bounds.map(\.text).joined(separator: " and ")
    }
  }

  func evaluate(_ world: World, _ state: ScriptState) -> Finding {
    switch self {
    case .predicate(let predicate): return predicate.evaluate(world)
    case .comparison(let measure, let bounds):
      let figure: Figure = measure.read(world, state)
      return Finding(bounds.allSatisfy { $0.admits(figure) }, figure.text)
    }
  }
}
