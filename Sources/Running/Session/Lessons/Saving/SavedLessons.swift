import Basics
import ContainerModel
import FileAccess
import Lessons
import Platform

/// What a lesson's folder had when it was opened.
struct FoundWork: Sendable {
  var folder: LessonFolder
  var visits: [SceneVisit] = []
  /// Those that have had no file of their own.
  var answers: AnswerSheet?
  var home: SavedHome?
  var notices: [String] = []
}

/// Finds one learner's saved lessons in the state folder. Learners who share an account have an
/// answers file each.
package struct SavedLessons: Sendable {
  private let state: PrivateFolder
  private let parent: PrivateFolder
  /// As the learner has typed it.
  private let typedPath: String?
  let answersPath: String?
  private let sheetsInFile: [AnswerSheet]
  private let carried: (lesson: String, scene: Int)?

  package init(in state: PrivateFolder, answers: AnswersFile? = nil) {
    self.state = state
    parent = PrivateFolder(Paths.join(state.path, "lesson-work"))
    typedPath = answers?.path
    answersPath = typedPath.map(Paths.canonical)
    sheetsInFile = answers?.found ?? []
    carried = answers?.carried
  }

  func carriedScene(of lesson: Lesson) -> Int? {
    carried?.lesson == lesson.id ? carried?.scene : nil
  }

  /// What opens the lesson again, from the folder in which Orrery was started.
  func command(for lesson: Lesson) -> String {
    let seed = lesson.seed.map { ["--seed", String($0)] } ?? []
    let answers = typedPath.map { ["--answers", $0] } ?? []
    let name = lesson.isBuiltIn ? lesson.name : lesson.file
    return ShellWords.line(["orrery", "lesson", name] + seed + answers)
  }

  /// For the lesson's last screen.
  func handInAdvice(for lesson: Lesson) -> String? {
    guard lesson.isMarked, !lesson.isPresented else { return nil }
    if let typedPath { return "To hand your work in, send \(typedPath) to your teacher." }
    // A room is watching.
    guard !lesson.isStepped else { return nil }
    return "To hand your work in, quit, run \(command(for: lesson)) --answers FILE, and send that "
      + "file to your teacher."
  }

  func open(_ lesson: Lesson, progress: LessonProgress) throws(FileProblem) -> FoundWork {
    let lineage = progress.lineage(of: lesson)
    let owner = LessonIndex.Owner(
      lesson: lesson.nameInClass, variant: lesson.variant, answers: answersPath)
    var found = FoundWork(
      folder: try LessonFolder(folder(of: owner, lineage: lineage), for: lesson, owner: owner))
    // A new answers file belongs to a new learner, whoever had one of that name before.
    if answersPath != nil, !sheetsInFile.contains(where: found.folder.blank.isSameLesson) {
      found.folder.empty()
    }
    found.visits = found.folder.readVisits(of: lesson, notices: &found.notices)
    found.home = found.folder.readHome(notices: &found.notices)
    if found.home == nil { readEarlierHome(of: lesson, progress: progress, into: &found) }
    if answersPath == nil {
      found.answers = found.folder.readAnswers(to: lesson, notices: &found.notices)
    } else {
      joinWorkWithoutFile(in: lesson, lineage: lineage, to: &found)
    }
    return found
  }

  private func joinWorkWithoutFile(in lesson: Lesson, lineage: String, to found: inout FoundWork) {
    let owner = LessonIndex.Owner(lesson: lesson.nameInClass, variant: lesson.variant, answers: nil)
    let place = folder(of: owner, lineage: lineage)
    guard place.has(LessonIndex.file) || place.has(LessonFolder.answersFile) else { return }
    guard var other = try? LessonFolder(place, for: lesson, owner: owner) else {
      return found.notices.append(
        "Another Orrery has this lesson open without a file. That work is not in your answers")
    }
    var notices: [String] = []
    let visits = other.readVisits(of: lesson, notices: &notices)
    let answers = other.readAnswers(to: lesson, notices: &notices)
    let home = other.readHome(notices: &notices)
    // Whoever has only looked at the lesson takes nobody's place.
    guard answers?.isEmpty == false || visits.contains(where: \.hasOpenTask) || found.visits.isEmpty
    else { return }
    let latest = found.visits.map(\.number).max() ?? 0
    found.visits += visits.map { earlier in
      var visit = earlier
      visit.number += latest + 1
      return visit
    }
    found.answers = answers
    if let home {
      var joined = found.home ?? home
      joined.yield(to: home.files)
      found.home = joined
    }
    found.folder.joined = [other]
    found.notices += notices
    if answers?.isEmpty == false {
      found.notices.append("Your earlier work is now in \(typedPath ?? "")")
    }
  }

  // MARK: Names

  /// The folder follows a lesson's file that has moved, alone or together with the answers.
  private func folder(of owner: LessonIndex.Owner, lineage: String) -> PrivateFolder {
    let prefix = Self.digest(lineage) + "-"
    let name =
      prefix
      + Self.digest([owner.lesson, owner.variant, owner.answers ?? ""].joined(separator: "\n"))
    let own = PrivateFolder(Paths.join(parent.path, name))
    guard !parent.has(name), owner.lesson.hasPrefix("/") else { return own }
    let former = Paths.names(in: parent.path).filter { $0.hasPrefix(prefix) }
      .map { PrivateFolder(Paths.join(parent.path, $0)) }
      .first { LessonIndex(in: $0).map { owner.hasMoved(from: $0.owner) } == true }
    guard let former, let lock = try? FileLock(former.path) else { return own }
    withExtendedLifetime(lock) { _ = rename(former.path, own.path) }
    return own
  }

  private static func digest(_ text: String) -> String {
    String(FileExchange.digest(Array(text.utf8)), radix: 16)
  }

  /// Up to 0.15.0, a lesson's files were all that was saved of it, in the folder `lesson-files`.
  private func readEarlierHome(
    of lesson: Lesson, progress: LessonProgress, into found: inout FoundWork
  ) {
    let folder = PrivateFolder(Paths.join(state.path, "lesson-files"))
    let learner = answersPath ?? ""
    let lineage = progress.lineage(of: lesson)
    let formerLearner = progress.lastPath(of: lesson).flatMap {
      found.folder.owner.answers(beside: $0)
    }
    let editions = EarlierEdition.allCases.reversed().filter {
      lesson.isBuiltIn && $0.successor == lesson.id
    }
    let keys =
      [formerLearner, learner].compactMap(\.self).map { lineage + "\n" + $0 }
      + editions.map { $0.rawValue + "\n" + learner }
    guard let name = keys.map({ Self.digest($0) + ".json" }).first(where: folder.has) else {
      return
    }
    found.home = folder.decode(SavedHome.self, from: name)
    guard found.home == nil, let path = try? folder.setAside(name) else { return }
    found.notices.append("Your files could not be read. They are kept in \(path)")
  }
}

extension LessonIndex.Owner {
  fileprivate func hasMoved(from earlier: LessonIndex.Owner) -> Bool {
    guard variant == earlier.variant, FileStatus(earlier.lesson) == nil else { return false }
    return answers == earlier.answers
      || earlier.answers != nil && answers(beside: earlier.lesson) == earlier.answers
  }

  /// Where the answers were, if they have moved along with a lesson that had this path.
  fileprivate func answers(beside formerLesson: String) -> String? {
    let lessonFolder = Paths.folder(of: lesson)
    guard let answers, answers.isWithin(lessonFolder) else { return nil }
    let former = Paths.folder(of: formerLesson) + answers.dropFirst(lessonFolder.count)
    return FileStatus(former) == nil ? former : nil
  }
}
