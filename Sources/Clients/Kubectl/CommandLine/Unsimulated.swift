/// The real kubectl commands that are not simulated. Their errors say so, instead of "unknown
/// command".
enum Unsimulated {
  private static let verbs: [String] = [
    "alpha", "attach", "certificate", "completion", "cp", "debug",
    "kuberc", "kustomize", "options", "plugin", "port-forward", "proxy",
  ]

  /// Similar commands to suggest.
  private static let instead: [(verb: String, words: String)] = [
    ("attach", "kubectl logs -f POD"), ("options", "kubectl help"),
  ]

  /// The error for an unsimulated verb; nil if the real kubectl has no such verb either.
  static func refusal(ofVerb verb: String) -> String? {
    guard verbs.contains(verb) else { return nil }
    let hint = instead.first { $0.verb == verb }?.words ?? "kubectl help"
    let purpose = hint == "kubectl help" ? "lists what there is" : "may do instead"
    return "error: kubectl \(verb) is not supported in this simulation; `\(hint)` \(purpose)"
  }

  /// The real subcommands that are not simulated.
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

  /// The error for an unsimulated subcommand, whatever its arguments are.
  static func refusal(of words: [String]) -> String? {
    guard words.count > 1 else { return nil }
    guard
      let entry = subcommands.first(where: { $0.verb == words[0] && $0.words.contains(words[1]) })
    else { return nil }
    return "error: kubectl \(words[0]) \(words[1]) is not supported in this simulation; "
      + "`\(entry.instead)` may do instead"
  }
}
