/// Checks depth and alias expansion before Yams parses a text.
///
/// Yams recurses once per level and expands aliases that are used as keys, so a small file could
/// exhaust the stack or run for hours. This scan only estimates; `YAMLReader` then counts exactly.
struct YAMLScreen {
  private struct Anchor {
    let name: ArraySlice<UInt8>
    /// The depth of the collection that holds its node.
    let depth: Int
    /// The count of values before its node.
    let start: Int
  }

  private enum Scalar: Equatable {
    case plain
    case quoted(UInt8)
    case block
  }

  private var openAnchors: [Anchor] = []
  private var sizes: [ArraySlice<UInt8>: Int] = [:]
  private var values: Int = 0
  private var aliasedValues: Int = 0
  /// The open block collections, each as twice its column. A sequence adds one, because it may
  /// stand in the same column as its key.
  private var levels: [Int] = []
  private var flowDepth: Int = 0
  private var scalar: Scalar?
  /// The column of the node that a colon would turn into a key.
  private var keyColumn: Int?

  private var depth: Int { levels.count + flowDepth }

  static func check(_ bytes: [UInt8], file: String) throws(ManifestProblem) {
    var screen: YAMLScreen = YAMLScreen()
    var number: Int = 0
    var start: Int = 0
    while start < bytes.count {
      let end: Int = bytes[start...].firstIndex(of: 0x0A) ?? bytes.count
      let line: [UInt8] = Array(bytes[start..<end])
      start = end + 1
      number += 1
      var at: Int = screen.begin(line)
      while at < line.count {
        let next: Int = screen.scan(line, at)
        if let refusal: String = screen.refusal {
          throw ManifestProblem(SourceLocation(file: file, line: number, column: at + 1), refusal)
        }
        at = next
      }
    }
  }

  private var refusal: String? {
    if depth > InputLimits.depth { return InputLimits.tooDeep }
    if aliasedValues > InputLimits.aliasedValues { return InputLimits.tooManyAliases }
    return values > InputLimits.values ? InputLimits.tooManyValues : nil
  }

  /// Returns the column at which to start scanning a line.
  private mutating func begin(_ line: [UInt8]) -> Int {
    keyColumn = nil
    if line.starts(with: "---".utf8), isBlank(line, 3) {
      (levels, flowDepth, scalar) = ([], 0, nil)
      closeAnchors()
      return 3
    }
    guard let indent: Int = line.firstIndex(where: { $0 != 0x20 }) else { return line.count }
    if flowDepth == 0, scalar == .plain || scalar == .block, 2 * indent <= levels.last ?? -1 {
      scalar = nil
    }
    return scalar == .block ? line.count : indent
  }

  /// Scans the token at `at`; returns where the next one may begin.
  private mutating func scan(_ line: [UInt8], _ at: Int) -> Int {
    if case .quoted(let quote)? = scalar { return skip(quote, line, at) }
    if isBlank(line, at) { return at + 1 }
    let column: Int = keyColumn ?? at
    keyColumn = column
    let isInText: Bool = scalar != nil
    let isPunctuation: Bool = !isInText || flowDepth > 0
    switch Unicode.Scalar(line[at]) {
    case "#" where at == 0 || isBlank(line, at - 1):
      scalar = nil
      return line.count
    case ":" where isBlank(line, at + 1) || (flowDepth > 0 && !isInText): enter(2 * column)
    case "[" where isPunctuation, "{" where isPunctuation:
      scalar = nil
      flowDepth += 1
      values += 1
    case "," where isPunctuation, "]" where isPunctuation, "}" where isPunctuation:
      scalar = nil
      closeAnchors()
      if line[at] == UInt8(ascii: ",") { values += 1 } else { flowDepth = max(0, flowDepth - 1) }
    case _ where isInText:
      // Letters never end a plain scalar.
      return line[(at + 1)...].firstIndex { $0 < 0x61 || $0 > 0x7A } ?? line.count
    case "-" where isBlank(line, at + 1): enter(2 * at + 1)
    case "?" where isBlank(line, at + 1) || flowDepth > 0: enter(2 * at)
    case "\"", "'": scalar = .quoted(line[at])
    case "|", ">":
      scalar = .block
      return line.count
    case "!": return line[at...].firstIndex { " \t,".utf8.contains($0) } ?? line.count
    case "&", "*": return reference(line, at)
    default: scalar = .plain
    }
    return at + 1
  }

  private func isBlank(_ line: [UInt8], _ at: Int) -> Bool {
    at >= line.count || line[at] == 0x20 || line[at] == 0x09
  }

  private mutating func skip(_ quote: UInt8, _ line: [UInt8], _ start: Int) -> Int {
    var at: Int = start
    while at < line.count, line[at] != quote {
      at += line[at] == UInt8(ascii: "\\") && quote == UInt8(ascii: "\"") ? 2 : 1
    }
    if at < line.count { scalar = nil }
    return at + 1
  }

  /// Begins an entry of the block collection at `level`.
  private mutating func enter(_ level: Int) {
    scalar = nil
    guard flowDepth == 0 else { return }
    keyColumn = nil
    while let last: Int = levels.last, last >= level { levels.removeLast() }
    levels.append(level)
    closeAnchors()
    values += 1
  }

  private mutating func closeAnchors() {
    while let anchor: Anchor = openAnchors.last, anchor.depth >= depth {
      sizes[anchor.name] = values - anchor.start + 1
      openAnchors.removeLast()
    }
  }

  /// Scans an anchor or an alias.
  private mutating func reference(_ line: [UInt8], _ at: Int) -> Int {
    let name: ArraySlice<UInt8> = line[(at + 1)...].prefix { !" \t,:[]{}".utf8.contains($0) }
    if line[at] == UInt8(ascii: "&") {
      openAnchors.append(Anchor(name: name, depth: depth, start: values))
    } else {
      // An alias that is a key comes before the colon that closes the previous entry.
      let open: Anchor? = openAnchors.suffix(InputLimits.depth).last { $0.name == name }
      let size: Int = open.map { values - $0.start + 1 } ?? sizes[name] ?? 1
      values += size - 1
      aliasedValues += size
    }
    return name.endIndex
  }
}
