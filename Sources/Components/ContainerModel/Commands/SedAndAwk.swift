import Patterns

// The one-liners of sed and awk that labs use. Anything else is reported as not simulated.
extension TextFilter {
  /// Whether a command applies to a line, given its number and whether it is the last.
  private typealias Address = (String, Int, Bool) -> Bool

  /// Takes the text up to an unescaped delimiter; nil if there is none.
  private static func take(until delimiter: Character, _ rest: inout Substring) -> String? {
    var text = ""
    while let character = rest.popFirst() {
      if character == delimiter { return text }
      guard character == "\\", let escaped = rest.popFirst() else {
        text.append(character)
        continue
      }
      text += escaped == delimiter ? String(escaped) : escaped == "t" ? "\t" : "\\\(escaped)"
    }
    return nil
  }

  /// Takes `/pattern/`; nil if it is not supported.
  private static func takeSearch(_ rest: inout Substring, isExtended: Bool) -> Address? {
    let delimiter = rest.removeFirst()
    return take(until: delimiter, &rest).flatMap { Pattern(regex: $0, isExtended: isExtended) }.map
    {
      pattern in { line, _, _ in pattern.firstMatch(in: Array(line)) != nil }
    }
  }

  /// Takes a line number, `$`, `/pattern/` or `\|pattern|`. Without one, every line matches.
  private static func takeAddress(_ rest: inout Substring, isExtended: Bool) -> Address? {
    if rest.first == "\\" {
      rest.removeFirst()
      return rest.isEmpty ? nil : takeSearch(&rest, isExtended: isExtended)
    }
    if rest.first == "/" { return takeSearch(&rest, isExtended: isExtended) }
    let written = rest.first == "$" ? rest.prefix(1) : rest.prefix(while: \.isDigit)
    rest = rest[written.endIndex...]
    return { _, number, isLast in written.isEmpty || Int(written).map { $0 == number } ?? isLast }
  }

  /// Takes the text of `a`, `i` or `c`, in GNU's one-line form too.
  private static func takeText(_ rest: inout Substring) -> String {
    rest = rest.drop { $0 == " " }
    if rest.first == "\\" { rest = rest.dropFirst().trimmingPrefix("\n") }
    var text = ""
    while let character = rest.popFirst(), character != "\n" {
      let escaped = character == "\\" ? rest.popFirst() : nil
      text.append(escaped == "n" ? "\n" : escaped == "t" ? "\t" : escaped ?? character)
    }
    return text + "\n"
  }

