import FileAccess
import Lessons
import Manifests

/// A lesson that is ready to open where its learner has left it. Making it checks everything.
public struct LessonStart: Sendable {
  /// Where a lesson opens.
  public enum Place: Sendable {
    /// Where it was left, unless it was finished or is presented.
    case usual
    case whereLeft
    case scene(Int)
  }

  public let player: LessonPlayer
  fileprivate let work: SavedWork
  fileprivate let visit: SceneVisit?
  /// Nil if this session has had the lesson open before.
  fileprivate let found: FoundWork?
}

extension ClusterSession {
  /// Locks and reads the lesson's saved work.
  package func start(of lesson: Lesson, at place: LessonStart.Place = .usual)
    throws(ManifestProblem) -> LessonStart
  {
    var work = savedWork
    let found: FoundWork?
    do { found = try work.open(lesson) } catch {
      throw ManifestProblem(SourceLocation(file: error.path), error.reason)
    }
    let last = work.visits.last(in: lesson)
    let (visit, scene): (SceneVisit?, Int?) =
      switch place {
      case .scene(let index): (nil, min(index, lesson.scenes.count - 1))
      case .usual where lesson.isPresented || last?.isOver == true: (nil, 0)
      case .usual, .whereLeft: (last, last?.outline.index)
      }
    let player = try LessonPlayer(
      lesson, scene: scene ?? work.lessons?.carriedScene(of: lesson),
      answers: work.sheet(for: lesson), isHandedIn: work.keepsAnswers,
      progress: lesson.isPresented ? nil : lessonProgress[lesson])
    return LessonStart(player: player, work: work, visit: visit, found: found)
  }

  /// Shows the lesson without suspending the current session.
  public mutating func play(_ start: LessonStart) {
    savedWork.takeLearner(from: start.work)
    play(start.player)
    if let home = start.found?.home { resume(home, for: start.player) }
    if start.visit == nil { continueOpenTask() } else { continueScene(from: start.visit) }
    if let lesson { savedWork.note(lesson) }
    if let notices = start.found?.notices, !notices.isEmpty {
      say(notices.joined(separator: ". "), .warn)
    }
  }

  /// Adds the files from the last time in this lesson. Those of this session keep their names.
  private mutating func resume(_ home: SavedHome, for player: LessonPlayer) {
    var saved = home
    saved.yield(to: files.home.files)
    if let notice = files.resume(saved) { say(notice) }
    if player.index == 0 { files.yieldToLesson() }
    moveHome(to: player.start.world)
  }
}
