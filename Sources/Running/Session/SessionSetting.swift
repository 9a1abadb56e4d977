import Branching
import Engine
import KubeAPI
import Lessons

/// What a front end tells a session about its surroundings. None of it changes the cluster.
package enum SessionSetting: Sendable {
  /// There is no screen, and so no editor.
  case plainText
  case sharesCore(Bool)
  /// Whether the user is in their own shell.
  case away(Bool)
  case gateway((any ClientGateway)?)
  case wallClockPace(WallClockPace)
  /// Services whose traffic is sampled in addition to the first few.
  case watchedServices([ObjectReference])
  case shellSize(columns: Int, rows: Int)
  /// The machine whose files and network commands may use, if any.
  case machine(UserMachine?)
  case savedLessons(SavedLessons)
  case progress(LessonProgress)
  /// Keeps the learner's answers for grading, beginning with these.
  case answers([AnswerSheet])
}

extension ClusterSession {
  package mutating func set(_ setting: SessionSetting) {
    switch setting {
    case .plainText: frontEnd.usePlainText()
    case .sharesCore(let shares): frontEnd.setSharingCore(shares)
    case .away(let isAway): frontEnd.setAway(isAway)
    case .gateway(let gateway): outsiders.serve(through: gateway)
    case .wallClockPace(let pace): clock.keep(pace)
    case .watchedServices(let services): history.watch(services)
    case .shellSize(let columns, let rows): shells.resize(columns: columns, rows: rows)
    case .machine(let user): files.use(user)
    case .savedLessons(let lessons): savedWork.saveLessons(in: lessons)
    case .progress(let progress): savedWork.resume(progress)
    case .answers(let sheets): savedWork.keepAnswers(beginningWith: sheets)
    }
  }
}
