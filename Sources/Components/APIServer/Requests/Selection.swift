import KubeAPI

/// The selectors of a list or watch, parsed once so that matching needs no string processing.
struct Selection: Sendable {
  /// Empty for all namespaces.
  var namespace = ""
  var name: String?
  /// The value of a pod `spec.nodeName=…` selector, which kubelets use.
  var nodeName: String?
  var labels: LabelSelector?
  /// The remaining requirements of the field selector.
  private var fields = FieldSelector([])

  /// Throws if the field selector names a field that the kind does not support.
  init(_ request: APIRequest) throws(APIStatus) {
    namespace = request.kind.isNamespaced ? request.namespace : ""
    if !request.name.isEmpty { name = request.name }
    if let labels = request.options.labelSelector, !labels.isEmpty { self.labels = labels }
    guard let selector = request.options.fieldSelector else { return }
    try selector.check(request.kind)
    for requirement in selector.requirements { take(requirement, kind: request.kind) }
  }

  private mutating func take(_ requirement: FieldSelector.Requirement, kind: ResourceKind) {
    guard requirement.isEqual else { return fields.requirements.append(requirement) }
    switch requirement.field {
    case "metadata.name" where name == nil || name == requirement.value: name = requirement.value
    case "metadata.namespace" where namespace.isEmpty && kind.isNamespaced:
      namespace = requirement.value
    case "spec.nodeName" where kind == .pod && nodeName == nil: nodeName = requirement.value
    default: fields.requirements.append(requirement)
    }
  }

  /// Whether there is no filter other than the namespace.
  var isUnfiltered: Bool {
    name == nil && nodeName == nil && labels == nil && fields.requirements.isEmpty
  }

  func matches(_ object: APIObject) -> Bool {
    if isUnfiltered && namespace.isEmpty { return true }
    if !namespace.isEmpty || name != nil {
      let key = object.key
      if !namespace.isEmpty && key.namespace != namespace { return false }
      if let name, key.name != name { return false }
    }
    if let nodeName, object.pod?.spec.nodeName != nodeName { return false }
    if let labels, !labels.matches(object.metadata.labels) { return false }
    // Unsupported fields were rejected when the request arrived.
    return fields.requirements.isEmpty || (try? fields.matches(object)) ?? false
  }
}
