import KubeAPI
import Patterns

/// A command that turns text into text, such as `sort`, `sed` or `awk`.
struct TextFilter {
  /// Whether it handles each line by itself, and so can work on a stream.
  var isLineByLine: Bool = true
  /// How many of the operands are not files.
  var ownOperands: Int = 0
  /// Nil for invalid input.
  var apply: (String) -> String?

  static let options: [String: String] = [
    "cat": "", "tee": "a|append", "head": "n|lines= c=", "tail": "n|lines= c= -fFq", "wc": "-lwc",
    "grep": "-qcsFnwxohHrRl v|invert-match i|ignore-case E|extended-regexp e= A= B= C= m= color "
      + "a|text",
    "cut": "d= f= c=", "sort": "-rnuh k= t=", "base64": "d|decode w|wrap=", "tr": "-ds",
    "uniq": "c", "hexdump": "C", "strings": "",
    "sed": "-niEr e=", "awk": "F=", "rev": "", "xargs": "r n= I=", "sha256sum": "",
  ]

  /// Nil for arguments that are not supported.
  static func make(_ arguments: Arguments) -> TextFilter? {
    switch arguments.program {
    case "head", "tail": return ends(arguments)
    case "cut": return cut(arguments)
    case "grep": return grep(arguments)
    case "tr": return translate(arguments)
    case "sed": return sed(arguments)
    case "awk": return awk(arguments)
    case "rev": return eachLine { String($0.reversed()) }
    case "hexdump": return arguments.has("C") ? whole { hexdump($0.losslessBytes) } : nil
    case "strings":
      return whole { text in
        let runs = text.losslessBytes.split { !(32..<127).contains($0) }.filter { $0.count >= 4 }
        return String(lines: runs.map { String(decoding: $0, as: UTF8.self) })
      }
    case "sort":
      let bounds = (arguments["k"] ?? "1").split(separator: ",").map { Int($0) ?? 0 }
      guard let first = bounds.first, bounds.allSatisfy({ $0 >= max(first, 1) }) else { return nil }
      return whole { sort($0.lines, by: first...(bounds.dropFirst().first ?? .max), arguments) }
    case "uniq":
      return whole {
        String(
          lines: runs($0.lines).map {
            (arguments.has("c") ? String($1).padded(to: 7) + " " : "") + $0
          })
      }
    case "base64" where arguments.has("d"):
      return whole { Base64.decode($0.lines.joined()).map { String(lossless: $0) } }
    case "base64":
      guard let width = Int(arguments["w"] ?? "76"), width >= 0 else { return nil }
      return whole { text in
        let code = Array(Base64.encode(text.losslessBytes))
        guard width > 0 else { return String(code) }
        return String(
          lines: stride(from: 0, to: code.count, by: width).map {
            String(code[$0...].prefix(width))
          })
      }
    case "cat", "tee": return TextFilter { $0 }
    default: return whole { $0 }
    }
  }

  /// As `hexdump -C` prints it, with a star for repeated rows.
  private static func hexdump(_ bytes: [UInt8]) -> String {
    func hex(_ number: Int, _ width: Int) -> String {
      let digits = String(number, radix: 16)
      return String(repeating: "0", count: max(width - digits.count, 0)) + digits
    }
    var lines: [String] = []
    for start in stride(from: 0, to: bytes.count, by: 16) {
      let row = bytes[start...].prefix(16)
      guard start == 0 || row != bytes[start - 16..<start] else {
        if lines.last != "*" { lines.append("*") }
        continue
      }
      let halves = [row.prefix(8), row.dropFirst(8)].map {
        $0.map { hex(Int($0), 2) + " " }.joined().padded(to: -25)
      }
      let text = String(decoding: row.map { (32..<127).contains($0) ? $0 : 46 }, as: UTF8.self)
      lines.append("\(hex(start, 8))  \(halves.joined())|\(text)|")
    }
    return String(lines: bytes.isEmpty ? [] : lines + [hex(bytes.count, 8)])
  }

  static func whole(_ apply: @escaping (String) -> String?) -> TextFilter {
    TextFilter(isLineByLine: false, apply: apply)
  }

