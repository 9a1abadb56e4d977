import Basics
import Engine
import KubeAPI
import Manifests
import Scenarios
import Synchronization

/// Grades the answer sheets of one lesson, and tallies their predictions.
public struct Gradebook: Sendable {
  /// The result of one sheet, before it is entered in the book.
  public struct Marks: Sendable {
    public let report: [String]
    /// How the lesson differs from the one that was answered.
    public let changes: [String]
    let sheet: AnswerSheet
    let row: GradeTable.Row
  }

  /// Keyed by seed, so that sheets with the same seed share the work of opening each scene.
  private final class Loaders: Sendable {
    let bySeed: Mutex<[UInt64?: SceneLoader]> = Mutex([:])
  }

  public let lesson: Lesson
  /// One row for each sheet, in the order they were graded.
  private(set) var rows: [GradeTable.Row] = []
  private var sheets: [AnswerSheet] = []
  private let loaders: Loaders = Loaders()

  private let alwaysReplays: Bool

  /// - Parameter alwaysReplays: whether a stored verdict never counts, as for a corrected lesson.
  public init(_ lesson: Lesson, alwaysReplays: Bool = false) {
    self.lesson = lesson
    self.alwaysReplays = alwaysReplays
  }

  /// Replays a learner's actions and returns the report.
  public mutating func grade(_ sheet: AnswerSheet, file: String) throws(ManifestProblem) -> [String]
  {
    let marks: Marks = try mark(sheet, file: file)
    enter(marks)
    return marks.report
  }

  public mutating func enter(_ marks: Marks) {
    sheets.append(marks.sheet)
    rows.append(marks.row)
  }

  /// Replays a learner's actions. Several threads may do so at once.
  ///
  /// - Parameters:
  ///   - lessonName: what the report calls the lesson, in place of its path.
  ///   - openVotes: options by scene. The report lists them, but does not say whether they are right.
  public func mark(
    _ given: AnswerSheet, file: String, lessonName: String? = nil, openVotes: [Int: Int] = [:]
  ) throws(ManifestProblem) -> Marks {
    let alignment = given.aligned(to: lesson)
    let sheet = alignment.sheet
    try validate(sheet, file: file)
    var seeded: Lesson = lesson
    seeded.seed = sheet.seed
    var loader: SceneLoader = loaders.bySeed.withLock { $0[sheet.seed] } ?? SceneLoader(seeded)
    var lines: [String] = alignment.changes.map { "  " + $0 }
    if sheet.scenes.values.contains(where: {
      guard let attempt = $0.attempt, attempt.engineRevision != Recording.engineRevision else {
        return false
      }
      return alwaysReplays || attempt.isSolved == nil
    }) {
      lines.append("  Saved with another version of Orrery: actions may replay differently.")
    }
    var solved: Int = 0
    var cells: [String] = []
    var changes = alignment.changes
    for (index, scene) in lesson.scenes.enumerated() {
      let entry: AnswerSheet.Entry? = sheet.scenes[index]
      var notes: [String] = []
      if let prediction = scene.prediction {
        let (note, cell) = prediction.mark(entry?.prediction, openVote: openVotes[index])
        notes.append(note)
        cells.append(cell)
      }
      var grade: TaskGrade?
      if scene.task != nil, let attempt: AnswerSheet.Attempt = entry?.attempt {
        grade = try loader.grade(attempt, scene: index)
        if !alwaysReplays, let stored = attempt.standingVerdict { grade?.keep(isSolved: stored) }
      }
      if scene.task != nil {
        notes.append(grade?.outcome.text ?? "not attempted")
        if let difference = grade?.difference {
          notes.append(difference)
          changes.append("Scene \(index + 1) stays \(grade?.outcome.text ?? ""), \(difference).")
        }
        if entry?.sawSolution == true { notes.append("saw the solution") }
        if let tries = entry?.wrongTries, !tries.isEmpty {
          notes.append(counted(tries.count, "wrong answer"))
        }
        if grade?.outcome == .solved { solved += 1 }
        cells.append((grade?.outcome.cell ?? "") + (entry?.sawSolution == true ? "(s)" : ""))
      }
      guard !notes.isEmpty else { continue }
      lines.append("  \(index + 1). \(scene.title): " + notes.joined(separator: ", "))
      lines += (entry?.wrongTries ?? []).grouped(by: \.step).map { step, tries in
        "     step \(step + 1), wrong: "
          + tries.map(\.answer.escapingControls).joined(separator: ", ")
      }
      guard let grade, grade.outcome == .notSolved else { continue }
      // Only the names: what a checkpoint found can be a command's output, such as a token.
      lines += grade.checkpoints.filter { !$0.holds }.map { "     FAIL  " + $0.name }
    }
    loaders.bySeed.withLock { $0[sheet.seed] = loader }
    let row: GradeTable.Row = GradeTable.Row(
      learner: file, columnName: sheet.columnName,
      cells: cells + [String(sheet.rightPredictions(in: lesson)), String(solved)])
    let score: String = lesson.score(predictions: sheet.rightPredictions(in: lesson), tasks: solved)
    let unmarked = openVotes.isEmpty ? "" : " Predictions not marked yet: \(openVotes.count)."
    return Marks(
      report: ["\(file): \(lessonName ?? lesson.file). \(score)\(unmarked)"] + lines,
      changes: changes,
      sheet: sheet, row: row)
  }

