import Basics

/// Why a command line cannot run.
struct ShellProblem: Error {
  let message: String

  init(_ message: String) { self.message = message }
}

/// A command line: `[$] [sudo] [NAME=VALUE…] COMMAND [| FILTER…] [> FILE]`.
///
/// Other shell syntax is refused, so that it never reaches a command as extra arguments.
struct ShellCommand: Sendable {
  struct Redirection: Sendable {
    let path: String
    /// Written as `>|`.
    let isForced: Bool
  }

  /// Empty if the line has nothing to run.
  let words: [String]
  private(set) var filters: [OutputFilter] = []
  private(set) var redirection: Redirection?
  /// The filters and the redirection, for display.
  private(set) var suffix: String = ""

  init(_ line: String) throws(ShellProblem) {
    let stages: [Stage] = try Self.stages(of: line)
    words = try Self.command(in: stages[0].words)
    for stage in stages.dropFirst() {
      guard redirection == nil else { throw ShellProblem("> FILE must be last on the line") }
      suffix += " " + ([stage.sign] + stage.words).joined(separator: " ")
      if stage.sign == "|" {
        filters.append(try OutputFilter(stage.words))
      } else {
        guard stage.words.count == 1 else { throw ShellProblem("expected one file name after >") }
        redirection = Redirection(path: stage.words[0], isForced: stage.sign == ">|")
      }
    }
  }

  private struct Stage {
    /// The operator before it.
    let sign: String
    var text: String = ""
    var words: [String] { ShellWords.split(text) }
  }

  private static func stages(of line: String) throws(ShellProblem) -> [Stage] {
    var stages: [Stage] = []
    var stage: Stage = Stage(sign: "")
    var quote: Character?
    var input: Substring = line[...]
    while let character: Character = input.first {
      var length: Int = 1
      if character == "\\", quote != "'" {
        length = 2
      } else if quote != nil {
        if character == quote { quote = nil }
      } else if character == "'" || character == "\"" {
        quote = character
      } else if input.hasPrefix("<<<"), stage.words.contains("etcdctl") {
        length = 3
      } else if character == "#", stage.text.last?.isWhitespace ?? true {
        break
      } else if let sign: String = unsupported.first(where: { input.hasPrefix($0) }) {
        throw ShellProblem(
          "\(sign.drop { $0 == " " }) is not supported: use one command per line, | FILTER and > FILE"
        )
      } else if let sign: String = [">|", ">", "|"].first(where: { input.hasPrefix($0) }) {
        stages.append(stage)
        stage = Stage(sign: sign)
        input = input.dropFirst(sign.count)
        continue
      }
      stage.text += input.prefix(length)
      input = input.dropFirst(length)
    }
    if let quote { throw ShellProblem("missing closing \(quote)") }
    return stages + [stage]
  }

  private static let unsupported: [String] = [
    "&&", "||", ">>", " 1>", " 2>", "$(", "`", "&", ";", "<",
  ]

  /// Strips prefixes such as `$`, `sudo` and variable assignments. Converts etcdctl's environment
  /// variables to flags.
  private static func command(in line: [String]) throws(ShellProblem) -> [String] {
    var words: ArraySlice<String> = line[...]
    var flags: [String] = []
    while let word: String = words.first {
      let name: Substring = word.prefix { $0.isUppercase || $0.isNumber || $0 == "_" }
      let value: Substring = word.dropFirst(name.count)
      if !name.isEmpty, value.hasPrefix("=") {
        if name.hasPrefix("ETCDCTL_"), name != "ETCDCTL_API" {
          flags.append(
            "--\(name.dropFirst("ETCDCTL_".count).lowercased().replacing("_", with: "-"))\(value)")
        }
      } else if words.starts(with: ["sudo", "-E"]) {
        words.removeFirst()
      } else if !["$", "sudo", "env", "export"].contains(word) {
        break
      }
      words.removeFirst()
    }
    guard !words.isEmpty || flags.isEmpty else {
      throw ShellProblem("variables are not kept: put them on the same line, before etcdctl")
    }
    return words.first == "etcdctl" ? ["etcdctl"] + flags + words.dropFirst() : Array(words)
  }
}
