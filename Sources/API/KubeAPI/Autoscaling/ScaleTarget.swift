/// The replica counts and the pod selector of any object with a scale subresource.
package struct ScaleTarget: Sendable {
  package let replicas: Int32
  package let readyReplicas: Int32
  /// Nil if the object has no pod selector.
  package let selector: LabelSelector?

  package init(_ object: APIObject) {
    let fields: JSONObject = object.unstructured?.fields ?? object.content.document
    let paths: JSONValue? = object.kind.definition.entry["scale"]
    replicas = Int32(
      json: fields[path: paths?.string("specReplicasPath") ?? "spec.replicas"] ?? .null)
    readyReplicas = Int32(json: fields[path: "status.readyReplicas"] ?? .null)
    if let paths {
      selector = fields[path: paths.string("labelSelectorPath")]?.stringValue.flatMap {
        try? LabelSelector(text: $0)
      }
    } else {
      selector = fields[path: "spec.selector"].map {
        object.kind == .replicationController
          ? LabelSelector(matchLabels: StringMap(json: $0)) : LabelSelector(json: $0)
      }
    }
  }
}