  /// `s`, `d`, `p`, `a`, `i` and `c`, after an optional address or range, and an optional `!`.
  static func sed(_ arguments: Arguments) -> TextFilter? {
    let given = arguments.all("e")
    var rest = (given.isEmpty ? arguments.operands.first ?? "" : given.joined(separator: "\n"))[...]
    let isExtended = arguments.has("E", "r")
    typealias Action = (_ line: inout String?, _ output: inout String) -> Void
    var commands:
      [(start: Address, end: Address?, isNegated: Bool, letter: Character, run: Action)] = []
    var needsPosition = false
    while true {
      rest = rest.drop { $0.isWhitespace || $0 == ";" }
      guard let first = rest.first, commands.count < 50 else { break }
      guard let start = takeAddress(&rest, isExtended: isExtended) else { return nil }
      var end: Address?
      if rest.first == "," {
        rest.removeFirst()
        let last = Int(rest.prefix(while: \.isDigit))
        guard let address = takeAddress(&rest, isExtended: isExtended) else { return nil }
        end = last.map { last in { _, number, _ in number >= last } } ?? address
      }
      needsPosition = needsPosition || end != nil || first.isDigit || first == "$"
      rest = rest.drop { $0 == " " }
      let isNegated = rest.first == "!"
      rest = rest.trimmingPrefix("!")
      guard let letter = rest.popFirst() else { return nil }
      let run: Action
      switch letter {
      case "d": run = { line, _ in line = nil }
      case "p": run = { line, output in output += (line ?? "") + "\n" }
      case "a", "i", "c":
        guard letter != "c" || end == nil else { return nil }
        let text = takeText(&rest)
        run = { line, output in
          output += text
          if letter == "c" { line = nil }
        }
      case "s":
        guard let substitution = substitution(&rest, isExtended: isExtended) else { return nil }
        run = substitution
      default: return nil
      }
      commands.append((start, end, isNegated, letter, run))
    }
    guard rest.isEmpty else { return nil }
    return TextFilter(isLineByLine: !needsPosition, ownOperands: given.isEmpty ? 1 : 0) { text in
      var (output, isInRange) = ("", commands.map { _ in false })
      let lines = text.lines
      let limit = Limits.editedBytes(of: text)
      for (index, original) in lines.enumerated() where output.utf8.count <= limit {
        var (line, appended): (String?, String) = (original, "")
        let (number, isLast) = (index + 1, index + 1 == lines.count)
        for (place, command) in commands.enumerated() {
          guard let current = line else { break }
          let applies = isInRange[place] || command.start(current, number, isLast)
          if applies, let end = command.end {
            // A closing pattern counts only from the next line on, so the first line is hidden from it.
            isInRange[place] = !end(isInRange[place] ? current : "\0", number, isLast)
          }
          guard applies != command.isNegated else { continue }
          if command.letter == "a" {
            command.run(&line, &appended)
          } else {
            command.run(&line, &output)
          }
          // A substitution gives up on such a line, and the output's size would not show that.
          let isCut = line?.utf8.count ?? 0 > Limits.fileBytes && line != current
          if isCut, limit > Limits.fileBytes { return nil }
        }
        if let line, !arguments.has("n") {
          output += line + (!isLast || text.utf8.last == 10 || !appended.isEmpty ? "\n" : "")
        }
        output += appended
      }
      return output
    }
  }

  private static func substitution(_ rest: inout Substring, isExtended: Bool)
    -> ((inout String?, inout String) -> Void)?
  {
    guard let delimiter = rest.popFirst(), let old = take(until: delimiter, &rest), !old.isEmpty,
      let new = take(until: delimiter, &rest),
      var pattern = Pattern(regex: old, isExtended: isExtended)
    else { return nil }
    let flags = rest.prefix { "gpiI".contains($0) }
    rest = rest[flags.endIndex...]
    guard rest.first.map({ $0.isWhitespace || $0 == ";" }) ?? true else { return nil }
    pattern.ignoresCase = flags.lowercased().contains("i")
    func filled(_ groups: [String]) -> String {
      var (text, template) = ("", new[...])
      while text.utf8.count <= Limits.fileBytes, let character = template.popFirst() {
        guard character == "\\", let escaped = template.popFirst() else {
          text += character == "&" ? groups[0] : String(character)
          continue
        }
        let group = escaped.wholeNumberValue.map { groups.dropFirst($0).first ?? "" }
        text += group ?? (escaped == "n" ? "\n" : String(escaped))
      }
      return text
    }
    return { [pattern] line, output in
      guard
        let changed = pattern.replace(in: line ?? "", everywhere: flags.contains("g"), by: filled)
      else { return }
      line = changed
      if flags.contains("p") { output += changed + "\n" }
    }
  }

