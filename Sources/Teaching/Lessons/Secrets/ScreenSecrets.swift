import Basics
import Branching
import KubeAPI

/// The Secrets of a live cluster, whose screen can be covered, but not played again with stand-ins.
package struct ScreenSecrets: Sendable {
  private var secrets: SecretValues = SecretValues()
  private var areMadeUp: Bool = true

  /// A shorter piece would be found on any screen.
  private static let shortestPiece: Int = 4
  /// Base64 spells so many bytes together.
  private static let groupLength: Int = 3

  package init() {}

  /// - Parameters:
  ///   - commands: the words of those that have sent no request.
  ///   - files: those that kubectl has read without the workstation.
  package init(_ timeline: Timeline, commands: [[String]], files: [GivenFile]) {
    secrets = SecretValues(timeline, commands: commands, files: files)
    areMadeUp = false
  }

  package var mask: SecretMask { SecretMask(covering: secrets) }

  /// Names the values of which a covered text may still show something. Such a word may also be
  /// there for another reason, and then asterisks would give the value away.
  package func warning(about covered: String) -> String? {
    let text = BareText(covered)
    var names = secrets.all.filter { shows($0, in: text) }.map(\.name).unique
    if names.isEmpty, !areMadeUp {
      names = ShownManifest(covered).uncoveredKeys.map {
        "the value of \($0) in a Secret's manifest"
      }
    }
    guard !names.isEmpty else { return nil }
    return "the export may show all or part of " + names.joined(separator: ", and ")
  }

  private func shows(_ value: SecretValue, in text: BareText) -> Bool {
    let lines = value.parts.flatMap { $0.split(whereSeparator: \.isNewline).map(String.init) }
    let showsLine = lines.contains { line in
      let ranges = text.ranges(of: BareText(line).scalars)
      return secrets.isOrdinary(line) ? ranges.contains(where: text.isWord) : !ranges.isEmpty
    }
    let spellings = (value.parts + [Base64.encode(value.bytes)]).map { BareText($0).scalars }
    return showsLine || Self.hasEncoding(of: value, in: text)
      || spellings.contains { hasPiece(of: $0, in: text) || Self.hasStump(of: $0, in: text) }
  }

  /// A piece that is too short for the mask, as the edge of a pane leaves one.
  private func hasPiece(of value: BareText.Scalars, in text: BareText) -> Bool {
    let shortest = Self.shortestPiece
    let starts = Dictionary(grouping: text.scalars.indices) { text.scalars[$0...].prefix(shortest) }
    func isTelling(_ range: Range<Int>) -> Bool {
      text.isWord(range) && !secrets.isPublic(String(String.UnicodeScalarView(text.scalars[range])))
    }
    for offset in value.indices.dropLast(shortest - 1) {
      let piece = value[offset...].prefix(SecretMask.fragmentLength)
      for start in starts[piece.prefix(shortest)] ?? [] {
        let length = zip(piece, text.scalars[start...]).prefix { $0 == $1 }.count
        if (shortest...length).contains(where: { isTelling(start..<start + $0) }) { return true }
      }
    }
    return false
  }

  /// Its first few characters before an ellipsis.
  private static func hasStump(of value: BareText.Scalars, in text: BareText) -> Bool {
    value.indices.prefix(shortestPiece).contains { last in
      text.ranges(of: Array(value[...last]) + ["…"]).contains(where: text.isWord)
    }
  }

  /// Within a longer text, a value has three spellings in base64, by where it begins.
  private static func hasEncoding(of value: SecretValue, in text: BareText) -> Bool {
    let length = 2 * groupLength
    return (0..<groupLength).contains { shift in
      let bytes = Array(value.bytes.dropFirst(shift).prefix(length))
      return bytes.count == length
        && !text.ranges(of: BareText(Base64.encode(bytes)).scalars).isEmpty
    }
  }
}
