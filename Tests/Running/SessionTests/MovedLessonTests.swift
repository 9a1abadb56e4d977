import FileAccess
import Foundation
import Lessons
import SessionSupport
import TestSupport
import Testing

@testable import Session

/// A learner's place and files follow a lesson together, from one start of Orrery to the next.
@Suite(.enabled(if: Repository.playsLongTests)) struct MovedLessonTests {
  private var bench: Workbench
  private var files: SessionFiles = SessionFiles()

  init() throws { bench = try Workbench() }

  private func write(_ scenes: String, title: String = "Demo", to name: String) throws {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: demo, title: \(title)}
      cluster: {masters: 1, workers: 0}
      scenes: [\(scenes.map { "{title: \($0), say: About \($0)}" }.joined(separator: ", "))]
      """
    try bench.write(Array(text.utf8), to: name)
  }

  private func move(_ old: String, to new: String) throws {
    try FileManager.default.moveItem(atPath: bench.path(old), toPath: bench.path(new))
  }

  /// Ends the session, and opens the lesson in a new one. Returns the title of the scene.
  @discardableResult
  private mutating func open(_ name: String, answers: String? = nil) throws -> String? {
    _ = files.finish(bench.session)
    bench.restart()
    files = SessionFiles()
    let state = PrivateFolder(bench.path("../state"))
    let sheet = try answers.map {
      try AnswersFile(bench.path($0), for: LessonLibrary.load(bench.path(name)))
    }
    let progress = LessonProgress(in: state)
    bench.session.set(.progress(sheet == nil ? progress : progress.forAnotherLearner))
    bench.session.set(.savedLessons(SavedLessons(in: state, answers: sheet)))
    files.progress = ProgressPart(bench.session.lessonProgress, in: state)
    bench.session.perform(lesson: .start(bench.path(name)))
    return bench.session.lesson?.scene.title
  }

  @Test mutating func throughMovesAndEdits() throws {
    try write("ABC", to: "a.yaml")
    try open("a.yaml")
    bench.session.perform(lesson: .openScene(2))
    bench.run("echo mine > /opt/note")
    try move("a.yaml", to: "b.yaml")
    try write("DEFABC", title: "Renamed", to: "b.yaml")
    #expect(try open("b.yaml") == "C")
    #expect(bench.run("cat /opt/note") == "mine\n")
    bench.session.perform(lesson: .openScene(4))
    try move("b.yaml", to: "a.yaml")
    #expect(try open("a.yaml") == "B")
    #expect(bench.session.lessonProgress.text.split(separator: "\n").count == 1)
    try write("EFAC", to: "a.yaml")
    #expect(try open("a.yaml") == "C")
  }

  @Test mutating func aNamesakeGetsNothingAndACopyGoesItsOwnWay() throws {
    for name in ["a.yaml", "copy.yaml"] { try write("ABC", to: name) }
    try write("DEF", to: "other.yaml")
    try open("a.yaml")
    bench.session.perform(lesson: .openScene(1))
    bench.run("echo mine > /opt/note")
    #expect(try open("other.yaml") == "D")
    #expect(bench.run("cat /opt/note") != "mine\n")
    #expect(try open("copy.yaml") == "B")
    bench.session.perform(lesson: .openScene(2))
    #expect(try open("a.yaml") == "B")
  }

  @Test mutating func withTheAnswersInTheSameFolder() throws {
    try write("ABC", to: "one/a.yaml")
    try open("one/a.yaml", answers: "one/ada.yaml")
    bench.run("echo mine > /opt/note")
    try move("one", to: "two")
    try open("two/a.yaml", answers: "two/ada.yaml")
    #expect(bench.run("cat /opt/note") == "mine\n")
    try open("two/a.yaml", answers: "two/bob.yaml")
    #expect(bench.run("cat /opt/note") != "mine\n")
  }

  @Test mutating func whatCannotBeStoredIsSaidOnceAndAtTheEnd() throws {
    try write("ABC", to: "a.yaml")
    try bench.write([], to: "../state")
    try open("a.yaml")
    #expect(files.update(bench.session)?.hasPrefix("this lesson is not saved") == true)
    bench.session.perform(lesson: .openScene(1))
    #expect(files.update(bench.session) == nil)
    #expect(files.hasFailed)
    #expect(files.finish(bench.session).notes.count == 2)
    try move("../state", to: "away")
    #expect(try open("a.yaml") == "B")
  }
}
