import FileAccess
import Lessons
import Manifests

/// Saves a learner's answers as they are given, and keeps every other Orrery out of the file.
public struct AnswersFile: SavedPart {
  static let loss: String = "your answers are not saved"

  /// The answers to each lesson, including any that could not be saved yet.
  public private(set) var sheets: [AnswerSheet] = []
  /// Those that the file had when it was opened.
  let found: [AnswerSheet]
  /// Where today's edition goes on, if the file has answers only to an earlier one.
  private(set) var carried: (lesson: String, scene: Int)?
  private let output: OutputFile
  private var file: AppendingFile
  private var isSaved: Bool = true

  /// Continues an earlier answers file of the same lesson, and refuses to replace anything else.
  public init(_ path: String, for lesson: Lesson) throws {
    output = try OutputFile(
      path, as: OutputType("an answers file", .mayHoldSecrets) { $0.contains("kind: Answers") })
    file = try output.open()
    let hasText = FileStatus(path).map { $0.isRegular && $0.size > 0 } == true
    found = hasText ? try AnswerSheet.all(bytes: InputFile.read(path), file: path) : []
    sheets = hasText ? try sheetsToContinue(lesson) : [AnswerSheet(lesson)]
    try write()
  }

  private mutating func sheetsToContinue(_ lesson: Lesson) throws -> [AnswerSheet] {
    let blank = AnswerSheet(lesson)
    var sheets = found
    let earlier = sheets.last {
      lesson.isBuiltIn && EarlierEdition(rawValue: $0.lessonID)?.successor == lesson.id
    }
    if let earlier, !sheets.contains(where: blank.isSameLesson) {
      sheets.append(blank)
      carried = try earlier.lastScene.map {
        try EarlierEdition.present(earlier.lessonID, scene: $0)
      }
    }
    guard let index = sheets.firstIndex(where: blank.isSameLesson) else {
      throw FileProblem(path, "holds answers for another lesson or seed; choose another file")
    }
    let alignment = sheets[index].aligned(to: lesson)
    guard alignment.isWhole else {
      throw FileProblem(path, alignment.changes.joined(separator: " ") + " Choose another file")
    }
    sheets[index] = alignment.sheet
    return sheets
  }

  var path: String { output.path }

  mutating func save(_ session: ClusterSession, isFinal: Bool) throws(FileProblem) {
    if sheets.merge(session.answers) || isFinal && file.isLost { isSaved = false }
    guard !isSaved else { return }
    if file.isLost { file = try output.open() }
    try write()
    isSaved = true
  }

  private func write() throws(FileProblem) {
    file.restart()
    try file.append(sheets.map(\.text).joined(separator: "---\n"))
    try file.flush()
  }
}
