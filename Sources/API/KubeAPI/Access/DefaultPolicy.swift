import Basics
import CKubeData

/// The roles, bindings and priority classes that every new cluster has.
package enum DefaultPolicy {
  package static let kinds: [ResourceKind] = [
    .clusterRole, .clusterRoleBinding, .role, .roleBinding, .priorityClass,
  ]
  /// Set to `false`, this annotation keeps a starting API server from repairing the object.
  package static let autoupdate: String = "rbac.authorization.kubernetes.io/autoupdate"

  package static let objects: [APIObject] =
    readRBAC() + [
      priorityClass(
        "system-cluster-critical",
        "Used for system critical pods that must run in the cluster, but can be moved to another "
          + "node if necessary."),
      priorityClass(
        "system-node-critical",
        "Used for system critical pods that must not be moved from their current node."),
    ]

  private static let index: LookupTable<ObjectReference, APIObject> = objects.reduce(
    into: LookupTable()
  ) { $0[$1.reference] = $1 }

  package static func object(_ reference: ObjectReference) -> APIObject? { index[reference] }

  /// Whether `object` is an unmodified default object.
  package static func contains(_ object: APIObject) -> Bool {
    guard let original: APIObject = index[object.reference] else { return false }
    let metadata: ObjectMeta = object.metadata
    return original.fields == object.fields && original.metadata.labels == metadata.labels
      && metadata.finalizers.isEmpty && metadata.ownerReferences.isEmpty
  }

  package static func systemPriority(_ className: String) -> Int32? {
    switch className {
    case "system-cluster-critical": 2_000_000_000
    case "system-node-critical": 2_000_001_000
    default: nil
    }
  }

  private static func priorityClass(_ name: String, _ description: String) -> APIObject {
    var object: Unstructured = Unstructured(.priorityClass)
    object.metadata.name = name
    object.metadata.generation = 1
    object.fields = JSONObject([
      ("description", description.json), ("preemptionPolicy", "PreemptLowerPriority".json),
      ("value", systemPriority(name).json),
    ])
    return object.boxed
  }

  // MARK: rbac.txt, as described in CKubeData/README.md

  private static func readRBAC() -> [APIObject] {
    var paragraphs: [[[String]]] = []
    for line in split(String(cString: kube_data_rbac()), "\n") {
      if !line.hasPrefix(" ") { paragraphs.append([]) }
      paragraphs[paragraphs.count - 1].append(split(line, " "))
    }
    var objects: [APIObject] = paragraphs.map { object($0[0], $0.dropFirst()) }
    // Each role includes the previous one's rules.
    for name in ["view", "edit", "admin"] {
      guard let position: Int = objects.firstIndex(where: { $0.key.name == name }),
        var role: Unstructured = objects[position].unstructured
      else { continue }
      let rules: [PolicyRule] = RBACRole(role.boxed).aggregate(objects.map(RBACRole.init)).rules
      role.fields["rules"] = .array(rules.map(\.json))
      objects[position] = role.boxed
    }
    return objects
  }

  private static func object(_ heading: [String], _ lines: ArraySlice<[String]>) -> APIObject {
    var object: Unstructured = Unstructured(kinds.first { $0.kind == heading[0] } ?? .role)
    let key: ObjectKey = key(heading[1])
    let marks: ArraySlice<String> = heading.dropFirst(2)
    object.metadata = ObjectMeta(name: key.name, namespace: key.namespace)
    if !marks.contains("kubeadm") {
      object.metadata.labels["kubernetes.io/bootstrapping"] = "rbac-defaults"
      object.metadata.annotations[autoupdate] = "true"
    }
    for mark in marks where mark.hasPrefix("aggregate-to-") {
      object.metadata.labels[RBACBinding.apiGroup + "/" + mark] = "true"
    }
    if marks.contains("aggregated") {
      let labels: StringMap = [RBACBinding.apiGroup + "/aggregate-to-" + key.name: "true"]
      object.fields[path: "aggregationRule.clusterRoleSelectors"] =
        [LabelSelector(matchLabels: labels)].json
    } else if heading[0].hasSuffix("Binding") {
      object.fields = RBACBinding.fields(
        role: object.kind.isNamespaced ? .role : .clusterRole,
        named: marks.first { $0.hasPrefix("role=") }.map { split($0, "=")[1] } ?? key.name,
        subjects: lines.map {
          let subject: ObjectKey = Self.key($0[1])
          return RBACSubject(kind: $0[0], name: subject.name, namespace: subject.namespace)
        })
    } else {
      object.fields["rules"] = .array(lines.map { rule($0.map { split($0, ",") }).json })
    }
    return object.boxed
  }

  private static func rule(_ lists: [[String]]) -> PolicyRule {
    if lists.count == 2 { return PolicyRule(verbs: lists[0], nonResourceURLs: lists[1]) }
    return PolicyRule(
      verbs: lists[0], apiGroups: lists[1].map { $0 == "core" ? "" : $0 }, resources: lists[2],
      resourceNames: lists.count > 3 ? lists[3] : [])
  }

  private static func key(_ text: String) -> ObjectKey {
    let parts: [String] = split(text, "/")
    return parts.count == 2 ? ObjectKey(namespace: parts[0], name: parts[1]) : ObjectKey(name: text)
  }

  private static func split(_ text: String, _ separator: Unicode.Scalar) -> [String] {
    Array(text.utf8).split(separator: UInt8(ascii: separator)).map {
      String(decoding: $0, as: UTF8.self)
    }
  }
}
