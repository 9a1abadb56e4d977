import ArgumentParser
import Basics
import Lessons
import Manifests

/// `orrery grade FILE…`
struct GradeCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "grade", abstract: "Replay learners' answers and tally their predictions.",
    discussion: """
      Exit code 0: every file was graded, whatever the results. 2: a file could not be graded; the \
      others still are.
      """)

  @Argument(help: "Files saved with `orrery lesson --answers`.") var files: [String]
  @Option(help: "Your copy of the lesson file. Default: the lesson that each file names.")
  var lesson: String?

  /// Loads a lesson. It may use files outside its folder only if it was given with `--lesson`, not
  /// merely named in a learner's file.
  private func load(_ name: String) throws(ManifestProblem) -> Lesson {
    guard lesson != nil else { return try LessonLibrary.load(name) }
    return try LessonLibrary.load(name) { Console.disclose($0, asksFirst: false) }
  }

  func run() throws {
    var books: [(name: String, book: Gradebook)] = []
    var isComplete: Bool = true
    for file in files {
      do throws(ManifestProblem) {
        let sheet: AnswerSheet = try AnswerSheet(
          bytes: ManifestReader.bytes(path: file), file: file)
        let name: String = lesson ?? sheet.lessonFile
        let index: Int = books.firstIndex { $0.name == name } ?? books.count
        if index == books.count { books.append((name, Gradebook(try load(name)))) }
        for line in try books[index].book.grade(sheet, file: file) { print(line.escapingControls) }
      } catch {
        Failure.warn((error.location.file == file ? "" : "\(file): ") + error.description)
        isComplete = false
      }
    }
    for index in books.indices {
      do throws(ManifestProblem) {
        for line in try books[index].book.histograms() { print(line.escapingControls) }
      } catch {
        Failure.badInput(error.description)
      }
    }
    if !isComplete { throw ExitCode(2) }
  }
}
