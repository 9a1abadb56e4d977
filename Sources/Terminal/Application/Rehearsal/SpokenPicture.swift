import Dashboard
import Screens
import TerminalCore

/// A frame's words in an order that can be read aloud: each machine's box whole, and then the rest.
struct SpokenPicture {
  let lines: [String]

  /// The marks that say something which no word beside them says.
  private static let marks: [String: String] = Dictionary(
    uniqueKeysWithValues: [Mark.starting, .stopping, .dead, .notReady].map {
      ($0.sign(AppState.pageTheme.glyphs), "(\($0.meaning))")
    })

  /// - Parameter rows: those below the lesson's text, where the frame's geometry begins.
  init(_ frame: ScreenFrame, rows: Range<Int>) {
    let top = rows.lowerBound
    let boxes = frame.geometry.spots.filter(\.isMachine).map(\.rect)
    var ofBoxes = [[String]](repeating: [], count: boxes.count)
    var rest: [String] = []
    for y in rows {
      var texts = [String](repeating: "", count: boxes.count + 1)
      for x in 0..<frame.buffer.width {
        let owner = boxes.firstIndex { $0.contains(Point(x: x, y: y - top)) } ?? boxes.count
        texts[owner].append(frame.buffer[x, y].character)
      }
      for index in boxes.indices { ofBoxes[index].append(Self.words(of: texts[index])) }
      rest.append(Self.words(of: texts[boxes.count]))
    }
    let machines = ofBoxes.map { $0.filter { !$0.isEmpty }.joined(separator: "; ") }
    lines = (machines + rest).filter { $0.contains(where: \.isLetter) }
  }

  /// Without the lines, arrows and bars.
  private static func words(of text: String) -> String {
    let spoken = text.map { character in
      marks[String(character)]
        ?? (character.isASCII || character.isLetter ? String(character) : " ")
    }
    return spoken.joined().split(separator: " ").joined(separator: " ")
  }
}
