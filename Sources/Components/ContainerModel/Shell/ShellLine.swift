import KubeAPI

/// What a command line will run, as far as that shows without running it.
package struct ShellLine: Sendable {
  package struct Call: Sendable {
    package var assignments: StringMap = StringMap()
    /// A word that depends on an expansion is nil.
    package var words: [String?] = []
    /// The text of a here-string or a here-document.
    package var input: String?
  }

  package private(set) var calls: [Call] = []
  /// It sends some output to a file.
  package private(set) var isRedirected: Bool = false
  /// Every word that could name a file.
  package private(set) var names: [String] = []
  /// It is one call, with nothing to expand or redirect.
  package private(set) var isSimple: Bool = false
  /// It has nothing but calls, pipes and lists, so it leaves the shell's settings alone.
  package private(set) var isPlain: Bool = true
  package private(set) var problem: String?

  package init(_ text: String) {
    guard let command = try? Parser.parse(text + "\n") else {
      isPlain = false
      return
    }
    if case .simple = command { isSimple = true }
    add(command)
  }

  package static func isIncomplete(_ text: String) -> Bool { Parser.isIncomplete(text + "\n") }

  /// A loop or a conditional that continues on the next line.
  package static func hasOpenBlock(_ text: String) -> Bool {
    let first = text.split(maxSplits: 1, whereSeparator: \.isWhitespace).first
    return ["case", "for", "if", "until", "while"].contains(first) && isIncomplete(text)
  }

  package static func hasOpenDocument(_ text: String) -> Bool {
    Parser.hasOpenDocument(text + "\n")
  }

  private mutating func add(_ command: Command) {
    switch command {
    case .simple(let assignments, let words, let redirects):
      var call = Call(words: words.map(Self.literal))
      for assignment in assignments {
        call.assignments[assignment.name] = Self.literal(assignment.value) ?? ""
        if Self.literal(assignment.value) == nil { isSimple = false }
      }
      names += (words + assignments.map(\.value)).compactMap(Self.text)
      call.input = add(redirects)
      isSimple = isSimple && !words.isEmpty && !call.words.contains(nil)
      isPlain = isPlain && !words.isEmpty
      calls.append(call)
    case .list(let parts), .pipeline(let parts): for part in parts { add(part) }
    case .guarded(_, let part), .condition(let part), .negated(let part), .subshell(let part):
      add(part)
    case .substituting(let parts, let part): for part in parts + [part] { add(part) }
    case .redirected(let part, let redirects):
      _ = add(redirects)
      add(part)
    case .background(let part), .function(_, let part): add(compound: [part])
    case .branch(let test, let then, let otherwise): add(compound: [test, then, otherwise])
    case .loop(let test, _, let body): add(compound: [test, body])
    case .match(_, let arms): add(compound: arms.map(\.body))
    case .each(_, let words, let body):
      names += words.compactMap(Self.text)
      add(compound: [body])
    case .malformed(let text): problem = text
    }
  }

  private mutating func add(compound parts: [Command]) {
    isPlain = false
    for part in parts { add(part) }
  }

  /// Returns the text for standard input.
  private mutating func add(_ redirects: [Redirect]) -> String? {
    var input: String?
    for redirect in redirects {
      let text = Self.text(redirect.target)
      switch redirect.kind {
      case .hereDocument, .hereString: input = text
      case .read: names += text.map { [$0] } ?? []
      case .write, .overwrite, .append:
        names += text.map { [$0] } ?? []
        isRedirected = true
      case .duplicate: break
      }
      if input == nil || redirects.count > 1 { isSimple = false }
    }
    return input
  }

  /// `$TMPDIR` stays, because the user's own machine expands it.
  private static func text(_ word: Word) -> String? {
    var text = ""
    for part in word {
      switch part.content {
      case .text(let piece): text += piece
      case .parameter("TMPDIR", "", _): text += "$TMPDIR"
      default: return nil
      }
    }
    return text
  }

  /// An unquoted JSONPath is no glob, because it never matches a file.
  private static func literal(_ word: Word) -> String? {
    guard let text = text(word) else { return nil }
    let hasWildcard = word.contains { !$0.isQuoted && Self.text([$0])?.contains("*") == true }
    return hasWildcard && !text.contains("=") ? nil : text
  }
}
