import Engine
import KubeAPI
import Manifests
import Scenarios

/// Samples a measure while a scene waits, and keeps its minimum, maximum or mean.
struct Tracker: Sendable {
  private enum Statistic: String { case min, max, mean }

  let name: String
  let measure: Measure
  private let statistic: Statistic
  private var accumulated: Int128 = 0
  private var samples: Int128 = 0

  /// Reads `worst: {min: {traffic: web}}`.
  init(_ field: YAMLTree.Field, _ syntax: ScenarioSyntax) throws(ManifestProblem) {
    guard field.tree.fields.count == 1, let inner: YAMLTree.Field = field.tree.fields.first,
      let statistic: Statistic = Statistic(rawValue: inner.key)
    else { throw syntax.problem(field.tree, "expected min, max or mean of a measure") }
    name = field.key
    self.statistic = statistic
    measure = try Measure(inner.tree, syntax)
    guard measure.standIn.magnitude != nil else {
      throw syntax.problem(inner.tree, "expected a measure that gives a number")
    }
  }

  mutating func sample(_ world: World, into state: inout ScriptState) {
    let value: Int128 = Int128(measure.read(world, state).magnitude ?? 0)
    samples += 1
    switch statistic {
    case .min: accumulated = samples == 1 ? value : min(accumulated, value)
    case .max: accumulated = samples == 1 ? value : max(accumulated, value)
    case .mean: accumulated += value
    }
    let result: Int128 = statistic == .mean ? (accumulated + samples / 2) / samples : accumulated
    state.figures.values[name] = measure.standIn.with(magnitude: Int(result))
    state.figures.statistics[name] = statistic.rawValue
  }
}

extension Lesson {
  /// Whether a value tracked in this scene can affect its end state, or the text or steps of the
  /// scenes that continue from it.
  func dependsOnTrackers(of index: Int) -> Bool {
    let own: [LessonStep] = scenes[index].solution + scenes[index].steps
    let names: [String] = own.flatMap { $0.tree["track"]?.fields.map(\.key) ?? [] }
    guard !names.isEmpty else { return false }
    var steps: [LessonStep] = own.filter { !$0.isInstantCheck }
    var texts: [String] = []
    for scene in scenes[(index + 1)...].prefix(while: { $0.cluster == nil }) {
      steps += scene.setup + scene.solution + scene.steps
      texts += [scene.title, scene.filter, scene.narration, scene.task ?? "", scene.explanation]
      texts += scene.focus + scene.hints
      if let prediction: Prediction = scene.prediction {
        texts +=
          [prediction.question] + prediction.order.map(prediction.wording)
          + prediction.feedback.sorted { $0.key < $1.key }.map(\.value)
      }
    }
    let text: String = (texts + steps.map { $0.tree.json.text() }).joined()
    return names.contains {
      text.contains("$(\($0))") || text.contains("\"value\":" + JSONValue.string($0).text())
    }
  }
}

extension LessonStep {
  /// A checkpoint that neither waits nor stops the scene.
  var isInstantCheck: Bool {
    verb == "check"
      && ["within", "timeout"].allSatisfy { tree[$0] == nil && tree["that"]?[$0] == nil }
  }
}
