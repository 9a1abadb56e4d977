import APIServer
import Engine
import KubeAPI
import Manifests

/// What `kubectl auth can-i --as USER` would answer on every running API server.
public struct AccessPredicate: Sendable {
  let user: String
  let access: AccessAttributes
  let isAllowed: Bool

  var text: String { "\(user) \(isAllowed ? "can" : "cannot") \(access.text)" }

  func evaluate(_ world: World) -> Finding {
    let decisions: [AccessDecision] = world.processes.filter {
      $0.role == .apiServer && $0.isRunning
    }
    .compactMap { world.apiServers[$0.index].decision(on: access, by: user) }
    guard
      let decision: AccessDecision = decisions.first(where: { $0.isAllowed != isAllowed })
        ?? decisions.first
    else { return Finding(false, "no API server is ready") }
    return Finding(decision.isAllowed == isAllowed, decision.explanation)
  }
}

extension ScenarioParser {
  /// `{user: jane, can: list pods, namespace: shop}`, or with `cannot`.
  func access(_ user: YAMLTree, _ tree: YAMLTree) throws(ManifestProblem) -> AccessPredicate {
    let word: String = tree["cannot"] == nil ? "can" : "cannot"
    try check(tree, ["user", word, "namespace"] + Self.timeWords)
    let words: [Substring] = try optional(tree[word], text)?.split(separator: " ") ?? []
    guard words.count == 2,
      let kind: ResourceKind = tables.registry.kind(commandLineName: String(words[1]))
    else {
      throw problem(tree[word] ?? tree, "expected a verb and a resource, as in \(word): list pods")
    }
    let namespace: String = try optional(tree["namespace"], text) ?? "default"
    return AccessPredicate(
      user: try text(user),
      access: AccessAttributes(
        verb: String(words[0]), group: kind.group, resource: kind.plural,
        namespace: kind.isNamespaced ? namespace : ""),
      isAllowed: word == "can")
  }
}
