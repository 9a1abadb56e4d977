import Engine
import Lessons
import SessionInterface

/// Whom a line that is typed at a prompt is for. The shell's words come first.
enum TerminalLine: Equatable {
  case shell(String)
  case dashboard(String)
  /// `clear` and `reset`.
  case clear
  /// With how many lines.
  case history(Int?)
  /// `exit` on the workstation.
  case leave

  /// The word before a finding.
  static let answerWord: String = "answer"
  private static let otherDashboardWords: [String] = ["class", "drill", "hint", "lessons"]

  init(_ typed: String, on prompt: Prompt, in context: LayerContext) {
    let line = Self.withoutCopiedPrompt(typed, in: context)
    let words = line.split(whereSeparator: \.isWhitespace).map(String.init)
    let first = words.first ?? ""
    let hasColon = first.count > 1 && first.first == ":"
    let isOwn = prompt.isOnWorkstation && context.status.commands.ownCommands.contains(first)
    self =
      if hasColon, CommandVocabulary.hasOpenDocument(line) {
        .shell(String(line.drop(while: \.isWhitespace).dropFirst()))
      } else if hasColon {
        .dashboard(String(line.drop(while: \.isWhitespace).dropFirst()))
      } else if isOwn {
        .shell(line)
      } else if words == ["clear"] || words == ["reset"] {
        .clear
      } else if first == "history", words.dropFirst().allSatisfy({ UInt16($0) != nil }) {
        .history(words.dropFirst().first.flatMap { Int($0) })
      } else if prompt.isOnWorkstation, words == ["exit"] || words == ["logout"] {
        .leave
      } else if Self.isFinding(line, in: context)
        || prompt.isOnWorkstation && Self.isDashboards(first, in: context)
      {
        .dashboard(line)
      } else {
        .shell(line)
      }
  }

  /// Nil unless the line is `answer …`.
  static func finding(in line: String) -> String? {
    let words = line.split(whereSeparator: \.isWhitespace)
    return words.first?.lowercased() == answerWord ? words.dropFirst().joined(separator: " ") : nil
  }

  static func isDashboards(_ word: String, in context: LayerContext) -> Bool {
    guard !CommandVocabulary.shellCommands.contains(word) else { return false }
    return CommandWord.names.contains(word) || otherDashboardWords.contains(word)
      || ListCommand.kind(named: word, in: context.timeline.world.registry) != nil
  }

  private static func isFinding(_ line: String, in context: LayerContext) -> Bool {
    context.lesson?.scene.hasSteps == true && finding(in: line) != nil
  }

  /// Manuals print `$` before a command, and it is also the key that leads here.
  private static func withoutCopiedPrompt(_ line: String, in context: LayerContext) -> String {
    let text = line.drop(while: \.isWhitespace)
    guard text.first == "$" else { return line }
    let rest = text.dropFirst()
    let word = String(rest.prefix { !$0.isWhitespace })
    let isCommand =
      CommandVocabulary.shellCommands.contains(word)
      || CommandVocabulary.kubectlVerbs.contains(word) || isDashboards(word, in: context)
    return word.isEmpty || isCommand ? String(rest.drop(while: \.isWhitespace)) : line
  }
}
