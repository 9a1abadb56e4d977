import KubeAPI
import Session
import Widgets

/// Tab completion on the command line.
extension AppState {
  /// The word before the cursor and its possible completions.
  func completions(_ input: TextInput) -> (word: String, choices: [String]) {
    guard promptKind == .command else { return ("", []) }
    if let cycle: CompletionCycle = completionCycle { return (cycle.current, cycle.choices) }
    let (words, word) = Self.words(before: input)
    return (word, candidates(after: words).filter { $0.hasPrefix(word) && $0 != word })
  }

  /// Splits the input into the finished words, without a leading `kubectl`, and the word being
  /// typed.
  private static func words(before input: TextInput) -> (done: [String], typed: String) {
    let head = input.head
    var words = head.split(separator: " ", omittingEmptySubsequences: true).map(String.init)
    let word = head.hasSuffix(" ") || words.isEmpty ? "" : words.removeLast()
    if let first = words.first, CommandVocabulary.kubectlNames.contains(first) {
      words.removeFirst()
    }
    return (words, word)
  }

  /// Requests completions for the file path being typed. This runs once per key rather than per
  /// frame, because drawing does no I/O.
  mutating func readFileChoices() {
    guard let input = prompt else { return }
    let (words, word) = Self.words(before: input)
    fileChoices = []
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
        CommandWord.all.map(\.name).filter { !isRefusedOnCall(word: $0) }
        + (session.drill == nil ? [] : ["drill"]) + CommandVocabulary.etcdPrograms
        + CommandVocabulary.kubectlVerbs
      return commands
        + timeline.world.registry.storedKinds.map(\.plural).filter { !commands.contains($0) }
    }
    if Self.wantsFile(words) { return fileChoices }
    if CommandVocabulary.etcdPrograms.contains(verb) {
      return CommandVocabulary.etcdWords(after: words, in: timeline.world)
    }
    if let own = ownCandidates(after: words) { return own }
    let usual = session.defaultNamespace
    switch (verb, words.count) {
    case ("cordon", 1), ("uncordon", 1), ("drain", 1), ("taint", 2):
      return observation.nodes.map(\.name)
    case ("drain", _): return ["--ignore-daemonsets", "--delete-emptydir-data", "--force"]
    case ("taint", 1): return ["nodes"]
    case ("taint", 3): return ["experiment=yes:NoExecute", "experiment=yes:NoSchedule"]
    case ("set", 1): return ["env", "image", "resources", "selector"]
    case ("rollout", 1): return CommandVocabulary.rolloutSubcommands
    case ("set", 2) where words[1] == "selector":
      return timeline.world.objects(.service).filter { $0.key.namespace == usual }
        .map { "service/" + $0.key.name }
    case ("set", 2), ("rollout", 2):
      return [.deployment, .statefulSet, .daemonSet].flatMap(timeline.world.objects)
        .filter { $0.key.namespace == usual }.map { $0.kind.singular + "/" + $0.key.name }
    case ("expose", 1): return ["deployment"]
    case ("expose", 3): return ["--port="]
    case ("run", 2): return ["--image="]
    case ("scale", 1): return ["deployment", "replicaset"]
    case ("create", 1):
      return ["configmap", "deployment", "namespace", "secret", "serviceaccount"]
    case ("create", 2) where words[1] == "secret": return ["generic"]
    case ("create", _) where ["configmap", "secret"].contains(words[1]):
      return ["--from-literal=", "--from-file=", "--from-env-file="]
    case ("apply", 1), ("diff", 1), ("replace", 1): return ["-f"]
    case ("get", 1), ("describe", 1), ("delete", 1), ("edit", 1), ("label", 1), ("annotate", 1),
      ("patch", 1):
      return timeline.world.registry.storedKinds.map { verb == "get" ? $0.plural : $0.singular }
    case ("get", 2), ("describe", 2), ("delete", 2), ("edit", 2), ("scale", 2), ("label", 2),
      ("annotate", 2),
      ("patch", 2), ("expose", 2):
      return timeline.world.registry.kind(commandLineName: words[1]).map {
        names(of: $0, in: usual)
      } ?? []
    case ("scale", _): return ["--replicas"]
    default: return []
    }
  }

  /// The names of a kind's objects, for completion. Namespaced kinds are limited to `usual`.
  func names(of kind: ResourceKind, in usual: String = "default") -> [String] {
    switch kind {
    case .node: return observation.nodes.map(\.name)
    case .pod:
      return observation.pods.lazy.filter { $0.key.namespace == usual }.prefix(500)
        .map(\.key.name)
    case .event, .lease: return []
    default:
      return timeline.world.objects(kind).lazy.map(\.key)
        .filter { $0.namespace.isEmpty || $0.namespace == usual }.prefix(500).map(\.name)
    }
  }

  mutating func complete(_ input: inout TextInput) {
    let (word, choices) = completions(input)
    guard let first = choices.first else { return say("no completions") }
    if choices.count == 1 {
      // Add no space after a directory, so that the user can continue the path.
      input.replace(last: word.count, with: first + (first.hasSuffix("/") ? "" : " "))
      return
    }
    let common = choices.dropFirst().reduce(first) { a, b in
      String(zip(a, b).prefix { $0 == $1 }.map(\.0))
    }
    guard common.count > word.count else { return stepCompletion(nil, by: 1, &input) }
    input.replace(last: word.count, with: common)
  }

  /// Puts the next or the previous completion on the line.
  mutating func stepCompletion(_ cycle: CompletionCycle?, by step: Int, _ input: inout TextInput) {
    let (word, choices): (String, [String]) =
      cycle.map { ($0.current, $0.choices) } ?? completions(input)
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