  /// One histogram for each question; a star marks the right answer.
  public func histograms() throws(ManifestProblem) -> [String] {
    guard let first: AnswerSheet = sheets.first else { return [] }
    var loader: SceneLoader? = loaders.bySeed.withLock { $0[first.seed] }
    var lines: [String] = []
    for (index, scene) in lesson.scenes.enumerated() {
      guard let prediction: Prediction = scene.prediction,
        let figures: Figures = try loader?.open(index).state.figures
      else { continue }
      lines += ["", "\(lesson.id), scene \(index + 1): " + figures.fill(prediction.question)]
      let options: [Int?] = prediction.order + [nil]
      for option in options {
        let count: Int = sheets.count { $0.scenes[index]?.prediction == option }
        if option == nil, count == 0 { continue }
        let length: Int = (count * 20 + sheets.count - 1) / sheets.count
        let bar: String = String(repeating: "#", count: length)
        let gap: String = String(repeating: " ", count: max(1, 24 - length - String(count).count))
        let label: String = option.map { figures.fill(prediction.label($0)) } ?? "no prediction"
        lines.append("  \(bar)\(gap)\(count) \(prediction.isRight(option) ? "*" : " ") \(label)")
      }
    }
    return lines
  }

  private func validate(_ sheet: AnswerSheet, file: String) throws(ManifestProblem) {
    let whole: SourceLocation = SourceLocation(file: file)
    guard sheet.lessonID == lesson.id else {
      throw ManifestProblem(whole, "expected answers to \(lesson.id), not to \(sheet.lessonID)")
    }
    for (index, entry) in sheet.scenes.sorted(by: { $0.key < $1.key }) {
      guard index < lesson.scenes.count,
        entry.prediction ?? -1 < lesson.scenes[index].prediction?.options.count ?? 0
      else {
        throw ManifestProblem(
          entry.location ?? whole, "expected a scene and an option that \(lesson.id) has")
      }
    }
  }

}

extension Prediction {
  /// What the report and the table say about a learner's choice.
  fileprivate func mark(_ choice: Int?, openVote: Int?) -> (note: String, cell: String) {
    if let openVote, options.indices.contains(openVote) {
      let letter = letter(of: openVote)
      return ("predicted \(letter) (not marked until the question closes)", letter)
    }
    guard let choice else { return (answer == nil ? "no vote" : "no prediction", "") }
    let letter = letter(of: choice)
    guard answer != nil else { return ("voted \(letter)", letter) }
    return isRight(choice)
      ? ("predicted \(letter) (right)", letter + "*") : ("predicted \(letter) (wrong)", letter)
  }
}

extension Lesson {
  /// `Predictions right: 3 of 4. Tasks solved: 1 of 1.`
  public func score(predictions: Int?, tasks: Int) -> String {
    let questions = scenes.count { $0.prediction?.answer != nil }
    let parts: [(name: String, count: Int, total: Int)] = [
      ("Predictions right", predictions ?? 0, predictions == nil ? 0 : questions),
      ("Tasks solved", tasks, scenes.count { $0.task != nil }),
    ]
    return parts.filter { $0.total > 0 }.map { "\($0.name): \($0.count) of \($0.total)." }
      .joined(separator: " ")
  }
}
