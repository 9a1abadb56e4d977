import Manifests

/// A short handout for students who watch a lecture: the picture, the questions, and the summary to
/// fill in.
struct QuestionSheet {
  let lesson: Lesson

  /// - Parameter picture: the rows in which the screen draws a scene's stage.
  func blocks(picture: (LessonPlayer) -> [String]?) throws(ManifestProblem) -> [String] {
    var loader = SceneLoader(lesson)
    var questions: [String] = []
    for (index, scene) in lesson.scenes.map(\.withoutSpoilers).enumerated() {
      guard let question = scene.prediction?.question ?? scene.task else { continue }
      let figures = try loader.open(index).state.figures
      let options = scene.prediction.map { $0.order.map($0.label) } ?? []
      let lines = ([question] + options).map { Markdown.text(figures.fill($0)) }
      // Two spaces end a line within a paragraph.
      questions.append("**\(index + 1).** " + lines.joined(separator: "  \n"))
    }
    let drawn = lesson.scenes.lastIndex { !$0.summary.isEmpty } ?? 0
    let rows = picture(try LessonPlayer(loader, scene: drawn))
    let diagram =
      rows.map { Markdown.code($0) } ?? lesson.scenes[0].cluster.map(LessonExport.diagram)
    return [Markdown.heading(lesson.title, level: 1), diagram ?? ""] + questions
      + lesson.scenes.map { $0.summaryTable(isFilled: false) }
  }
}

extension Scene {
  /// In Markdown; empty without a summary. The students' copy has only the parts' names.
  func summaryTable(isFilled: Bool) -> String {
    guard !summary.isEmpty else { return "" }
    let blank = " " + String(repeating: "_", count: 30) + " |"
    let cells = summary.map {
      isFilled
        ? Markdown.row([$0.part, $0.job, $0.without]) : Markdown.row([$0.part]) + blank + blank
    }
    return ([Markdown.row(SummaryRow.headings), "|----|------|------|"] + cells)
      .joined(separator: "\n")
  }
}
