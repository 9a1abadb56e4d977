import KubeAPI
import Session
import Widgets

/// Tab completion on the command line.
extension AppState {
  /// The word before the cursor and its possible completions.
  func completions(_ input: TextInput) -> (word: String, choices: [String]) {
    guard modes.prompt.kind == .command else { return ("", []) }
    if let cycle: CompletionCycle = modes.prompt.completionCycle {
      return (cycle.current, cycle.choices)
    }
    let (words, word) = Self.words(before: input)
    return (word, candidates(after: words).filter { $0.hasPrefix(word) && $0 != word })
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
  mutating func readFileChoices() {
    guard let input = prompt else { return }
    let (words, word) = Self.words(before: input)
    modes.prompt.fileChoices = []
    if Self.wantsFile(words) { send(.listFiles(prefix: word)) }
  }

  /// Whether the next word is the file name after kubectl's `-f`.
  private static func wantsFile(_ words: [String]) -> Bool {
    guard let verb = words.first, let last = words.last else { return false }
    return CommandVocabulary.kubectlVerbs.contains(verb) && ["-f", "--filename"].contains(last)
  }

  private func candidates(after words: [String]) -> [String] {
    guard let verb = words.first else {
      let commands: [String] =
        CommandWord.all.map(\.name).filter { !OnCall(state: self).refuses(word: $0) }
        + (session.drill == nil ? [] : ["drill"]) + CommandVocabulary.etcdPrograms
        + CommandVocabulary.kubectlVerbs
      return commands
        + timeline.world.registry.storedKinds.map(\.plural).filter { !commands.contains($0) }
    }
    if Self.wantsFile(words) { return modes.prompt.fileChoices }
    if CommandVocabulary.etcdPrograms.contains(verb) {
      return CommandVocabulary.etcdWords(after: words, in: timeline.world)
    }
    return ownCandidates(after: words) ?? kubectlCandidates(after: words)
  }

  mutating func complete(_ input: inout TextInput) {
    let (word, choices) = completions(input)
    guard let first = choices.first else { return say("no completions") }
    guard choices.count > 1 else {
      return input.replace(last: word.count, with: Self.completed(first))
    }
    let common = Self.commonPrefix(of: choices)
    guard common.count > word.count else { return stepCompletion(nil, by: 1, &input) }
    input.replace(last: word.count, with: common)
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
  mutating func stepCompletion(_ cycle: CompletionCycle?, by step: Int, _ input: inout TextInput) {
    let (word, choices): (String, [String]) =
      cycle.map { ($0.current, $0.choices) } ?? completions(input)
    guard !choices.isEmpty else { return }
    let index: Int = ((cycle?.index ?? (step > 0 ? -1 : 0)) + step + choices.count) % choices.count
    input.replace(last: word.count, with: choices[index])
    modes.prompt.completionCycle = CompletionCycle(choices: choices, index: index)
  }
}

struct CompletionCycle: Sendable {
  let choices: [String]
  let index: Int

  var current: String { choices[index] }
}
