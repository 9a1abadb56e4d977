/// What the real kubectl and the real API have and this simulation has not: refused as that, and
/// not as something that nobody ever heard of.
enum Unsimulated {
  private static let verbs: [String] = [
    "alpha", "attach", "certificate", "completion", "cp", "debug",
    "kuberc", "kustomize", "options", "plugin", "port-forward", "proxy",
  ]

  /// What does nearly the same.
  private static let instead: [(verb: String, words: String)] = [
    ("attach", "kubectl logs -f POD"), ("options", "kubectl help"),
  ]

  /// The refusal of a verb of the real kubectl; nil where it has none of that name either.
  static func refusal(ofVerb verb: String) -> String? {
    guard verbs.contains(verb) else { return nil }
    let hint = instead.first { $0.verb == verb }?.words ?? "kubectl help"
    let purpose = hint == "kubectl help" ? "lists what there is" : "may do instead"
    return "error: kubectl \(verb) is not supported in this simulation; `\(hint)` \(purpose)"
  }

  /// What the real verbs have below them and these have not.
  private static let subcommands: [(verb: String, words: [String], instead: String)] = [
    (
      "apply", ["edit-last-applied", "set-last-applied", "view-last-applied"], "kubectl get -o yaml"
    ),
    (
      "config",
      [
        "delete-cluster", "delete-context", "delete-user", "get-clusters", "get-users",
        "rename-context", "set", "set-cluster", "set-credentials", "unset",
      ], "kubectl config set-context --current --namespace=NAME"
    ),
    ("set", ["serviceaccount", "sa", "subject"], "kubectl patch"),
  ]

  /// The refusal of a command like `set resources` or `create ingress`, whatever follows it.
  static func refusal(of words: [String]) -> String? {
    guard words.count > 1 else { return nil }
    guard
      let entry = subcommands.first(where: { $0.verb == words[0] && $0.words.contains(words[1]) })
    else { return nil }
    return "error: kubectl \(words[0]) \(words[1]) is not supported in this simulation; "
      + "`\(entry.instead)` may do instead"
  }
}
