import Basics
import Engine
import KubeAPI
import Platform

/// The Secrets of a live cluster, whose screen can be covered, but not played again with stand-ins.
package struct ScreenSecrets: Sendable {
  private var secrets: SecretValues = SecretValues()
  /// Finds the values that may be seen.
  private var madeUp: SecretMask = SecretMask()
  private var madeUpBytes: Set<[UInt8]> = []
  /// Whether it also covers what only looks like a Secret's manifest.
  private var coversManifests: Bool = false
  package private(set) var mask: SecretMask = SecretMask()

  /// A shorter piece would be found on any screen.
  static let shortestPiece: Int = 4
  /// Base64 spells so many bytes together.
  static let groupLength: Int = 3

  package init() {}

  package init(_ sources: SecretSources, shownIn world: World, except exempt: MadeUpSecrets) {
    let shown = exempt.values(shownIn: world)
    let bytes = Set(shown.all.map(\.bytes))
    secrets = SecretValues(sources, shownIn: world).filter { !bytes.contains($0.bytes) }
    madeUp = SecretMask(covering: shown)
    madeUpBytes = bytes
    coversManifests = true
    mask = SecretMask(covering: secrets)
  }

  /// The same, with the values that were known earlier.
  package func including(_ earlier: ScreenSecrets) -> ScreenSecrets {
    including(earlier.values(unknownTo: self))
  }

  /// How to recognise the rows that may show a value which was not known earlier.
  package func signs(ofValuesUnknownTo earlier: ScreenSecrets) -> SecretSigns {
    SecretSigns(of: values(unknownTo: earlier))
  }

  /// The same, for a screen on which the manifests have been dealt with already.
  package var valuesAlone: ScreenSecrets {
    var alone = self
    alone.coversManifests = false
    return alone
  }

  private func values(unknownTo other: ScreenSecrets) -> [SecretValue] {
    let known = Set(other.secrets.all.map(\.bytes))
    return secrets.all.filter { !known.contains($0.bytes) }
  }

  /// The same, with what a line that is still being typed gives.
  package func including(typed line: String) -> ScreenSecrets {
    var given = GivenSecrets(origin: "a command")
    given.add(shellLine: line)
    given.add(command: line.split(separator: " ").map(String.init))
    return including(given.values.filter { !madeUpBytes.contains($0.bytes) })
  }

  private func including(_ values: [SecretValue]) -> ScreenSecrets {
    guard !values.isEmpty else { return self }
    var more = self
    more.secrets.add(values)
    more.mask = SecretMask(covering: more.secrets)
    return more
  }

  /// The cells that may show all or part of a value, among those of a screen of this width.
  package func hiddenIndexes(in cells: [Unicode.Scalar], width: Int) -> [Int] {
    var hidden = coversManifests ? ShownManifest(cells, width: width).valueIndexes : []
    if !hidden.isEmpty, !madeUpBytes.isEmpty {
      let shown = Set(madeUp.hiddenIndexes(in: cells))
      hidden.removeAll(where: shown.contains)
    }
    guard !secrets.all.isEmpty else { return hidden }
    hidden += mask.hiddenIndexes(in: cells)
    let text = BareText(source: cells)
    let starts = Dictionary(grouping: text.scalars.indices) {
      text.scalars[$0...].prefix(Self.shortestPiece)
    }
    for value in secrets.all {
      let spellings = (value.parts + [Data(value.bytes).base64EncodedString()]).map {
        BareText($0).scalars
      }
      let ranges =
        spellings.flatMap { pieces(of: $0, in: text, starts) + Self.stumps(of: $0, in: text) }
        + Self.encodings(of: value, in: text) + loneWords(of: value, in: text, width: width)
      hidden += ranges.joined().flatMap { text.places[$0] }
    }
    return hidden
  }

  /// An ordinary word is there for other reasons too, and asterisks would give it away. So it counts
  /// only after its key, or alone in its row, as a command prints a value.
  private func loneWords(of value: SecretValue, in text: BareText, width: Int) -> [Range<Int>] {
    func row(_ index: Int) -> Int? {
      text.places.indices.contains(index) ? text.places[index].lowerBound / width : nil
    }
    return value.parts.filter(secrets.isOrdinary).flatMap { text.ranges(of: BareText($0).scalars) }
      .filter { range in
        let own = row(range.lowerBound)
        let before = row(range.lowerBound - 1) != own || text.hasFrame(before: range.lowerBound)
        let after = row(range.upperBound) != own || text.hasFrame(before: range.upperBound)
        return before && after
      }
  }

  /// Pieces that are too short for the mask, as the edge of a pane leaves them.
  private func pieces(
    of value: BareText.Scalars, in text: BareText, _ starts: [ArraySlice<Unicode.Scalar>: [Int]]
  ) -> [Range<Int>] {
    let shortest = Self.shortestPiece
    func isTelling(_ range: Range<Int>) -> Bool {
      text.isWord(range) && !secrets.isPublic(String(String.UnicodeScalarView(text.scalars[range])))
    }
    return value.indices.dropLast(shortest - 1).flatMap { offset -> [Range<Int>] in
      let piece = value[offset...].prefix(SecretMask.fragmentLength)
      return (starts[piece.prefix(shortest)] ?? []).flatMap { start in
        let length = zip(piece, text.scalars[start...]).prefix { $0 == $1 }.count
        return (shortest...length).map { start..<start + $0 }.filter(isTelling)
      }
    }
  }

  /// Its first few characters before an ellipsis.
  private static func stumps(of value: BareText.Scalars, in text: BareText) -> [Range<Int>] {
    value.indices.prefix(shortestPiece).flatMap { last in
      text.ranges(of: Array(value[...last]) + ["…"]).filter(text.isWord).map { $0.dropLast() }
    }
  }

  /// Within a longer text, a value has three spellings in base64, by where it begins. The whole of
  /// that text is covered.
  private static func encodings(of value: SecretValue, in text: BareText) -> [Range<Int>] {
    (0..<groupLength).flatMap { shift -> [Range<Int>] in
      let rest = value.bytes.dropFirst(shift)
      let whole = Array(rest.prefix(rest.count - rest.count % groupLength))
      guard whole.count >= 2 * groupLength else { return [] }
      let code = BareText(Data(whole).base64EncodedString()).scalars
      let start = Array(code.prefix(8))
      return text.ranges(of: start).map { found in
        let length = zip(code, text.scalars[found.lowerBound...]).prefix { $0 == $1 }.count
        return text.word(around: found.lowerBound..<found.lowerBound + length)
      }
    }
  }
}
