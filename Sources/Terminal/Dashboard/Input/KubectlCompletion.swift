import KubeAPI
import SessionInterface

/// kubectl's verbs, kinds and names, for the command line and the terminal.
extension Candidates {
  /// - Parameter typed: the finished words after `kubectl`.
  func kubectlCandidates(after typed: [String]) -> [String] {
    if ["-n", "--namespace"].contains(typed.last) { return names(of: .namespace) }
    if ["-f", "--filename"].contains(typed.last), !typed.contains("logs") { return [] }
    var (words, usual) = (typed, status.commands.namespace)
    if let flag = words.firstIndex(where: ["-n", "--namespace"].contains) {
      usual = words[flag + 1]
      words.removeSubrange(flag...flag + 1)
    }
    words.removeAll(where: ["-it", "-ti", "-A"].contains)
    if words == ["logs", "-f"] { words.removeLast() }
    guard let verb = words.first else { return CommandVocabulary.kubectlVerbs }
    switch (verb, words.count) {
    case ("cordon", 1), ("uncordon", 1), ("drain", 1), ("taint", 2):
      return observation.nodes.map(\.name)
    case ("logs", 1), ("exec", 1), ("attach", 1), ("port-forward", 1):
      return names(of: .pod, in: usual)
    case ("top", 1): return ["node", "pod"]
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
      ("patch", 1), ("explain", 1), ("wait", 1):
      return timeline.world.registry.storedKinds.map { verb == "get" ? $0.plural : $0.singular }
    case ("get", 2), ("describe", 2), ("delete", 2), ("edit", 2), ("scale", 2), ("label", 2),
      ("annotate", 2),
      ("patch", 2), ("expose", 2), ("wait", 2), ("top", 2):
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
}
