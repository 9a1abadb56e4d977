import FileAccess
import Foundation
import KubeAPI
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Lessons
@testable import Session

/// A state folder and a working folder, in which Orrery is started again and again.
struct LearnersAccount {
  let top: TemporaryFolder

  init() throws {
    top = try TemporaryFolder()
    try OutputFile.createFolder(path("."))
  }

  var state: PrivateFolder { PrivateFolder(top.url.path + "/state") }

  var machine: UserMachine { UserMachine(folder: path("."), state: state) }

  func path(_ name: String) -> String { top.url.appending(path: "work/" + name).standardized.path }

  func write(_ text: String, to name: String) throws {
    try Data(text.utf8).write(to: URL(fileURLWithPath: path(name)))
  }

  func read(_ name: String) -> String { top.read("work/" + name) }

  /// `orrery lesson`. To drop the desk is to kill the process.
  func open(_ name: String, answers: String? = nil, at place: LessonStart.Place = .usual) throws
    -> Desk
  {
    let lesson = try LessonLibrary.load(LessonLibrary.id(matching: name) ?? path(name))
    let file = try answers.map { try AnswersFile(path($0), for: lesson) }
    let progress = LessonProgress(in: state)
    var desk = Desk(cold: Desk.options)
    desk.frameMicroseconds = 100_000
    desk.loop.edit {
      $0.session.set(.machine(machine))
      $0.session.set(.progress(file == nil ? progress : progress.forAnotherLearner))
      if let file { $0.session.set(.answers(file.sheets)) }
      $0.session.set(.savedLessons(SavedLessons(in: state, answers: file)))
    }
    let start = try desk.session.start(of: lesson, at: place)
    desk.loop.files.answers = file
    desk.loop.files.progress = ProgressPart(desk.session.lessonProgress, in: state)
    desk.loop.edit { $0.play(start) }
    desk.frame()
    desk.save()
    return desk
  }

  /// What `orrery grade` makes of a scene: for each checkpoint or step, whether it holds.
  func grade(_ answers: String, scene: Int, of desk: Desk) throws -> [Bool] {
    let sheet = try AnswerSheet(bytes: Array(read(answers).utf8), file: answers)
    var loader = try #require(desk.session.lesson).loader
    guard let attempt = sheet.scenes[scene]?.attempt else { return [] }
    return try loader.grade(attempt, scene: scene).checkpoints.map(\.holds)
  }
}

extension Desk {
  /// What the main loop does after each frame.
  mutating func save() { loop.updateOutputFiles(nil, now: 0) }

  /// Types each line, and lets it end.
  mutating func work(_ lines: String...) {
    for line in lines {
      submit(line)
      save()
    }
  }

  mutating func quit() {
    loop.app.run([.closeShell])
    loop.app.updateSessionUnseen { $0.concludeTask(isHandedIn: true) }
    #expect(loop.finish() == nil)
  }

  func has(configMap name: String) -> Bool {
    session.timeline.world.object(.configMap, ObjectKey(namespace: "default", name: name)) != nil
  }
}
