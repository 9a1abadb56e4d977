import SessionInterface
import TerminalCore

/// Tab after `kubectl` in a machine's shell. The shell itself completes programs and files.
extension AppState {
  /// Returns false if the line is the shell's to complete.
  mutating func completeInShell() -> Bool {
    let call = status.shell?.typedLine?.split(omittingEmptySubsequences: false) {
      "|;&(".contains($0)
    }
    .last
    let (done, word) = PromptMode.words(of: String(call ?? ""))
    let words = done.drop { ["sudo", "watch"].contains($0) }
    guard let program = words.first, CommandVocabulary.kubectlNames.contains(program) else {
      return false
    }
    let choices = Candidates(context: layerContext).kubectlCandidates(
      after: Array(words.dropFirst())
    ).filter { $0.hasPrefix(word) }
    guard let only = choices.first else { return false }
    let text =
      choices.count == 1 ? PromptMode.completed(only) : PromptMode.commonPrefix(of: choices)
    if text == word {
      send(.listInShell(Array(choices.prefix(100))))
    } else {
      send(.typeInShell(Array(text.dropFirst(word.count).utf8)))
    }
    return true
  }

  /// The keys that have waited for the shell's echo, and can be handled now.
  package mutating func takeHeldKeys() -> [Key] {
    guard !modes.shell.heldKeys.isEmpty else { return [] }
    var shell = modes.shell
    let keys = shell.releaseHeldKeys(in: layerContext)
    modes.shell = shell
    return keys
  }
}
