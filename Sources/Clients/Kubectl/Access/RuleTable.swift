import KubeAPI

extension PolicyRule {
  static let resourceVerbs: [String] = [
    "*", "bind", "create", "delete", "deletecollection", "escalate", "get", "impersonate", "list",
    "patch", "proxy", "update", "use", "watch",
  ]
  static let urlVerbs: [String] = ["*", "delete", "get", "head", "options", "patch", "post", "put"]
  static let headings: [String] = ["Resources", "Non-Resource URLs", "Resource Names", "Verbs"]

  /// kubectl orders rules by their printed Go struct.
  fileprivate var sortKey: String {
    [verbs, apiGroups, resources, resourceNames, nonResourceURLs].map(\.bracketed).joined()
  }

  fileprivate var cells: [String] {
    let suffix: String = apiGroups == [""] ? "" : "." + apiGroups.joined(separator: ",")
    let names: [String] = resources.map {
      String($0.prefix { $0 != "/" }) + suffix + String($0.drop { $0 != "/" })
    }
    return [
      names.joined(separator: " "), nonResourceURLs.bracketed, resourceNames.bracketed,
      verbs.bracketed,
    ]
  }
}

extension [PolicyRule] {
  /// The table of `describe role` and `auth can-i --list`, with one row for each resource.
  var rows: [[String]] {
    (permissions.map(Self.init(compacting:)) ?? self).map { ($0.sortKey, $0.cells) }.sorted {
      $0.0 < $1.0
    }.map(\.1)
  }
}

extension [String] {
  /// The list as Go prints a slice: `[a b]`.
  var bracketed: String { "[" + joined(separator: " ") + "]" }
}
