import KubeAPI

// Validates container environment variables (pkg/apis/core/validation/validation.go).

extension Validator {
  mutating func environment(_ path: Path, _ variables: JSONValue?) {
    guard case .array(let items) = variables else { return }
    for (index, item) in items.enumerated() {
      let place: Path = "\(path)[\(index)]"
      let name = item["name"]?.stringValue ?? ""
      if name.isEmpty {
        required(place + ".name")
      } else {
        check(place + ".name", name, NameRules.environmentVariable(name))
      }
      guard let source = item["valueFrom"]?.objectValue else { continue }
      let value = item["value"]?.stringValue ?? ""
      variableSource(place + ".valueFrom", source, hasValue: !value.isEmpty)
    }
  }

  private mutating func variableSource(_ path: Path, _ source: JSONObject, hasValue: Bool) {
    if let field = source["fieldRef"] {
      podField(path + ".fieldRef", field, Self.podFields)
    }
    if let field = source["resourceFieldRef"] {
      resourceField(path + ".resourceFieldRef", field)
    }
    if let key = source["configMapKeyRef"] { dataKey(path + ".configMapKeyRef", key) }
    if let key = source["secretKeyRef"] { dataKey(path + ".secretKeyRef", key) }
    if source.isEmpty {
      invalid(
        path, "".json,
        "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` "
          + "or `fileKeyRef`")
    } else if hasValue {
      invalid(path, "".json, "may not be specified when `value` is not empty")
    } else if source.fields.count > 1 {
      invalid(path, "".json, "may not have more than one field specified at a time")
    }
  }

  /// The pod fields that an environment variable may reference.
  private static let podFields = [
    "metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName",
    "spec.serviceAccountName", "status.hostIP", "status.hostIPs", "status.podIP", "status.podIPs",
  ]
  /// Other pod fields that the downward API recognizes.
  private static let otherPodFields = [
    "metadata.annotations", "metadata.labels", "spec.restartPolicy", "spec.schedulerName",
    "status.phase",
  ]

  /// A reference to a field of the pod, which must be one of `known`.
  mutating func podField(_ path: Path, _ reference: JSONValue, _ known: [String]) {
    let field = reference["fieldPath"]?.stringValue ?? ""
    if field.isEmpty { return required(path + ".fieldPath") }
    if known.contains(field) { return }
    let isOfMap = field.hasPrefix("metadata.labels['") || field.hasPrefix("metadata.annotations['")
    if isOfMap, field.hasSuffix("']") { return }
    if Self.podFields.contains(field) || Self.otherPodFields.contains(field) {
      notSupported(path + ".fieldPath", field.json, known)
    } else {
      invalid(
        path + ".fieldPath", field.json,
        "error converting fieldPath: field label not supported: " + field)
    }
  }

  /// - Parameter isOfVolume: whether the reference is in a volume, so it must name a container.
  mutating func resourceField(_ path: Path, _ reference: JSONValue, isInVolume: Bool = false) {
    let resource = reference["resource"]?.stringValue ?? ""
    if isInVolume, reference["containerName"]?.stringValue?.isEmpty ?? true {
      return required(path + ".containerName")
    }
    let known = [
      "limits.cpu", "limits.ephemeral-storage", "limits.memory", "requests.cpu",
      "requests.ephemeral-storage", "requests.memory",
    ]
    if resource.isEmpty {
      required(path + ".resource")
    } else if !known.contains(resource), !resource.hasPrefix("limits.hugepages-"),
      !resource.hasPrefix("requests.hugepages-")
    {
      notSupported(path + ".resource", resource.json, known)
    }
  }

  private mutating func dataKey(_ path: Path, _ reference: JSONValue) {
    let name = reference["name"]?.stringValue ?? ""
    check(path + ".name", name, NameRules.dns1123Subdomain(name))
    let key = reference["key"]?.stringValue ?? ""
    if key.isEmpty {
      required(path + ".key")
    } else {
      check(path + ".key", key, NameRules.configMapKey(key))
    }
  }

  /// `envFrom`: every key of a config map or secret.
  mutating func environmentSources(_ path: Path, _ sources: JSONValue?) {
    guard case .array(let items) = sources else { return }
    for (index, item) in items.enumerated() {
      let place: Path = "\(path)[\(index)]"
      if let prefix = item["prefix"]?.stringValue, !prefix.isEmpty {
        check(place + ".prefix", prefix, NameRules.environmentVariable(prefix))
      }
      let (map, secret) = (item["configMapRef"], item["secretRef"])
      if let map { wholeObject(place + ".configMapRef.name", map) }
      if let secret { wholeObject(place + ".secretRef.name", secret) }
      // The API omits the item's index from these errors.
      switch (map, secret) {
      case (nil, nil):
        invalid(path, "".json, "must specify one of: `configMapRef` or `secretRef`")
      case (_?, _?):
        invalid(path, "".json, "may not have more than one field specified at a time")
      default: break
      }
    }
  }

  private mutating func wholeObject(_ path: Path, _ reference: JSONValue) {
    let name = reference["name"]?.stringValue ?? ""
    if name.isEmpty { return required(path) }
    check(path, name, NameRules.dns1123Subdomain(name))
  }
}