  /// `/pattern/`, or a variable with `~`, `!~` or a comparison. `!` and `&&` combine them.
  private static func takeCondition(_ rest: inout Substring) -> (((String) -> String) -> Bool)? {
    func skip(_ word: String) -> Bool {
      rest = rest.drop(while: \.isWhitespace)
      defer { rest = rest.trimmingPrefix(word).drop(while: \.isWhitespace) }
      return rest.hasPrefix(word)
    }
    var tests: [((String) -> String) -> Bool] = []
    repeat {
      var isNegated = skip("!")
      guard rest.first ?? "{" != "{" else { break }
      let name = rest.first == "/" ? "$0" : String(rest.prefix { $0 == "$" || $0.isNameCharacter })
      if rest.first != "/" { rest = rest.dropFirst(name.count).drop(while: \.isWhitespace) }
      let symbol = rest.first == "/" ? "~" : String(rest.prefix { "<>=!~".contains($0) })
      _ = skip(symbol)
      guard isVariable(name) else { return nil }
      if symbol.last == "~" {
        guard rest.first == "/", let search = takeSearch(&rest, isExtended: true) else {
          return nil
        }
        isNegated = isNegated != (symbol == "!~")
        tests.append { [isNegated] in search($0(name), 0, false) != isNegated }
      } else if rest.first == "\"", symbol == "==" || symbol == "!=" {
        rest.removeFirst()
        guard let text = take(until: "\"", &rest), !isNegated else { return nil }
        tests.append { ($0(name) == text) == (symbol == "==") }
      } else {
        guard let limit = Int(rest.prefix(while: \.isDigit)), symbol != "=", !isNegated,
          (try? Arithmetic.apply(symbol, 0, 0)) != nil
        else { return nil }
        rest = rest.drop(while: \.isDigit)
        // A field that is no number is compared as text.
        tests.append { value in
          let text = value(name)
          let left = Int(text) ?? (text < String(limit) ? limit - 1 : limit + 1)
          return (try? Arithmetic.apply(symbol, left, limit)) == 1
        }
      }
    } while tests.count < 10 && skip("&&")
    return { value in tests.allSatisfy { $0(value) } }
  }

  private static func isVariable(_ name: String) -> Bool {
    ["NR", "NF", "$NF"].contains(name) || name.first == "$" && UInt16(name.dropFirst()) != nil
  }

  /// `{print $1, "text" $NF}`, after an optional condition.
  static func awk(_ arguments: Arguments) -> TextFilter? {
    var rest = (arguments.operands.first ?? "").drop(while: \.isWhitespace)
    let usesNumbers = rest.contains("NR")
    let condition = takeCondition(&rest)
    let separator = arguments["F"]?.unescaped ?? " "
    // A longer separator is a regular expression.
    let isPlain = separator.count == 1 || !separator.contains(where: "\\^$.[]|()*+?{".contains)
    guard let condition, !separator.isEmpty, isPlain, let items = printedItems(rest) else {
      return nil
    }
    return TextFilter(isLineByLine: !usesNumbers, ownOperands: 1) { text in
      var output = ""
      for (index, line) in text.lines.enumerated()
      where output.utf8.count <= Limits.editedBytes(of: text) {
        let fields =
          separator == " " || line.isEmpty
          ? line.split(whereSeparator: \.isWhitespace)
          : line.split(separator: separator, omittingEmptySubsequences: false)
        func value(_ item: String) -> String {
          switch item {
          case "NR": String(index + 1)
          case "NF": String(fields.count)
          case "$NF": String(fields.last ?? "")
          case "$0": line
          case _ where item.first == "$":
            String(fields.dropFirst(max(Int(item.dropFirst()) ?? 1, 1) - 1).first ?? "")
          default: String(item.dropFirst())
          }
        }
        if condition(value) { output += items.map(value).joined() + "\n" }
      }
      return output
    }
  }

  /// The variables and texts of a `{print …}`. A text starts with a quote.
  private static func printedItems(_ action: Substring) -> [String]? {
    guard !action.allSatisfy(\.isWhitespace) else { return ["$0"] }
    var rest = action
    for word in ["{", "print"] {
      rest = rest.drop(while: \.isWhitespace)
      guard rest.hasPrefix(word) else { return nil }
      rest.removeFirst(word.count)
    }
    var items: [String] = []
    while let character = rest.popFirst(), items.count < 50 {
      switch character {
      case " ", ";": continue
      case "}": return rest.allSatisfy(\.isWhitespace) ? (items.isEmpty ? ["$0"] : items) : nil
      case ",": items.append("\" ")
      case "\"":
        guard let text = take(until: "\"", &rest) else { return nil }
        items.append("\"" + text.unescaped)
      default:
        let name = String(character) + rest.prefix(while: \.isNameCharacter)
        rest.removeFirst(name.count - 1)
        let field = character == "$" ? UInt16(name.dropFirst()) : nil
        guard field != nil || ["NR", "NF", "$NF"].contains(name) else { return nil }
        items.append(field.map { "$\($0)" } ?? name)
      }
    }
    return nil
  }
}
