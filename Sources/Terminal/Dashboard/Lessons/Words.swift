import Lessons
import TerminalCore

/// Explains the glossary's terms: those on the screen with a key, and one with a click.
extension AppState {
  mutating func openWords() {
    guard topSheet?.content != .words else { return back() }
    let text = renderOffScreen().buffer.runningText
    let terms = Glossary.terms(in: text, among: Glossary.all)
    guard !terms.isEmpty else { return say("This screen has no term of the glossary.") }
    let introduced = lesson.map { $0.scene.openingTerms + $0.scene.resultTerms } ?? []
    let ordered = terms.filter(introduced.contains) + terms.filter { !introduced.contains($0) }
    let lines = ordered.map { SheetLine([TextRun($0.name + ": ", .title), TextRun($0.meaning)]) }
    openSheet(.words, "Words on this screen", lines)
  }

  /// What the term at a point of the whole screen means; nil if none stands there.
  func meaning(ofWordAt point: Point) -> String? {
    var copy = self
    let buffer = copy.renderOffScreen().buffer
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

  private static let notesTitle: String = "Speaker's notes"

  var showsNotes: Bool { topSheet?.title == Self.notesTitle }

  mutating func openNotes() {
    guard classCommands == nil || !isInBrowser, let notes = lesson?.scene.notes, !notes.isEmpty
    else {
      return say("This scene has no speaker's notes.")
    }
    let lines = (lesson?.figures.fill(notes) ?? notes).split(separator: "\n")
    openSheet(.notices, Self.notesTitle, lines.map { SheetLine(String($0)) })
  }
}

extension CellBuffer {
  /// The text with single spaces, so that a term is found even where a line breaks inside it.
  var runningText: String {
    plainText().split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }
}
