import Manifests

/// A handout to revise from: each scene's picture with its conclusion.
struct PictureSheet {
  let lesson: Lesson

  /// - Parameter picture: the rows in which the screen draws a scene's stage.
  func blocks(picture: (LessonPlayer) -> [String]?) throws(ManifestProblem) -> [String] {
    var loader = SceneLoader(lesson)
    var blocks = [Markdown.heading(lesson.title, level: 1)]
    for (index, scene) in lesson.scenes.enumerated() {
      let figures = try loader.playModel(index).run.state.figures
      let conclusion = figures.fill(scene.explanation)
      blocks.append(
        "**\(Markdown.text("\(index + 1). \(scene.title)")).** " + Markdown.text(conclusion))
      let rows = scene.summary.isEmpty ? picture(try LessonPlayer(loader, scene: index)) : nil
      blocks.append(rows.map { Markdown.code($0) } ?? scene.summaryTable(isFilled: true))
    }
    return blocks
  }
}

extension Lesson {
  /// Whether its handout has each scene's picture at a beat, and not only one as it opens.
  package var printsBeats: Bool { handoutForm == .pictures }
}
