import Basics
import KubeAPI

// Commands that read files or standard input.
extension Shell {
  /// Each command's supported options, and those among them that take a value.
  private static let textOptions: [String: (all: String, valued: String)] = [
    "cat": ("", ""), "tee": ("a", ""), "grep": ("qvicsEF", ""), "head": ("nc", "n c"),
    "tail": ("nfFq", "n"), "wc": ("lwc", ""), "cut": ("df", "d f"), "sort": ("r", ""),
    "base64": ("d", ""),
  ]

  mutating func textCommand(_ name: String, _ words: [String]) -> Int32? {
    guard let (all, valued) = Self.textOptions[name] else { return nil }
    let arguments: Arguments = Arguments(words, valued: valued)
    guard arguments.hasOnly(all), arguments.operands.count <= Limits.files,
      Self.transform("", arguments) != nil
    else { return nil }
    let names: [String] = arguments.operands.dropFirst(name == "grep" ? 1 : 0).filter { $0 != "-" }
    if name == "tee" {
      for file in names
      where open(file, appends: arguments.has("a"), context: "tee: \(file)") == nil {
        return 1
      }
    }
    guard name != "tee", !names.isEmpty else {
      push(.filter(arguments, status: 1))
      return 0
    }
    if name == "tail", arguments.has("f", "F") { return startFollowing(names, arguments) }
    var text: String = ""
    var failure: Int32 = 0
    for path in names {
      if name == "cat",
        let file: File = files[resolve(path)].file
          ?? (files[resolve(path)] == .unknown ? read(path, for: name) : nil), file.text == nil
      {
        writeUnknown("the contents of \(path)", to: process.streams[1])
      } else if let contents: String = contents(of: path, for: name) {
        text = bounded(text + contents)
      } else {
        failure = name == "grep" ? 2 : 1
      }
    }
    return max(filter(text, arguments), failure)
  }

  /// Handles what has arrived on standard input; false if it needs more.
  mutating func continueFilter(_ arguments: Arguments, status: Int32) -> Bool {
    let (text, isComplete) = input
    let hasLine: Bool = text.utf8.contains(10)
    var isDone: Bool = isComplete
    var isStreaming: Bool = false
    switch arguments.program {
    case "read":
      guard hasLine || isComplete else { return false }
      readLine(text, into: arguments.operands)
      process.status = hasLine ? 0 : 1
      return true
    case "head":
      isDone = isDone || Self.transform(text + ".", arguments) == Self.transform(text, arguments)
    case "cat", "tee", "cut", "grep": isStreaming = text.utf8.last == 10 && !arguments.has("c")
    default: break
    }
    guard isDone || isStreaming else { return false }
    consumeInput(bytes: text.utf8.count)
    if arguments.program == "sh" {
      push(script: text)
      return true
    }
    // A broken pipe exits the process, which discards this frame.
    push(.condition)
    process.status = min(status, filter(text, arguments))
    if process.frames.popLast() != nil, !isDone, !arguments.has("q") || process.status != 0 {
      push(.filter(arguments, status: process.status))
    }
    return true
  }

  private mutating func readLine(_ text: String, into names: [String]) {
    let line: String = String(decoding: text.utf8.prefix { $0 != 10 }, as: UTF8.self)
    consumeInput(bytes: line.utf8.count + 1)
    let separators: Substring = (process.variables["IFS"] ?? " \t").prefix(16)
    var rest: Substring = line[...]
    for (index, name) in names.enumerated() {
      rest = rest.drop(while: separators.contains)
      let value: Substring =
        index + 1 < names.count ? rest.prefix { !separators.contains($0) } : rest
      assign(name, String(value))
      rest = rest[value.endIndex...]
    }
  }

  private mutating func filter(_ text: String, _ arguments: Arguments) -> Int32 {
    guard let output: String = Self.transform(text, arguments) else {
      return fail("\(arguments.program): invalid input")
    }
    for name in arguments.operands where arguments.program == "tee" {
      write(text, to: open(name, appends: true, context: "tee: \(name)") ?? .null)
    }
    guard arguments.program == "grep" else { return print(output) }
    if !arguments.has("q") { print(arguments.has("c") ? "\(output.lines.count)\n" : output) }
    return output.isEmpty ? 1 : 0
  }

