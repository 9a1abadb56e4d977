import Manifests

/// What a lecturer holds in their hand: for each scene the answer, the point, and the notes. The rest
/// is on the screen.
struct SpeakersNotes {
  let lesson: Lesson

  func blocks() throws(ManifestProblem) -> [String] {
    var loader = SceneLoader(lesson)
    var blocks = [
      Markdown.heading(lesson.title + " (teacher's copy)", level: 1),
      Markdown.text(
        "Start with `\(lesson.startingCommand)`. PgDn goes forward and PgUp goes back."),
    ]
    for (index, scene) in lesson.scenes.enumerated() {
      let run = try loader.playModel(index).run
      let title = Markdown.text(
        "\(index + 1). \(scene.title)" + (scene.isOptional ? " (can be left out)" : ""))
      // Two spaces end a line within a paragraph.
      blocks.append(
        (["**\(title)**"] + lines(of: scene, run.state.figures)).joined(separator: "  \n"))
      if !run.solutionActions.isEmpty {
        blocks.append(Markdown.code(run.solutionActions.map(\.text)))
      }
      let whatIfs = scene.whatIfs.map(run.state.figures.fill)
      if !whatIfs.isEmpty { blocks += ["What if:", Markdown.code(whatIfs)] }
      blocks.append(scene.summaryTable(isFilled: true))
    }
    return blocks
  }

  private func lines(of scene: Scene, _ figures: Figures) -> [String] {
    var question = Markdown.text(figures.fill(scene.prediction?.question ?? scene.task ?? ""))
    if let prediction = scene.prediction, let answer = prediction.answer {
      question += " " + Markdown.text(figures.fill(prediction.label(answer)), labelled: "Answer")
    }
    let notes =
      scene.notes.isEmpty ? "" : Markdown.text(figures.fill(scene.notes), labelled: "Notes")
    return [question, Markdown.text(figures.fill(scene.explanation)), notes].filter { !$0.isEmpty }
  }
}
