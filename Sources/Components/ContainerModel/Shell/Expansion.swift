import Basics
import KubeAPI

// Parameter expansion, field splitting and globs.
extension Shell {
  /// A word as one string, as in an assignment.
  mutating func text(of word: Word) -> String {
    var text: String = ""
    for part in word where text.utf8.count <= Limits.textBytes { text += value(of: part) }
    return bounded(text)
  }

  mutating func bounded(_ text: String) -> String {
    if text.utf8.count > Limits.textBytes { assume("text longer than 64 KiB") }
    return text.prefix(bytes: Limits.textBytes)
  }

  mutating func pattern(of word: Word) -> Pattern? {
    var glob: String = ""
    for part in word where glob.utf8.count <= Limits.textBytes {
      let text: String = value(of: part)
      glob += part.isQuoted ? text.map { "\\\($0)" }.joined() : text
    }
    let pattern: Pattern? = Pattern(glob: glob)
    if pattern == nil { assume("the pattern \(glob)") }
    return pattern
  }

  mutating func fields(of words: [Word]) -> [String] {
    var fields: [String] = []
    var bytes: Int = 0
    for word in words {
      for field in range(word) ?? split(word) {
        bytes += field.utf8.count
        guard fields.count < Limits.words, bytes <= Limits.textBytes else {
          assume("a command line this long")
          return fields
        }
        fields.append(field)
      }
    }
    container.steps += fields.count / 8
    return fields
  }

  /// bash's `{1..5}`.
  private func range(_ word: Word) -> [String]? {
    guard process.isBash, word.count == 1, !word[0].isQuoted,
      case .text(let text) = word[0].content, text.first == "{", text.last == "}"
    else { return nil }
    let ends: [Int32?] = text.dropFirst().dropLast().split(separator: ".").map { Int32($0) }
    guard ends.count == 2, let first: Int32 = ends[0], let last: Int32 = ends[1] else { return nil }
    return stride(from: Int(first), through: Int(last), by: first <= last ? 1 : -1)
      .prefix(Limits.words + 1).map { String($0) }
  }

  private mutating func split(_ word: Word) -> [String] {
    if word.count == 1, case .parameter("@", "", _) = word[0].content {
      return Array(process.arguments.dropFirst())
    }
    var fields: [String] = []
    var isOpen: Bool = false
    var isGlob: Bool = false
    var bytes: Int = 0
    let separators: String = String((process.variables["IFS"] ?? " \t\n").prefix(16))
    for part in word where bytes <= Limits.textBytes {
      let text: String = value(of: part)
      bytes += text.utf8.count
      isGlob = isGlob || !part.isQuoted && text.utf8.contains(UInt8(ascii: "*"))
      var isWhole: Bool = part.isQuoted
      if case .text = part.content { isWhole = true }
      let pieces: [Substring] =
        isWhole
        ? [text[...]]
        : text.split(omittingEmptySubsequences: false, whereSeparator: separators.contains)
      for (index, piece) in pieces.enumerated() {
        if index > 0 { isOpen = false }
        guard isWhole || !piece.isEmpty else { continue }
        if isOpen { fields[fields.count - 1] += piece } else { fields.append(String(piece)) }
        isOpen = true
      }
    }
    return isGlob && fields.count == 1 ? paths(matching: fields[0]) : fields
  }

  /// Expands a glob in the last component of a path.
  private mutating func paths(matching glob: String) -> [String] {
    let name: String = glob.baseName
    let folder: String = String(glob.dropLast(name.count))
    guard let pattern: Pattern = Pattern(glob: name), !folder.contains("*") else {
      assume("the pattern \(glob)")
      return [glob]
    }
    let names: [String] = files.children(of: resolve(folder))
    container.steps += names.count
    let found: [String] = names.filter { $0.first != "." && pattern.matches($0) }
    return found.isEmpty ? [glob] : found.map { folder + $0 }
  }

  private mutating func value(of part: WordPart) -> String {
    let value: String =
      switch part.content {
      case .text(let text): text
      case .substitution(let index): process.substitutions.dropFirst(index).first ?? ""
      case .length(let name): String(parameter(name)?.count ?? 0)
      case .arithmetic(let word): String(evaluate(text(of: word)))
      case .parameter(let name, let operation, let operand): expand(name, operation, operand)
      }
    charge(for: value)
    return value
  }

  mutating func evaluate(_ expression: String) -> Int {
    var variables: StringMap = process.variables
    if expression.utf8.contains(UInt8(ascii: "R")) { variables["RANDOM"] = parameter("RANDOM") }
    let value: Int? = Arithmetic.evaluate(expression) { [variables] in variables[$0] ?? "" }
    if value == nil { assume("the expression \(expression)") }
    return value ?? 0
  }

  private mutating func expand(_ name: String, _ operation: String, _ operand: Word) -> String {
    let value: String? = parameter(name)
    let isUnset: Bool = value == nil || operation.first == ":" && value == ""
    switch operation.last {
    case "-" where isUnset: return text(of: operand)
    case "+": return isUnset ? "" : text(of: operand)
    case "=" where isUnset:
      assign(name, text(of: operand))
      return process.variables[name] ?? ""
    case "#", "%":
      return pattern(of: operand)?
        .trim(value ?? "", fromEnd: operation.last == "%", isGreedy: operation.count == 2) ?? ""
    default: break
    }
    if value == nil, mayBeSetElsewhere(name) {
      assume("the variable \(name)")
    } else if isUnset, operation.last == "?" {
      let message: String = operand.isEmpty ? "parameter not set or null" : text(of: operand)
      exit(fail("sh: \(name): \(message)", status: 2))
    }
    return value ?? ""
  }

  /// An unknown image may set any variable, and a real kubelet sets some for each Service.
  func mayBeSetElsewhere(_ name: String) -> Bool {
    name.first?.isUppercase == true
      && (image == nil || name.contains("_SERVICE_") || name == "SECONDS")
  }

  private mutating func parameter(_ name: String) -> String? {
    switch name {
    case "?": String(process.status)
    case "$": String(process.session)
    case "!": String(process.lastJob)
    case "#": String(process.arguments.count - 1)
    case "@", "*": process.arguments.dropFirst().joined(separator: " ")
    case "PWD": process.directory
    case "RANDOM": String(container.random(below: 32_768))
    default: Int(name).flatMap { process.arguments.dropFirst($0).first } ?? process.variables[name]
    }
  }
}
