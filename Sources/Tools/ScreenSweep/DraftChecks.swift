import Application
import Basics
import Dashboard
import KubeAPI
import Lessons
import Manifests
import Session

/// Saves a story as a lesson, and checks that as a teacher would.
package struct DraftChecks: Sendable {
  package let text: String
  package private(set) var failures: [String] = []

  /// - Parameter seed: chooses what the teacher does after the story; nil for nothing.
  package init(_ story: GeneratedStory, seed: UInt64? = nil) {
    let session = TeachersSession(story, seed: seed)
    let source = LessonDraft.Source(session.timeline, openedAt: story.begin)
    text = LessonDraft(source, name: "story").text
    do {
      let lesson = try LessonReader.read(bytes: Array(text.utf8), file: "story.yaml")
      let check = try LessonCheck.onScreen(lesson)
      failures = check.lines.filter { $0.contains("WARN ") || $0.contains("FAIL ") }
      let written = try YAMLTree.documents(text, file: "story.yaml").first?["scenes"]?.items ?? []
      let runs = written.map { $0["run"]?.items ?? [] }
      failures += session.missingActions(in: runs.flatMap(\.self).map(\.json))
      var loader = SceneLoader(lesson)
      for (index, scene) in lesson.scenes.enumerated() {
        guard let prediction = scene.prediction else { continue }
        let trial = try QuestionTrial(
          prediction.question, run: runs[index], from: loader.open(index).world)
        let right = prediction.options.indices.filter { trial.isTrue(prediction.options[$0]) }
        guard right != [prediction.answer] else { continue }
        failures.append(
          "\(scene.title): the answer to \"\(prediction.question)\" is \(right.map(prediction.label))"
        )
      }
    } catch {
      failures.append("\(error)")
    }
  }
}
