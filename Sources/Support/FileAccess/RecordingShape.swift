/// Tells a recording as Orrery writes it from one to which the user has added something.
public enum RecordingShape {
  private static let marks: [String] = [
    "apiVersion: orrery/v1\n", "\ncluster: {\"", "\nstart: power-on\n",
  ]

  public static func isUntouched(_ text: String) -> Bool {
    guard marks.allSatisfy(text.contains) else { return false }
    let lines = text.utf8.split(separator: UInt8(ascii: "\n")).filter { !Seal.isSeal($0) }
    guard !lines.contains(where: hasComment) else { return false }
    let timeline = lines.drop { !$0.starts(with: "timeline:".utf8) }.dropFirst()
    let starts = timeline.indices.filter { !timeline[$0].starts(with: "    ".utf8) }
    return zip(starts, starts.dropFirst() + [timeline.endIndex]).allSatisfy { start, end in
      // A crash may have cut the last step short.
      let isCut = end == timeline.endIndex && isRecordedVerb(timeline[start])
      return isCut || isRecordedStep(timeline[start..<end])
    }
  }

  private static func isRecordedStep(_ lines: ArraySlice<Substring.UTF8View>) -> Bool {
    guard let first = lines.first else { return false }
    return first.starts(with: "  - reach: ".utf8)
      || lines.contains { $0.starts(with: "    at: ".utf8) && $0.last == UInt8(ascii: "s") }
        && lines.contains { $0.starts(with: "    events: ".utf8) || isRecordedVerb(first) }
  }

  /// The steps that nobody writes by hand.
  private static func isRecordedVerb(_ line: Substring.UTF8View) -> Bool {
    ["request: {\"", "fault: \"", "login: {\"", "files: {\"", "terminal: [", "client: {\""]
      .contains { line.starts(with: ("  - " + $0).utf8) }
  }

  /// Orrery puts every text in double quotes.
  private static func hasComment(_ line: Substring.UTF8View) -> Bool {
    var isQuoted = false
    var isEscaped = false
    for byte in line {
      if byte == UInt8(ascii: "#"), !isQuoted { return true }
      if byte == UInt8(ascii: "\""), !isEscaped { isQuoted.toggle() }
      isEscaped = byte == UInt8(ascii: "\\") && !isEscaped
    }
    return false
  }
}