  /// Nil for arguments that are not supported.
  private static func transform(_ text: String, _ arguments: Arguments) -> String? {
    switch arguments.program {
    case "head", "tail":
      let amount: String = arguments["n", "c"] ?? "10"
      guard let count: Int = Int(amount), count >= 0 else { return nil }
      if arguments.has("c") { return text.prefix(bytes: count) }
      if arguments.program == "head" { return String(lines: text.lines.prefix(count)) }
      return String(
        lines: amount.first == "+"
          ? text.lines.dropFirst(max(0, count - 1)) : text.lines.suffix(count))
    case "wc":
      if arguments.has("l") { return "\(text.utf8.count { $0 == 10 })\n" }
      if arguments.has("w") { return "\(text.split(whereSeparator: \.isWhitespace).count)\n" }
      return arguments.has("c") ? "\(text.utf8.count)\n" : nil
    case "cut":
      guard let field: Int = Int(arguments["f"] ?? ""), field > 0 else { return nil }
      let delimiter: Character = arguments["d"]?.first ?? "\t"
      return String(
        lines: text.lines.map { line in
          let parts: [Substring] = line.split(
            separator: delimiter, omittingEmptySubsequences: false)
          return parts.count == 1 ? line : String(parts.dropFirst(field - 1).first ?? "")
        })
    case "sort":
      return String(lines: arguments.has("r") ? text.lines.sorted(by: >) : text.lines.sorted())
    case "base64":
      guard arguments.has("d") else { return Base64.encode(text.utf8) + "\n" }
      return Base64.decode(text.lines.joined()).map { String(decoding: $0, as: UTF8.self) }
    case "grep": return grep(text, arguments)
    default: return text
    }
  }

  private static func grep(_ text: String, _ arguments: Arguments) -> String? {
    func folded(_ text: String) -> String { arguments.has("i") ? text.lowercased() : text }
    guard let wanted: String = arguments.operands.first.map(folded), wanted.utf8.count <= 200,
      !arguments.has("E") || !wanted.contains(where: { "(+?{".contains($0) })
    else { return nil }
    let patterns: [Pattern?] =
      arguments.has("F")
      ? [Pattern(glob: "*" + wanted.map { "\\\($0)" }.joined() + "*")]
      : wanted.split(separator: arguments.has("E") ? "|" : "\\|", omittingEmptySubsequences: false)
        .map { Pattern(regex: String($0)) }
    guard patterns.allSatisfy({ $0 != nil }) else { return nil }
    return String(
      lines: text.lines.filter { line in
        patterns.contains { $0?.matches(folded(line)) == true } != arguments.has("v")
      })
  }

  private mutating func startFollowing(_ names: [String], _ arguments: Arguments) -> Int32 {
    var followers: [Frame] = []
    for name in names {
      let file: File? = read(name, for: "tail")
      _ = filter(file?.text ?? "", arguments)
      guard file != nil || arguments.has("F") else { continue }
      followers.append(.follow(path: resolve(name), offset: file?.size ?? 0, poll: now))
    }
    guard let last: Frame = followers.popLast() else { return fail("tail: no files") }
    push(last)
    for follower in followers { _ = fork(follower) }
    return 0
  }

  /// A write in this pod wakes the follower. Only volumes that other pods can write are polled.
  mutating func follow(_ path: String, from offset: Int64, poll: Tick?) -> Bool {
    let file: File = files[path].file ?? File("")
    guard file.size != offset || hasPassed(poll) else { return false }
    let isShared: Bool = files.mount(of: path)?.isPersistent == true
    push(.follow(path: path, offset: file.size, poll: isShared ? now + .seconds(1) : nil))
    print((file.text ?? "").suffix(bytes: Int(file.size < offset ? file.size : file.size - offset)))
    return true
  }
}
