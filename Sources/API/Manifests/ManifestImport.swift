import KubeAPI

/// Prepares the manifests on Orrery's command line for a cluster that has only just booted.
///
/// An export (`kubectl get -o yaml`) holds UIDs, addresses and node names that mean nothing in
/// another cluster, and objects that controllers create anyway.
public enum ManifestImport {
  private static let builtInNamespaces: Set<String> = [
    "", "default", "kube-node-lease", "kube-public", "kube-system",
  ]
  private static let serverMetadata: [String] = [
    "creationTimestamp", "deletionGracePeriodSeconds", "deletionTimestamp", "generation",
    "managedFields", "ownerReferences", "resourceVersion", "selfLink", "uid",
  ]

  /// The objects to apply, file by file, each file preceded by the namespaces that it needs.
  ///
  /// - Parameter namespace: the value of `-n`.
  public static func prepare(
    _ files: [[ManifestDocument]], namespace: String?
  ) throws(ManifestProblem) -> [[ManifestDocument]] {
    let uids: Set<String> = Set(files.joined().compactMap { $0.metadata("uid") })
    var namespaces: Set<String> = builtInNamespaces
    var result: [[ManifestDocument]] = []
    for file in files {
      var prepared: [ManifestDocument] = []
      for original in file where !original.isExported || !isRecreated(original, owners: uids) {
        var document: ManifestDocument = original.isExported ? try cleaned(original) : original
        if let namespace { document = try placed(document, in: namespace) }
        if document.isNamespace { namespaces.insert(document.metadata("name") ?? "") }
        if original.isExported || namespace != nil,
          let name: String = document.metadata("namespace"),
          namespaces.insert(name).inserted
        {
          let fields: JSONObject = JSONObject([
            ("apiVersion", .string("v1")), ("kind", .string("Namespace")),
            ("metadata", .object(JSONObject([("name", .string(name))]))),
          ])
          prepared.append(try document.replacingFields(fields))
        }
        prepared.append(document)
      }
      result.append(prepared)
    }
    return result
  }

  /// Whether the cluster, or the controller of another imported object, creates this one.
  private static func isRecreated(_ document: ManifestDocument, owners: Set<String>) -> Bool {
    switch (document.json["kind"]?.stringValue, document.metadata("name")) {
    case ("ConfigMap", "kube-root-ca.crt"), ("ServiceCIDR", "kubernetes"): return true
    case ("Endpoints", _)
    where document.object.metadata.labels["endpoints.kubernetes.io/managed-by"] != nil:
      return true
    case ("Service", "kubernetes"), ("EndpointSlice", "kubernetes"), ("Endpoints", "kubernetes"):
      return document.metadata("namespace") == "default"
    default:
      guard case .array(let references)? = document.json["metadata"]?["ownerReferences"] else {
        return false
      }
      return references.contains { reference in
        // No built-in controller would create the dependents of other kinds.
        reference["controller"] == .bool(true)
          && owners.contains(reference["uid"]?.stringValue ?? "")
          && (Workload.kinds + [.service]).map(\.kind).contains(
            reference["kind"]?.stringValue ?? "")
      }
    }
  }

  private static func cleaned(
    _ document: ManifestDocument
  ) throws(ManifestProblem) -> ManifestDocument {
    var fields: JSONObject = document.json.objectValue ?? JSONObject()
    func remove(_ keys: [String], from parent: String) {
      guard var inner: JSONObject = fields[parent]?.objectValue else { return }
      for key in keys { inner[key] = nil }
      fields[parent] = .object(inner)
    }
    remove(serverMetadata, from: "metadata")
    fields["status"] = nil
    switch fields["kind"]?.stringValue {
    case "Job" where fields[path: "spec.manualSelector"] != .bool(true):
      // The generated selector and labels contain the Job's UID from the other cluster.
      remove(["selector"], from: "spec")
      for path in ["metadata.labels", "spec.template.metadata.labels"] {
        guard var labels: JSONObject = fields[path: path]?.objectValue else { continue }
        labels.fields.removeAll { $0.key.hasSuffix("controller-uid") }
        fields[path: path] = .object(labels)
      }
    case "Pod": remove(["nodeName"], from: "spec")
    case "Service" where fields["spec"]?["clusterIP"] != .string("None"):
      remove(["clusterIP", "clusterIPs"], from: "spec")
    default: break
    }
    return try document.replacingFields(fields)
  }

  private static func placed(
    _ document: ManifestDocument, in namespace: String
  ) throws(ManifestProblem) -> ManifestDocument {
    guard document.isNamespaced, var fields: JSONObject = document.json.objectValue,
      var metadata: JSONObject = fields["metadata"]?.objectValue
    else { return document }
    if let own: String = document.metadata("namespace"), !own.isEmpty, own != namespace {
      throw ManifestProblem(
        document.location,
        "the namespace from the provided object \"\(own)\" does not match the namespace "
          + "\"\(namespace)\"; leave out -n")
    }
    metadata["namespace"] = .string(namespace)
    fields["metadata"] = .object(metadata)
    return try document.replacingFields(fields)
  }
}

extension ManifestDocument {
  fileprivate var isExported: Bool { metadata("resourceVersion")?.isEmpty == false }
  fileprivate var isNamespaced: Bool { object.kind.isNamespaced }

  fileprivate func metadata(_ key: String) -> String? { json["metadata"]?[key]?.stringValue }

  fileprivate func replacingFields(_ fields: JSONObject) throws(ManifestProblem) -> Self {
    var changed: YAMLTree = tree
    changed.json = .object(fields)
    return try ManifestReader.document(changed, location.file, as: object.kind)
  }
}
