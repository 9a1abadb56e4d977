import Basics
import Lessons
import Manifests
import SessionInterface

/// One scene of a drafted lesson, and its YAML.
struct DraftScene {
  struct Question {
    /// Equal for questions that differ only in their figures.
    let topic: String
    let text: String
    /// Each with what is wrong with it; nil for the answer.
    let options: [(text: String, feedback: String?)]
    /// The checkpoint that proves the answer, and so disproves the other options.
    let check: String
    var isAboutWait: Bool = false
    /// The answer, if that is a component, which a title may name.
    var actor: String?
  }

  /// What its explanation needs besides its run.
  struct Subject {
    let stage: DraftStage
    /// Whether it begins in the middle of a wait.
    let isSequel: Bool
    /// Whether its commands fail without a step that says so.
    let failsSilently: Bool
  }

  var title: String
  var subject: Subject?
  var stage: [String] = []
  var setup: [DraftStep]
  var narration: String = "Watch the cluster."
  var question: Question?
  var run: [DraftStep]
  /// They run last, so that their output agrees with the picture.
  var looks: [DraftStep] = []
  var explanation: String = ""

  private static let letters: [String] = ["a", "b", "c", "d"]

  /// The act as it was done, without any text.
  init(_ act: Demonstration.Act) {
    self.init(
      title: act.title, setup: act.setup, run: act.run + DraftStep.waits(for: act.finalWait))
  }

  init(title: String, setup: [DraftStep], run: [DraftStep]) {
    self.title = title
    self.setup = setup
    self.run = run
  }

  /// They would answer the next scene's question.
  mutating func hideCountdowns() {
    stage.replace(
      [DraftStage.Part.nodeStatus.rawValue], with: [DraftStage.Part.nodeReadiness.rawValue])
  }

  func renumbered(by numbers: RevisionNumbers) -> DraftScene {
    var scene = self
    scene.title = numbers.replaced(in: title)
    scene.narration = numbers.replaced(in: narration)
    for steps in [\DraftScene.setup, \.run, \.looks] {
      scene[keyPath: steps] = self[keyPath: steps].map {
        DraftStep(text: numbers.replaced(in: $0.text), action: $0.action)
      }
    }
    return scene
  }

  var text: String { lines.map { $0.text + "\n" }.joined() }

  /// Each line of its YAML, with the action that it belongs to.
  var lines: [DraftStep] {
    // A title takes no figures, so its dollars stay as they are.
    var head = ["  - title: " + title.quotedYAML]
    if !stage.isEmpty { head.append("    stage: [\(stage.joined(separator: ", "))]") }
    // The checkpoint comes at once after the wait that its question names.
    let check = question.map { [DraftStep(text: $0.check)] } ?? []
    var lines = Self.plain(head) + Self.list("setup", setup)
    lines += Self.plain(Self.passage("say", narration) + prediction)
    lines += Self.list("run", run + check + looks)
    return lines + Self.plain(Self.passage("explain", explanation) + [""])
  }

  private var prediction: [String] {
    guard let question else { return [] }
    let lettered = Array(zip(Self.letters, question.options))
    let feedback = lettered.compactMap { letter, option in
      option.feedback.map { "        \(letter): " + $0.lessonText }
    }
    return [
      "    predict:", "      question: " + question.text.lessonText,
      "      options: [\(question.options.map(\.text.lessonText).joined(separator: ", "))]",
      "      answer: " + (lettered.first { $1.feedback == nil }?.0 ?? ""), "      feedback:",
    ] + feedback
  }

  private static func plain(_ lines: [String]) -> [DraftStep] { lines.map { DraftStep(text: $0) } }

  private static func list(_ field: String, _ steps: [DraftStep]) -> [DraftStep] {
    guard !steps.isEmpty else { return [] }
    let items = steps.flatMap { step in
      ("  - " + step.text).split(separator: "\n", omittingEmptySubsequences: false).map {
        DraftStep(text: "    " + $0, action: step.action)
      }
    }
    return plain(["    \(field):"]) + items
  }

  private static func passage(_ field: String, _ text: String) -> [String] {
    text.isEmpty ? [] : ["    \(field): " + text.lessonText]
  }
}