  private static func eachLine(_ change: @escaping (String) -> String) -> TextFilter {
    TextFilter { String(lines: $0.lines.map(change)) }
  }

  private static func runs(_ lines: [String]) -> [(line: String, count: Int)] {
    lines.reduce(into: []) { runs, line in
      if runs.last?.line == line { runs[runs.count - 1].count += 1 } else { runs.append((line, 1)) }
    }
  }

  private static func ends(_ arguments: Arguments) -> TextFilter? {
    let amount = arguments["n", "c"] ?? "10"
    guard let count = Int(amount), count >= 0 else { return nil }
    func part<Item>(_ items: [Item]) -> ArraySlice<Item> {
      arguments.program == "head"
        ? items.prefix(count)
        : amount.first == "+" ? items.dropFirst(max(0, count - 1)) : items.suffix(count)
    }
    return whole { text in
      if arguments.has("c") { return String(lossless: part(text.losslessBytes)) }
      var lines = text.lines.map { $0 + "\n" }
      if !lines.isEmpty, text.utf8.last != 10 { lines[lines.count - 1].unicodeScalars.removeLast() }
      return part(lines).joined()
    }
  }

  private static func sort(_ lines: [String], by fields: ClosedRange<Int>, _ arguments: Arguments)
    -> String
  {
    func key(_ line: String) -> String {
      guard arguments.has("k") else { return line }
      let parts =
        arguments["t"]?.first.map { line.split(separator: $0, omittingEmptySubsequences: false) }
        ?? line.split(whereSeparator: \.isWhitespace)
      return parts.prefix(fields.upperBound).dropFirst(fields.lowerBound - 1).joined(separator: " ")
    }
    func number(_ line: String) -> Double {
      arguments.has("h")
        ? Double(Arguments.bytes(String(line.drop { $0 == " " }.prefix { !$0.isWhitespace })) ?? 0)
        : arguments.has("n")
          ? Double(line.drop { $0 == " " }.prefix { $0.isDigit || "-.".contains($0) }) ?? 0 : 0
    }
    var sorted = lines.map { (number(key($0)), key($0), $0) }.sorted { $0 < $1 }.map(\.2)
    if arguments.has("u") { sorted = runs(sorted).map(\.line) }
    return String(lines: arguments.has("r") ? sorted.reversed() : sorted)
  }

  private static func cut(_ arguments: Arguments) -> TextFilter? {
    var ranges: [ClosedRange<Int>] = []
    for item in (arguments["f", "c"] ?? "").split(separator: ",") {
      let (first, last) = item.cut(at: "-") ?? (String(item), String(item))
      guard let low = first.isEmpty ? 1 : Int(first), let high = last.isEmpty ? .max : Int(last),
        0 < low, low <= high
      else { return nil }
      ranges.append(low...high)
    }
    guard !ranges.isEmpty else { return nil }
    func chosen<Item>(_ items: [Item]) -> [Item] {
      items.enumerated().filter { item in ranges.contains { $0.contains(item.offset + 1) } }.map(
        \.element)
    }
    let delimiter = arguments["d"]?.first ?? "\t"
    return eachLine { line in
      if arguments.has("c") { return String(chosen(Array(line))) }
      let parts = line.split(separator: delimiter, omittingEmptySubsequences: false)
      return parts.count == 1 ? line : chosen(parts).joined(separator: String(delimiter))
    }
  }

