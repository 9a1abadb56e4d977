import Engine
import KubeAPI
import Manifests

/// The handout of a lesson whose scenes have steps. It has no measured name, so it gives nothing away.
struct LabSheet {
  let lesson: Lesson
  /// Adds the answers, what each exercise has shown, and the notes.
  let isForTeacher: Bool

  private static let blank: String = String(repeating: "\\_", count: 30)

  func blocks() throws(ManifestProblem) -> [String] {
    var loader = SceneLoader(lesson)
    var blocks = [
      Markdown.heading(lesson.title + (isForTeacher ? " (teacher's copy)" : ""), level: 1),
      Markdown.text(lesson.objective),
      Markdown.text(
        "Start with \(lesson.startingAdvice) Type the commands in Orrery's terminal. A word in "
          + "capitals, such as `HOLDER`, stands for what you have found out in an earlier step."),
    ]
    for index in lesson.scenes.indices {
      let measured = isForTeacher ? try loader.playModel(index).run.state.figures : nil
      blocks += self.blocks(ofScene: index, measured: measured)
    }
    return blocks
  }

  /// - Parameter measured: nil for the students.
  func blocks(ofScene index: Int, measured: Figures?) -> [String] {
    let scene = isForTeacher ? lesson.scenes[index] : lesson.scenes[index].withoutSpoilers
    let hidden = isForTeacher ? [] : scene.spoilers
    let optional = scene.isOptional ? " (optional)" : ""
    var blocks = [
      Markdown.heading("\(index + 1). \(scene.title)\(optional)", level: 2),
      Markdown.text(Figures.withPlaceholders(scene.narration)),
    ]
    guard scene.isOnSheet else {
      return blocks + ["The steps of this exercise are on the screen."]
        + conclusion(of: scene, measured: measured)
    }
    let setup = scene.setup.compactMap { $0.shownTree["kubectl"]?.json.stringValue }
    if !setup.isEmpty, !hidden.contains(.run) {
      let lines = setup.map { "kubectl " + Figures.withPlaceholders($0) }
      blocks += ["Orrery has run these already:", Markdown.code(lines)]
    }
    guard !hidden.contains(.task) else { return blocks + [Markdown.text(scene.task ?? "")] }
    for (number, step) in scene.taskSteps.enumerated() {
      blocks += self.blocks(of: step, number: number + 1, measured: measured)
    }
    return blocks + conclusion(of: scene, measured: measured)
  }

  /// Only the teacher's copy has one.
  private func conclusion(of scene: Scene, measured: Figures?) -> [String] {
    guard let measured else { return [] }
    var blocks = [Markdown.text(measured.fill(scene.explanation), labelled: "What it shows")]
    if !scene.notes.isEmpty {
      blocks.append(Markdown.text(measured.fill(scene.notes), labelled: "Notes"))
    }
    return blocks
  }

  private func blocks(of step: TaskStep, number: Int, measured: Figures?) -> [String] {
    var blocks = [Markdown.text(Figures.withPlaceholders(step.goal), labelled: "Step \(number)")]
    if !step.commands.isEmpty {
      blocks.append(Markdown.code(step.commands.map(Figures.withPlaceholders)))
    }
    guard let finding = step.finding else { return blocks }
    let written = finding.accepted[0]
    let name = Figures().cited(in: written).first.map { " (`\($0.name.uppercased())`)" } ?? ""
    let answer = measured.map { Markdown.text($0.fill(written)) } ?? Self.blank
    return blocks + ["Answer\(name): " + answer]
  }
}
