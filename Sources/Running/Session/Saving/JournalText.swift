import Basics

/// Cuts the text of a journal into entries: its markers, each with any header, and its steps.
///
/// Each entry is followed by a line with its checksum. A journal of 0.14.0 has no such lines.
struct JournalText {
  struct Entry {
    let range: Range<Int>
    /// What the journal gives as its checksum. Nil in a journal of 0.14.0.
    let checksum: UInt32?
  }

  static let marker: String = "# branch "
  static let stepStart: String = "  - "
  static let newline: UInt8 = UInt8(ascii: "\n")
  private static let checksumStart: String = "# checksum "
  private static let lastHeaderLine: String = "timeline:\n"

  private(set) var entries: [Entry] = []
  /// Where the last whole entry ends.
  private(set) var end: Int = 0
  let hasChecksums: Bool

  /// The entries end before the text does if that was cut short, or ends in damage.
  init(_ bytes: [UInt8]) {
    let lines = Self.lines(in: bytes)
    let checksums = lines.map { Self.checksum(in: bytes[$0]) }
    hasChecksums = checksums.contains { $0 != nil }
    guard hasChecksums else {
      entries = Self.uncheckedEntries(in: bytes, lines: lines)
      end = entries.last?.range.upperBound ?? 0
      return
    }
    for case (let line, let checksum?) in zip(lines, checksums) {
      entries.append(Entry(range: end..<line.lowerBound, checksum: checksum))
      end = line.upperBound
    }
  }

  /// - Parameter previous: the checksum of the entry that it follows on its branch. So a step also
  ///   fails its check if an earlier one is missing.
  static func checksum(of entry: some Sequence<UInt8>, after previous: UInt32) -> UInt32 {
    var digest = Digest()
    digest.combine(UInt64(previous))
    digest.combine(bytes: Array(entry))
    return UInt32(truncatingIfNeeded: digest.value)
  }

  static func hasWholeHeader(_ recording: [UInt8]) -> Bool {
    recording.firstRange(of: lastHeaderLine.utf8) != nil
  }

  static func line(for checksum: UInt32) -> String {
    checksumStart + String(checksum, radix: 16) + "\n"
  }

  private static func checksum(in line: ArraySlice<UInt8>) -> UInt32? {
    guard line.starts(with: checksumStart.utf8) else { return nil }
    let digits = line.dropFirst(checksumStart.utf8.count).dropLast()
    return UInt32(String(decoding: digits, as: UTF8.self), radix: 16)
  }

  /// Those that are whole, each with its line break.
  private static func lines(in bytes: [UInt8]) -> [Range<Int>] {
    var lines: [Range<Int>] = []
    var start = 0
    while let end = bytes[start...].firstIndex(of: newline) {
      lines.append(start..<end + 1)
      start = end + 1
    }
    return lines
  }

  /// Without checksums, nothing after a zero byte is known to belong to its branch.
  private static func uncheckedEntries(in bytes: [UInt8], lines: [Range<Int>]) -> [Entry] {
    let end = bytes.firstIndex(of: 0) ?? bytes.count
    var ranges: [Range<Int>] = []
    var isInHeader = false
    for line in lines where line.upperBound <= end {
      let text = bytes[line]
      let isMarker = text.starts(with: marker.utf8)
      let isStep = !isInHeader && text.starts(with: stepStart.utf8)
      let continued = isMarker || isStep ? nil : ranges.popLast()
      ranges.append((continued ?? line).lowerBound..<line.upperBound)
      if isMarker { isInHeader = text.reversed().starts(with: "begins\n".utf8.reversed()) }
      if text.elementsEqual(lastHeaderLine.utf8) { isInHeader = false }
    }
    if let last = ranges.last, isCutShort(bytes[last]) { ranges.removeLast() }
    return ranges.map { Entry(range: $0, checksum: nil) }
  }

  private static func isCutShort(_ entry: ArraySlice<UInt8>) -> Bool {
    entry.starts(with: stepStart.utf8) && entry.firstRange(of: "\n    at: ".utf8) == nil
  }
}