  private static func translate(_ arguments: Arguments) -> TextFilter? {
    let sets: [[Unicode.Scalar]] = arguments.operands.map { set in
      // Outer brackets, as in `[[:space:]]`, are characters of the set.
      let isWrapped = set.hasPrefix("[[:") && set.hasSuffix(":]]")
      let ranges =
        isWrapped
        ? ["["..."["] + Pattern.ranges(set.dropFirst().dropLast()) + ["]"..."]"]
        : Pattern.ranges(set.unescaped[...])
      return ranges.flatMap { range -> [Unicode.Scalar] in
        let ends = [range.lowerBound, range.upperBound].map { $0.unicodeScalars.first?.value ?? 0 }
        return (ends[0]...max(ends[0], min(ends[1], ends[0] + 255))).compactMap {
          Unicode.Scalar($0)
        }
      }
    }
    let mixesClasses = arguments.operands.contains { set in
      set.contains("[:") && set.drop { $0 == "[" }.dropFirst().contains("[")
        || set.contains("[:") && !(set.hasPrefix("[") && set.hasSuffix("]"))
    }
    guard !mixesClasses, let from = sets.first, let to = sets.last, !to.isEmpty,
      sets.count == (arguments.has("d") ? 1 : 2) || arguments.has("s") && sets.count == 1
    else { return nil }
    return TextFilter(ownOperands: sets.count) { text in
      var result = String.UnicodeScalarView()
      for scalar in text.unicodeScalars {
        let index = from.lastIndex(of: scalar)
        if index != nil, arguments.has("d") { continue }
        let new = index.map { to[min($0, to.count - 1)] } ?? scalar
        if !arguments.has("s") || result.last != new || !to.contains(new) { result.append(new) }
      }
      return String(result)
    }
  }

  private static func grep(_ arguments: Arguments) -> TextFilter? {
    let given = arguments.all("e")
    var patterns: [Pattern] = []
    for text in given.isEmpty ? Array(arguments.operands.prefix(1)) : given {
      let literal = text.map { ".*[]^$\\".contains($0) ? "\\\($0)" : String($0) }.joined()
      guard
        var pattern = Pattern(
          regex: arguments.has("F") ? literal : text, isExtended: arguments.has("E"))
      else { return nil }
      pattern.ignoresCase = arguments.has("i")
      patterns.append(pattern)
    }
    guard !patterns.isEmpty else { return nil }
    func matches(_ line: [Character]) -> [Range<Int>] {
      var found: [Range<Int>] = []
      if arguments.has("x") {
        return patterns.contains { $0.matches(String(line)) } ? [line.indices] : []
      }
      for pattern in patterns {
        var next = 0
        for _ in 0..<100 where next <= line.count && (found.isEmpty || arguments.has("o")) {
          guard let range = pattern.firstMatch(in: line, from: next)?[0] else { break }
          next = max(range.upperBound, range.lowerBound + 1)
          let edges = [range.lowerBound - 1, range.upperBound].filter(line.indices.contains)
          if !arguments.has("w") || !edges.contains(where: { line[$0].isNameCharacter }) {
            found.append(range)
          }
        }
      }
      return found
    }
    guard let before = UInt16(arguments["B", "C"] ?? "0"),
      let after = UInt16(arguments["A", "C"] ?? "0")
    else { return nil }
    guard let most = Int(arguments["m"] ?? String(Int.max)), most >= 0 else { return nil }
    if before > 0 || after > 0 {
      return TextFilter(isLineByLine: false, ownOperands: given.isEmpty ? 1 : 0) { text in
        let lines = text.lines
        let isHit = lines.map { matches(Array($0)).isEmpty == arguments.has("v") }
        var (output, next) = ([String](), 0)
        for hit in lines.indices.filter({ isHit[$0] }).prefix(most) {
          let (start, end) = (max(next, hit - Int(before)), min(lines.count, hit + Int(after) + 1))
          if start > next, !output.isEmpty { output.append("--") }
          for index in start..<max(start, end) {
            output.append(
              (arguments.has("n") ? "\(index + 1)" + (isHit[index] ? ":" : "-") : "") + lines[index]
            )
          }
          next = end
        }
        return String(lines: output)
      }
    }
    return TextFilter(
      isLineByLine: !arguments.has("c", "n", "m"), ownOperands: given.isEmpty ? 1 : 0
    ) {
      text in
      var (output, count) = ([String](), 0)
      for (index, line) in text.lines.enumerated() where count < most {
        let characters = Array(line)
        let found = matches(characters)
        guard found.isEmpty == arguments.has("v") else { continue }
        count += 1
        let parts =
          arguments.has("o") ? found.filter { !$0.isEmpty }.map { String(characters[$0]) } : [line]
        output += parts.map { (arguments.has("n") ? "\(index + 1):" : "") + $0 }
      }
      return String(lines: output)
    }
  }
}
