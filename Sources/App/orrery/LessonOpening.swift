import Application
import FileAccess
import Lessons
import Session

/// The lesson that a dashboard opens with, and the file that keeps its answers.
struct LessonOpening {
  let answers: AnswersFile?
  private let lesson: Lesson
  private let place: LessonStart.Place
  /// Nil unless `--resume` goes back into the lesson.
  private var last: LastLesson?
  private(set) var start: LessonStart?

  init(_ lesson: Lesson, at place: LessonStart.Place, answers path: String?) throws {
    self.lesson = lesson
    self.place = place
    answers = try path.map { try AnswersFile($0, for: lesson) }
  }

  init(resuming last: LastLesson, asksFirst: Bool) throws {
    let lesson = try last.load { Console.disclose($0, asksFirst: asksFirst) }
    // A new file would stand for a new learner.
    if let path = last.answers, FileStatus(path) == nil {
      throw FileProblem(path, "the answers file is gone")
    }
    try self.init(lesson, at: last.place, answers: last.answers)
    self.last = last
  }

  var isOverOwnCluster: Bool { last != nil }

  /// Locks and reads the saved work.
  mutating func prepare(in session: ClusterSession) throws {
    start = try session.start(of: lesson, at: place)
  }

  func open(in app: inout App) {
    guard let start else { preconditionFailure("the lesson is not prepared") }
    if let last { app.resume(last, at: start) } else { app.play(start) }
  }
}

extension ClusterSession {
  /// Has every lesson that the session opens saved, with its answers in this file if there is one.
  mutating func saveLessons(answers: AnswersFile?) {
    // With a file, progress comes from there, because learners may share an account.
    let progress = LessonProgress(in: .state)
    set(.progress(answers == nil ? progress : progress.forAnotherLearner))
    if let answers { set(.answers(answers.sheets)) }
    set(.savedLessons(SavedLessons(in: .state, answers: answers)))
  }
}
