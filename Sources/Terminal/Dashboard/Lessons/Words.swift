import Lessons
import Screens
import TerminalCore

/// Explains the glossary's terms: those on the screen with a key, and one with a click.
struct Words {
  let buffer: CellBuffer
  let scene: Scene?

  var sheet: LayerAction {
    let text = buffer.runningText
    let terms = Glossary.terms(in: text, among: Glossary.all)
    // A lesson shows a beginner few words at a time, and so does its list.
    let ownTerms = scene == nil ? Glossary.ownTerms : Glossary.ownTerms(in: text)
    let introduced = scene.map { $0.openingTerms + $0.resultTerms } ?? []
    let ordered = terms.filter(introduced.contains) + terms.filter { !introduced.contains($0) }
    var lines = ordered.map(line)
    if !ownTerms.isEmpty {
      if !lines.isEmpty { lines.append(SheetLine("")) }
      lines.append(.heading("Orrery's own words"))
      lines += ownTerms.map(line)
    }
    guard !lines.isEmpty else { return .say("This screen has no term of the glossary.") }
    return .open(WordsSheet(sheet: Sheet("Words on this screen", lines)))
  }

  private func line(for term: Glossary.Term) -> SheetLine {
    SheetLine([TextRun(term.name + ": ", .title), TextRun(term.meaning)])
  }

  /// What the term at a point of the whole screen means; nil if none stands there.
  func meaning(at point: Point) -> String? {
    guard buffer.bounds.contains(point) else { return nil }
    // One byte for each cell, so that an offset is a column.
    let bytes = (0..<buffer.width).map { x in
      buffer[x, point.y].scalar < 0x80 ? UInt8(buffer[x, point.y].scalar) : UInt8(ascii: " ")
    }
    let row = String(decoding: bytes, as: UTF8.self)
    let clicked = row.utf8.index(row.startIndex, offsetBy: point.x)
    guard let found = Glossary.occurrences(in: row).first(where: { $0.range.contains(clicked) })
    else { return nil }
    return "\(found.term.name): \(found.term.meaning)"
  }
}

/// The glossary's terms that were on the screen when it opened.
struct WordsSheet: SheetOverlay {
  var sheet: Sheet

  func ownKeys(in context: LayerContext) -> [LayerKey<Self>] {
    [LayerKey(.intent(.words), "Close", .closeTopOverlay)]
  }
}

/// What a scene has to say to the teacher.
struct NotesSheet: SheetOverlay {
  var sheet: Sheet

  static func toggle(in context: LayerContext) -> LayerAction {
    guard !(context.overlays.last is NotesSheet) else { return .closeTopOverlay }
    let isLearner = context.isInClass && context.isInBrowser
    guard !isLearner, let lesson = context.lesson, !lesson.scene.notes.isEmpty else {
      return .say("This scene has no speaker's notes.")
    }
    let notes = lesson.figures.fill(lesson.scene.notes).split(separator: "\n")
    let lines =
      notes.map { SheetLine(String($0)) }
      + lesson.scene.whatIfs.map { SheetLine("What if: " + lesson.figures.fill($0), .info) }
    return .open(NotesSheet(sheet: Sheet("Speaker's notes", lines)))
  }
}

extension CellBuffer {
  /// The text with single spaces, so that a term is found even where a line breaks inside it.
  package var runningText: String {
    plainText().split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }
}
