import Manifests

/// A short handout for students who watch a lecture: the picture, and each question with a line for notes.
struct QuestionSheet {
  let lesson: Lesson

  func blocks() throws(ManifestProblem) -> [String] {
    var loader = SceneLoader(lesson)
    var blocks = [Markdown.heading(lesson.title, level: 1)]
    if let cluster = lesson.scenes[0].cluster { blocks.append(LessonExport.diagram(cluster)) }
    blocks.append(
      "Circle your prediction. After the scene, note the reason.")
    for (index, scene) in lesson.scenes.map(\.withoutSpoilers).enumerated() {
      let figures = try loader.open(index).state.figures
      let options = scene.prediction.map { $0.order.map($0.label) } ?? []
      let question = scene.prediction?.question ?? scene.task ?? scene.title
      let parts = ["**\(index + 1).** " + question] + options
      let blank = String(repeating: "_", count: 24)
      blocks.append(Markdown.text(figures.fill(parts.joined(separator: " "))) + " " + blank)
    }
    return blocks
  }
}
