import Basics

/// Learners by question, as text or as CSV.
public struct GradeTable: Sendable {
  struct Row: Sendable {
    let learner: String
    let columnName: String
    let cells: [String]
  }

  /// The rows of one lesson that have their columns under one name.
  private struct Book: Sendable {
    let name: String
    let lesson: Lesson
    let rows: [Row]
  }

  private let books: [Book]

  public init(_ gradebooks: [Gradebook]) {
    // Answers to a first edition were stored under the plain name, and keep their columns.
    let storedNames = gradebooks.flatMap { book in
      book.rows.map(\.columnName).filter { $0 == book.lesson.id }
    }
    books = gradebooks.flatMap { book in
      func name(of row: Row) -> String {
        storedNames.contains(row.columnName) ? book.lesson.id : row.columnName
      }
      return book.rows.map(name).unique.map { own in
        Book(name: own, lesson: book.lesson, rows: book.rows.filter { name(of: $0) == own })
      }
    }
  }

  /// One table for each lesson.
  public var lines: [String] {
    guard !books.isEmpty else { return [] }
    let tables: [String] = books.flatMap { book -> [String] in
      let rows: [[String]] =
        [[book.name] + Self.columns(book.lesson)]
        + book.rows.map { [$0.learner.escapingControls] + $0.cells.map { $0.isEmpty ? "-" : $0 } }
      return [""] + TextTable.lines(rows, gap: 2)
    }
    return tables + ["Q: prediction, * if right. T: task solved, (s) if the solution was seen."]
  }

  /// One line for each learner, with the columns of all lessons side by side.
  public var csv: [String] { csv(of: []) { _ in [] } }

  /// The same table, with a line for everyone who is `enrolled` and a column for each drill. A drill's
  /// cell is the best credit, in percent.
  public func gradebook(of enrolled: [String], drills: DrillGrades) -> [String] {
    let columns = drills.columns
    return csv(of: enrolled + drills.names, extraColumns: columns.map(\.title)) { learner in
      columns.map { drills.credit(of: learner, in: $0).map(String.init) ?? "" }
    }
  }

  private func csv(of enrolled: [String], extraColumns: [String] = [], cells: (String) -> [String])
    -> [String]
  {
    var learners: [String] = []
    for name in enrolled + books.flatMap(\.rows).map(\.learner) where !learners.contains(name) {
      learners.append(name)
    }
    let header: [String] = books.flatMap { book in
      Self.columns(book.lesson).map { "\(book.name) \($0)" }
    }
    let rows: [[String]] = learners.map { learner in
      let marks = books.flatMap { book in
        book.rows.first { $0.learner == learner }?.cells
          ?? Self.columns(book.lesson).map { _ in "" }
      }
      return [Self.text(learner)] + marks + cells(learner)
    }
    let titles = ["learner"] + (header + extraColumns).map(Self.text)
    return ([titles] + rows).map { $0.joined(separator: ",") }
  }

  /// Questions and tasks are numbered by their scene.
  private static func columns(_ lesson: Lesson) -> [String] {
    lesson.scenes.enumerated().flatMap { index, scene -> [String] in
      (scene.prediction == nil ? [] : ["Q\(index + 1)"])
        + (scene.task == nil ? [] : ["T\(index + 1)"])
    } + ["right", "solved"]
  }

  /// A quoted field. A spreadsheet could take one that starts with anything but a letter for a
  /// formula or a number, so that gets an apostrophe.
  static func text(_ name: String) -> String {
    let prefix: String = name.first?.isLetter == true ? "" : "'"
    let line: String = String(name.escapingControls.map { $0.isWhitespace ? " " : $0 })
    return "\"" + prefix + line.replacing("\"", with: "\"\"") + "\""
  }
}
