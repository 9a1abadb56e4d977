import Basics

/// One rule of a Role or ClusterRole.
package struct PolicyRule: Sendable, Hashable {
  package var verbs: [String]
  package var apiGroups: [String]
  package var resources: [String]
  package var resourceNames: [String]
  package var nonResourceURLs: [String]

  package init(
    verbs: [String], apiGroups: [String] = [], resources: [String] = [],
    resourceNames: [String] = [], nonResourceURLs: [String] = []
  ) {
    self.verbs = verbs
    self.apiGroups = apiGroups
    self.resources = resources
    self.resourceNames = resourceNames
    self.nonResourceURLs = nonResourceURLs
  }

  package init(json: JSONValue) {
    self.init(
      verbs: json.strings("verbs"), apiGroups: json.strings("apiGroups"),
      resources: json.strings("resources"), resourceNames: json.strings("resourceNames"),
      nonResourceURLs: json.strings("nonResourceURLs"))
  }

  /// The narrowest rule that allows `access`.
  package init(allowing access: AccessAttributes) {
    self.init(verbs: [access.verb])
    if let path: String = access.path {
      nonResourceURLs = [path]
    } else {
      (apiGroups, resources) = ([access.group], [access.fullResource])
      resourceNames = access.name.isEmpty ? [] : [access.name]
    }
  }

  private var lists: [(name: String, values: [String])] {
    let all: [(name: String, values: [String])] = [
      ("apiGroups", apiGroups), ("resources", resources), ("nonResourceURLs", nonResourceURLs),
      ("resourceNames", resourceNames), ("verbs", verbs),
    ]
    return all.filter { !$0.values.isEmpty }
  }

  package var json: JSONValue { .object(JSONObject(lists.map { ($0.name, $0.values.json) })) }

  /// As in a manifest: `{apiGroups: [""], resources: [pods], verbs: [get, list]}`.
  package var text: String {
    let parts: [String] = lists.map { name, values in
      let words: [String] = values.map { $0.isEmpty || $0.hasPrefix("*") ? $0.json.text() : $0 }
      return "\(name): [\(words.joined(separator: ", "))]"
    }
    return "{" + parts.joined(separator: ", ") + "}"
  }

  /// As in the API server's errors: `{APIGroups:[""], Resources:["pods"], Verbs:["get" "list"]}`.
  package var goText: String {
    let parts: [String] = lists.map { name, values in
      let capitals: Int = name == "apiGroups" ? 3 : 1
      let field: String = name.prefix(capitals).uppercased() + name.dropFirst(capitals)
      return "\(field):[\(values.map { $0.json.text() }.joined(separator: " "))]"
    }
    return "{" + parts.joined(separator: ", ") + "}"
  }

  package func allows(_ access: AccessAttributes) -> Bool {
    guard verbs.contains(access.verb) || verbs.contains("*") else { return false }
    if let path: String = access.path {
      return nonResourceURLs.contains {
        $0 == path || $0.hasSuffix("*") && path.hasPrefix($0.dropLast())
      }
    }
    guard apiGroups.contains(access.group) || apiGroups.contains("*"),
      resourceNames.isEmpty || resourceNames.contains(access.name)
    else { return false }
    return resources.contains(access.fullResource) || resources.contains("*")
      || !access.subresource.isEmpty && resources.contains("*/" + access.subresource)
  }
}

extension [PolicyRule] {
  /// Rules expand to every combination of their fields, so even a short role can exhaust memory.
  package static var permissionLimit: Int { 100_000 }

  /// Every combination of verb and target; nil if there are more than `permissionLimit`.
  package var permissions: [AccessAttributes]? {
    var found: [AccessAttributes] = []
    func add(_ access: AccessAttributes, _ verbs: [String]) -> Bool {
      for verb in verbs {
        found.append(access)
        found[found.count - 1].verb = verb
      }
      return found.count <= Self.permissionLimit
    }
    for rule in self where !rule.verbs.isEmpty {
      for group in rule.apiGroups {
        for resource in rule.resources {
          let base: String = String(resource.prefix { $0 != "/" })
          for name in rule.resourceNames.isEmpty ? [""] : rule.resourceNames {
            let access: AccessAttributes = AccessAttributes(
              verb: "", group: group, resource: base,
              subresource: String(resource.dropFirst(base.count + 1)), name: name)
            guard add(access, rule.verbs) else { return nil }
          }
        }
      }
      for path in rule.nonResourceURLs {
        guard add(AccessAttributes(verb: "", path: path), rule.verbs) else { return nil }
      }
    }
    return found
  }

  /// One rule for each resource, with all of its verbs. Non-resource URLs are not merged.
  package init(compacting permissions: [AccessAttributes]) {
    self = []
    var positions: LookupTable<PolicyRule, Int> = LookupTable()
    for access in permissions {
      var target: PolicyRule = PolicyRule(allowing: access)
      target.verbs = []
      if access.path == nil, let position: Int = positions[target] {
        if !self[position].verbs.contains(access.verb) { self[position].verbs.append(access.verb) }
      } else {
        positions[target] = count
        append(PolicyRule(allowing: access))
      }
    }
  }
}
