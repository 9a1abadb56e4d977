import Manifests

/// Notes to revise from: each scene's opening, its captions, its picture and its conclusion. The
/// questions, their answers and the terms follow at the end.
struct PictureSheet {
  let lesson: Lesson

  func blocks(_ images: inout HandoutImages) throws(ManifestProblem) -> [String] {
    var loader = SceneLoader(lesson)
    var notes = [Markdown.heading(lesson.title, level: 1), Markdown.text(lesson.objective)]
    var (questions, answers) = ([String](), [String]())
    for (index, scene) in lesson.scenes.map(\.withoutSpoilers).enumerated() {
      let figures = scene.citesFigures ? try loader.playModel(index).run.state.figures : Figures()
      func text(_ words: String) -> String { Markdown.text(figures.fill(words)) }
      // The next scene goes on from here.
      _ = try loader.open(index)
      let picture =
        scene.summary.isEmpty ? images.image(of: try LessonPlayer(loader, scene: index)) : nil
      notes += [
        Markdown.heading("\(index + 1). \(scene.title)", level: 2), text(scene.narration),
        text(scene.writtenCaptions.map { "- " + $0 }.joined(separator: "\n")),
        picture ?? scene.summaryTable(isFilled: true), text(scene.explanation),
      ]
      let number = "**\(index + 1).** "
      if let question = scene.question(figures) { questions.append(number + question) }
      if let prediction = scene.prediction, let answer = prediction.answer {
        answers.append(number + text(prediction.label(answer)))
      }
    }
    return notes + Self.section("Terms", [terms]) + Self.section("Questions", questions)
      + Self.section("Answers", answers)
  }

  /// A list of those that the lesson uses.
  private var terms: String {
    let texts = lesson.scenes.flatMap { [$0.narration, $0.explanation] + $0.writtenCaptions }
    return Glossary.terms(in: texts.joined(separator: " "), among: Glossary.all)
      .sorted { $0.name.lowercased() < $1.name.lowercased() }
      .map { "- *\($0.name):* " + Markdown.text($0.meaning) }.joined(separator: "\n")
  }

  private static func section(_ title: String, _ blocks: [String]) -> [String] {
    blocks.allSatisfy(\.isEmpty) ? [] : [Markdown.heading(title, level: 2)] + blocks
  }
}

extension Scene {
  fileprivate var writtenCaptions: [String] { (0..<Beat.most).compactMap(writtenCaption) }

  /// Only then must it be played for its words.
  fileprivate var citesFigures: Bool {
    let asked = prediction.map { [$0.question] + $0.order.map($0.wording) } ?? []
    return ([narration, explanation, task ?? ""] + asked + writtenCaptions).contains {
      $0.contains("$")
    }
  }
}

extension Lesson {
  /// Whether its handout has each scene's picture at a beat, and not only one as it opens.
  package var printsBeats: Bool { handoutForm == .pictures }
}
