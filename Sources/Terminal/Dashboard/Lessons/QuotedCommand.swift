import SessionInterface
import TerminalCore

/// A command in a lesson's text: `:get pods`, `kubectl get pods`, or either in backticks.
struct QuotedCommand {
  let range: Range<String.Index>
  /// For the command line.
  let line: String

  /// With a colon if its word is the shell's too, as `kill` is.
  private var lineForTerminal: String {
    let word = String(line.prefix { $0 != " " })
    let isBoth = CommandWord.names.contains(word) && CommandVocabulary.shellCommands.contains(word)
    return isBoth || word == "reset" ? ":" + line : line
  }

  /// Without backticks, a command ends at punctuation or where the sentence goes on.
  private static let prose: Set<Substring> = [
    "again", "and", "as", "but", "for", "if", "in", "is", "lists", "on", "or", "prints", "shows",
    "so", "that", "then", "to", "until", "when", "which", "with",
  ]
  /// The word before one of these is the sentence's verb.
  private static let objects: Set<Substring> = ["a", "an", "it", "its", "the", "them"]

  static func all(in text: String) -> [QuotedCommand] {
    var (words, found) = (text.split(separator: " ")[...], [QuotedCommand]())
    while let first = words.first {
      let count = first.first == "`" ? quotedLength(words) : plainLength(words)
      defer { words = words.dropFirst(max(count, 1)) }
      guard var last = words.prefix(count).last else { continue }
      while last.count > 1, let sign = last.last, ".,;:?!".contains(sign) { last.removeLast() }
      let range = first.startIndex..<last.endIndex
      let line = first.first == "`" ? text[range].dropFirst().dropLast() : text[range]
      found.append(QuotedCommand(range: range, line: String(line.trimmingPrefix(":"))))
    }
    return found
  }

  private static func quotedLength(_ words: ArraySlice<Substring>) -> Int {
    let name = String(words.first?.dropFirst().trimmingPrefix(":").prefix { $0 != "`" } ?? "")
    guard name == "kubectl" || isCommand(name),
      let end = words.firstIndex(where: { $0.dropFirst().contains("`") }),
      words[end].last(where: { !".,;:?!".contains($0) }) == "`"
    else { return 0 }
    return end - words.startIndex + 1
  }

  private static func plainLength(_ words: ArraySlice<Substring>) -> Int {
    guard let first = words.first, first == "kubectl" || first.first == ":" else { return 0 }
    let verb = first == "kubectl" ? words.dropFirst().first ?? "" : first.dropFirst()
    let name = String(verb.prefix { $0.isLetter || $0 == "-" })
    guard
      first == "kubectl"
        ? CommandVocabulary.kubectlVerbs.contains(name) : name == "kubectl" || isCommand(name)
    else { return 0 }
    let end = words.indices.dropFirst().first { index in
      let word = words[index].prefix { !".,;:?!".contains($0) }
      let next = words[index...].dropFirst().first ?? ""
      let isVerb = word.last == "s" && objects.contains(next) && word == words[index]
      return words[index - 1].last.map(".,;:?!".contains) == true || prose.contains(word) || isVerb
    }
    return (end ?? words.endIndex) - words.startIndex
  }

  private static func isCommand(_ name: String) -> Bool {
    CommandWord.names.contains(name) || CommandVocabulary.kubectlVerbs.contains(name)
      || CommandVocabulary.etcdPrograms.contains(name)
  }

  /// Where it lies in one row of the wrapped text.
  func part(in row: Range<String.Index>, of text: String) -> (columns: Range<Int>, line: String)? {
    guard range.overlaps(row) else { return nil }
    let shared = range.clamped(to: row)
    let start = TextWidth.of(String(text[row.lowerBound..<shared.lowerBound]))
    return (start..<start + TextWidth.of(String(text[shared])), lineForTerminal)
  }
}
