import KubeAPI

extension APIObject {
  /// The `autoscaling/v1` Scale that this object's scale subresource shows.
  package var scaleDocument: JSONValue {
    let document: JSONObject = json().objectValue ?? JSONObject()
    func value(_ customPath: String, or path: String) -> JSONValue {
      guard kind.isCustom else { return document[path: path] ?? .null }
      return kind.definition.entry["scale"]?[customPath]?.stringValue.flatMap { document[path: $0] }
        ?? .null
    }
    var selector: JSONValue = value("labelSelectorPath", or: "spec.selector")
    if selector.objectValue != nil {
      // A ReplicationController's selector is a plain map.
      selector =
        LabelSelector(json: kind.group.isEmpty ? .fields(["matchLabels": selector]) : selector).text
        .json
    }
    var identity: JSONObject = JSONObject()
    for name in ["name", "namespace", "uid", "resourceVersion", "creationTimestamp"] {
      identity[name] = document["metadata"]?[name]
    }
    let desired: JSONValue = value("specReplicasPath", or: "spec.replicas")
    let current: Int64 = value("statusReplicasPath", or: "status.replicas").integerValue ?? 0
    return .fields([
      "kind": "Scale", "apiVersion": "autoscaling/v1", "metadata": JSONValue.object(identity),
      "spec": JSONValue.fields(["replicas": desired == .integer(0) ? JSONValue.null : desired]),
      "status": JSONValue.fields(["replicas": current, "selector": selector]),
    ])
  }
}
