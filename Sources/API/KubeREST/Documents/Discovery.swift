import Basics
import KubeAPI

/// The resources of one version of an API group.
struct GroupVersion {
  /// Never empty.
  var kinds: [ResourceKind]

  var group: String { kinds[0].group }
  var version: String { kinds[0].version }
  var name: String { kinds[0].apiVersion }
  var path: String { (group.isEmpty ? "api/" : "apis/") + name }
}

/// The API's lists of its own groups, versions and resources.
struct Discovery: Sendable {
  static let aggregatedType: String =
    "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"

  /// Clients resolve an ambiguous name in this order. The nil entry marks the position of custom
  /// groups.
  private static let priority: [String?] = [
    "", "apiregistration.k8s.io", "apps", "events.k8s.io", "authentication.k8s.io",
    "authorization.k8s.io",
    "autoscaling", "batch", "certificates.k8s.io", "networking.k8s.io", "policy",
    "rbac.authorization.k8s.io",
    "storage.k8s.io", "admissionregistration.k8s.io", "apiextensions.k8s.io", "scheduling.k8s.io",
    "coordination.k8s.io", "node.k8s.io", "discovery.k8s.io", "resource.k8s.io",
    "flowcontrol.apiserver.k8s.io",
    nil, "metrics.k8s.io",
  ]

  let kinds: [ResourceKind]
  let serverAddress: String

  /// By group priority, and each group's preferred version first.
  var versions: [GroupVersion] {
    func rank(_ group: String) -> (Int, String) {
      (Self.priority.firstIndex(of: group) ?? Self.priority.firstIndex(of: nil) ?? 0, group)
    }
    return Dictionary(grouping: kinds, by: \.apiVersion).values
      .map { members in GroupVersion(kinds: members.sorted { $0.plural < $1.plural }) }
      .sorted { (a: GroupVersion, b: GroupVersion) -> Bool in
        if a.group != b.group { return rank(a.group) < rank(b.group) }
        return CustomResource.rank(a.version) < CustomResource.rank(b.version)
      }
  }

  private func groups(isCore: Bool) -> [[GroupVersion]] {
    var groups: [[GroupVersion]] = []
    for version in versions where version.group.isEmpty == isCore {
      if groups.last?.last?.group != version.group { groups.append([]) }
      groups[groups.count - 1].append(version)
    }
    return groups
  }

  // MARK: Aggregated

  func aggregated(isCore: Bool) -> JSONValue {
    let items: [JSONValue] = groups(isCore: isCore).map { group in
      let served: [JSONValue] = group.map {
        .fields([
          "version": $0.version, "resources": $0.kinds.map(Self.aggregatedResource),
          "freshness": "Current",
        ])
      }
      return .fields([
        "metadata": JSONValue.fields(["name": group[0].group.nonEmpty]), "versions": served,
      ])
    }
    return .fields([
      "kind": "APIGroupDiscoveryList", "apiVersion": "apidiscovery.k8s.io/v2",
      "metadata": JSONValue.fields([:]), "items": items,
    ])
  }

  private static func aggregatedResource(_ kind: ResourceKind) -> JSONValue {
    let subresources: [JSONValue] = kind.sortedSubresources.map { subresource in
      let own: JSONValue? = subresource.ownKind(in: kind).map {
        .fields(["group": $0.group, "version": "v1", "kind": $0.kind])
      }
      return .fields([
        "subresource": subresource.rawValue, "responseKind": own ?? kind.groupVersionKind,
        "verbs": subresource.verbs,
      ])
    }
    return JSONValue.fields([
      "resource": kind.plural, "responseKind": kind.groupVersionKind,
      "scope": kind.isNamespaced ? "Namespaced" : "Cluster", "singularResource": kind.singular,
    ]).adding(contentsOf: usage(kind)).adding(["subresources": subresources.nonEmpty])
  }

  private static func usage(_ kind: ResourceKind) -> JSONValue {
    .fields([
      "verbs": kind.verbNames, "shortNames": kind.shortNames.nonEmpty,
      "categories": kind.definition.categories.nonEmpty,
    ])
  }

  // MARK: Legacy

  /// Nil unless `path` is `/api[/VERSION]` or `/apis[/GROUP[/VERSION]]` and is served.
  func legacy(_ path: String) -> JSONValue? {
    func document(_ kind: String) -> JSONValue { .fields(["kind": kind, "apiVersion": "v1"]) }
    if path == "/api" {
      let address: JSONValue = .fields(["clientCIDR": "0.0.0.0/0", "serverAddress": serverAddress])
      return .fields([
        "kind": "APIVersions", "versions": ["v1"], "serverAddressByClientCIDRs": [address],
      ])
    }
    if let version: GroupVersion = versions.first(where: { "/" + $0.path == path }) {
      return document("APIResourceList").adding([
        "groupVersion": version.name, "resources": version.kinds.flatMap(Self.legacyResources),
      ])
    }
    let named: [JSONValue] = groups(isCore: false).map { group in
      let served: [JSONValue] = group.map {
        .fields(["groupVersion": $0.name, "version": $0.version])
      }
      return .fields(["name": group[0].group, "versions": served, "preferredVersion": served[0]])
    }
    if path == "/apis" { return document("APIGroupList").adding(["groups": named]) }
    return named.first { "/apis/" + $0.string("name") == path }.map {
      document("APIGroup").adding(contentsOf: $0)
    }
  }

  private static func legacyResources(_ kind: ResourceKind) -> [JSONValue] {
    let resource: JSONValue = .fields([
      "name": kind.plural, "singularName": kind.singular, "namespaced": kind.isNamespaced,
      "kind": kind.kind,
    ])
    let subresources: [JSONValue] = kind.sortedSubresources.map { subresource in
      let group: String? = subresource.ownKind(in: kind)?.group.nonEmpty
      return .fields([
        "name": "\(kind.plural)/\(subresource.rawValue)", "singularName": "",
        "namespaced": kind.isNamespaced,
        "group": group, "version": group.map { _ in "v1" },
        "kind": subresource.ownKind(in: kind)?.kind ?? kind.kind, "verbs": subresource.verbs,
      ])
    }
    let digest: [UInt8] = SHA256.hash(Array("\(kind.group)/\(kind.version)/\(kind.kind)".utf8))
    let isStored: Bool =
      !kind.isCustom && kind.verbNames.contains("watch")
      && kind.definition.entry["versionOf"] == nil
    let hash: String? = isStored ? Base64.encode(digest.prefix(8)) : nil
    return [resource.adding(contentsOf: usage(kind)).adding(["storageVersionHash": hash])]
      + subresources
  }
}

extension ResourceKind {
  var groupVersionKind: JSONValue { .fields(["group": group, "version": version, "kind": kind]) }

  fileprivate var sortedSubresources: [APIRequest.Subresource] {
    definition.subresources.sorted { $0.rawValue < $1.rawValue }
  }
}
