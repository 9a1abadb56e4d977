import FileAccess
import Lessons
import Manifests

/// Saves a learner's answers as they are given.
public struct AnswersFile: Sendable {
  /// The current answers, including any that could not be saved yet.
  public private(set) var sheet: AnswerSheet
  private let file: OutputFile
  private var isSaved: Bool = true

  /// Continues an earlier answers file of the same lesson, and refuses to replace anything else.
  public init(_ path: String, for lesson: Lesson) throws {
    sheet = AnswerSheet(lesson)
    if let status: FileStatus = FileStatus(path), status.isRegular, status.size > 0 {
      sheet = try AnswerSheet(bytes: InputFile.read(path), file: path)
      guard sheet.lessonID == lesson.id, sheet.seed == lesson.seed else {
        throw FileProblem(path, "holds answers for another lesson or seed; choose another file")
      }
    }
    file = try OutputFile(path, as: OutputType("an answers file") { $0.contains("kind: Answers") })
    try file.write(sheet.text)
  }

  /// Saves what is new in `latest`, and retries a save that failed. Returns the error, if any.
  public mutating func update(_ latest: AnswerSheet?) -> String? {
    if let latest, sheet.merge(latest) { isSaved = false }
    guard !isSaved else { return nil }
    do throws(FileProblem) { try file.write(sheet.text) } catch { return error.reasonFirst }
    isSaved = true
    return nil
  }
}
