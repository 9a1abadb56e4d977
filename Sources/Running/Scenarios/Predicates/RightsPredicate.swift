import APIServer
import Engine
import KubeAPI
import Manifests

/// A user has no rights but the listed ones, in one namespace. It does not require any of them.
public struct RightsPredicate: Sendable {
  let user: String
  let namespace: String
  fileprivate var rules: [PolicyRule] = []
  fileprivate var roles: [ObjectReference] = []

  var text: String { "\(user) has no other rights" }

  func evaluate(_ world: World) -> Finding {
    for process in world.processes where process.role == .apiServer && process.isRunning {
      let server = world.apiServers[process.index]
      guard let rights = server.addedRights(of: user) else { continue }
      let allowed = rules + roles.flatMap(server.rules(of:))
      let extra = rights.first { right in
        right.namespace != namespace || !allowed.contains { $0.allows(right) }
      }
      guard let extra else { return Finding(true, "no other rights") }
      return Finding(false, "\(user) can also \(extra.text)")
    }
    return Finding(false, "no API server can list the rights of \(user)")
  }
}

extension ScenarioParser {
  /// `{user: jane, canOnly: [list pods, get configmaps settings, role/reader], namespace: shop}`.
  func rights(_ user: YAMLTree, _ tree: YAMLTree) throws(ManifestProblem) -> RightsPredicate {
    try check(tree, ["user", "canOnly", "namespace"] + Self.timeWords)
    let expected = "expected a list such as [list pods, get configmaps NAME, role/NAME]"
    guard let list = tree["canOnly"], case .array = list.json else {
      throw problem(tree["canOnly"] ?? tree, expected)
    }
    let namespace = try optional(tree["namespace"], text) ?? "default"
    var predicate = RightsPredicate(user: try text(user), namespace: namespace)
    for item in list.items {
      let entry = try text(item)
      let words = entry.split(separator: " ").map(String.init)
      if let kind = [ResourceKind.role, .clusterRole].first(where: {
        entry.hasPrefix($0.singular + "/")
      }) {
        let name = String(entry.dropFirst(kind.singular.count + 1))
        let key = ObjectKey(namespace: kind.isNamespaced ? namespace : "", name: name)
        predicate.roles.append(ObjectReference(kind, key))
      } else if (2...3).contains(words.count) {
        let resource = tables.registry.kind(commandLineName: words[1])?.plural ?? words[1]
        predicate.rules.append(
          PolicyRule(
            verbs: [words[0]], apiGroups: ["*"], resources: [resource],
            resourceNames: Array(words.dropFirst(2))))
      } else {
        throw problem(item, expected)
      }
    }
    return predicate
  }
}
