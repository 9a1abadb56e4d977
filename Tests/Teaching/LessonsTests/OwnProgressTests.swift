import Lessons
import Testing

/// Progress follows a lesson's file through edits and moves, and never passes to another file.
struct OwnProgressTests {
  private func lesson(_ titles: [String], at file: String = "one/demo.yaml", uid: String = "")
    throws -> Lesson
  {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: demo, title: Demo, uid: "\(uid)"}
      cluster: {masters: 0, workers: 0, etcd: external, etcdMembers: 1}
      scenes: [\(titles.map { "{title: \($0), say: About \($0)}" }.joined(separator: ", "))]
      """
    return try LessonReader.read(bytes: Array(text.utf8), file: file)
  }

  private func progress(in lesson: Lesson, after text: String = "") throws -> LessonProgress {
    var saved = LessonProgress(text: text)
    var new = saved
    new.note(try LessonPlayer(lesson, scene: 1))
    saved.update(from: saved, to: new)
    return LessonProgress(text: saved.text)
  }

  @Test func aWrittenLessonIsKnownByItsPathAndItsScenes() throws {
    let progress = try progress(in: lesson(["A", "B"]))
    #expect(try progress[lesson(["A", "C", "D"])]?.scene == 1)
    #expect(try progress[lesson(["A", "B"], at: "two/demo.yaml")]?.scene == 1)
    #expect(try progress[lesson(["A", "C"], at: "two/demo.yaml")] == nil)
    #expect(try progress[lesson(["C", "D"])] == nil)
  }

  @Test func aDemonstrationIsKnownByItsUID() throws {
    let progress = try progress(in: lesson(["A", "B"], uid: "first"))
    #expect(try progress[lesson(["C", "D"], uid: "first")]?.scene == 1)
    #expect(try progress[lesson(["A", "B"], uid: "second")] == nil)
  }

  @Test func anEarlierReleasesProgressGoesToOneFile() throws {
    let text = "2 started - file demo Demo\n"
    #expect(try LessonProgress(text: text)[lesson(["A", "B"])]?.scene == 1)
    #expect(try LessonProgress(text: text)[lesson(["A", "B"], uid: "new")] == nil)
    let adopted = try progress(in: lesson(["A", "B"]), after: text)
    #expect(try adopted[lesson(["C", "D"], at: "two/demo.yaml")] == nil)
  }
}
