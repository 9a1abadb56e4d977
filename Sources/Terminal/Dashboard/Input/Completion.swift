import KubeAPI
import SessionInterface
import Widgets

/// Tab completion on the command line.
extension PromptMode {
  /// The word before the cursor and its possible completions.
  func completions(_ input: TextInput, in context: LayerContext) -> (
    word: String, choices: [String]
  ) {
    guard kind == .command else { return ("", []) }
    if let cycle: CompletionCycle = completionCycle {
      return (cycle.current, cycle.choices)
    }
    let (words, word) = Self.words(before: input)
    let all =
      Self.wantsFile(words) ? fileChoices : Candidates(context: context).candidates(after: words)
    return (word, all.filter { $0.hasPrefix(word) && $0 != word })
  }

  /// Splits the input into the finished words, without a leading `kubectl`, and the word being
  /// typed.
  private static func words(before input: TextInput) -> (done: [String], typed: String) {
    let (done, typed) = words(of: input.head)
    let hasProgram = done.first.map(CommandVocabulary.kubectlNames.contains) ?? false
    return (Array(done.dropFirst(hasProgram ? 1 : 0)), typed)
  }

  static func words(of head: String) -> (done: [String], typed: String) {
    var words = head.split(separator: " ").map(String.init)
    let word = head.hasSuffix(" ") || words.isEmpty ? "" : words.removeLast()
    return (words, word)
  }

  /// Requests completions for the file path being typed. This runs once per key rather than per
  /// frame, because drawing does no I/O.
  mutating func readFileChoices() -> [LayerAction] {
    guard let input else { return [] }
    let (words, word) = Self.words(before: input)
    fileChoices = []
    return Self.wantsFile(words) ? [.send(.listFiles(prefix: word))] : []
  }

  /// Whether the next word is the file name after kubectl's `-f`.
  private static func wantsFile(_ words: [String]) -> Bool {
    guard let verb = words.first, let last = words.last else { return false }
    return CommandVocabulary.kubectlVerbs.contains(verb) && ["-f", "--filename"].contains(last)
  }

  mutating func complete(_ input: inout TextInput, in context: LayerContext) -> [LayerAction] {
    let (word, choices) = completions(input, in: context)
    guard let first = choices.first else { return [.say("no completions")] }
    let common = Self.commonPrefix(of: choices)
    if choices.count == 1 {
      input.replace(last: word.count, with: Self.completed(first))
    } else if common.count > word.count {
      input.replace(last: word.count, with: common)
    } else {
      stepCompletion(nil, by: 1, &input, in: context)
    }
    return []
  }

  /// No space follows a directory or a flag that takes a value.
  static func completed(_ choice: String) -> String {
    choice + (choice.hasSuffix("/") || choice.hasSuffix("=") ? "" : " ")
  }

  static func commonPrefix(of choices: [String]) -> String {
    choices.dropFirst().reduce(choices.first ?? "") { a, b in
      String(zip(a, b).prefix { $0 == $1 }.map(\.0))
    }
  }

  /// Puts the next or the previous completion on the line.
  mutating func stepCompletion(
    _ cycle: CompletionCycle?, by step: Int, _ input: inout TextInput, in context: LayerContext
  ) {
    let (word, choices): (String, [String]) =
      cycle.map { ($0.current, $0.choices) } ?? completions(input, in: context)
    guard !choices.isEmpty else { return }
    let index: Int = ((cycle?.index ?? (step > 0 ? -1 : 0)) + step + choices.count) % choices.count
    input.replace(last: word.count, with: choices[index])
    completionCycle = CompletionCycle(choices: choices, index: index)
  }
}

struct CompletionCycle: Sendable {
  let choices: [String]
  let index: Int

  var current: String { choices[index] }
}
