import KubeAPI

extension APIObject {
  /// The `autoscaling/v1` Scale that this object's scale subresource shows.
  package var scaleDocument: JSONValue {
    let document: JSONObject = json().objectValue ?? JSONObject()
    let target: ScaleTarget = ScaleTarget(self)
    let statusPath: String =
      kind.definition.entry["scale"]?.string("statusReplicasPath") ?? "status.replicas"
    var identity: JSONObject = JSONObject()
    for name in ["name", "namespace", "uid", "resourceVersion", "creationTimestamp"] {
      identity[name] = document["metadata"]?[name]
    }
    let desired: JSONValue = target.replicas.json
    let current: Int64 = document[path: statusPath]?.integerValue ?? 0
    return .fields([
      "kind": "Scale", "apiVersion": "autoscaling/v1", "metadata": JSONValue.object(identity),
      "spec": JSONValue.fields(["replicas": desired == .integer(0) ? JSONValue.null : desired]),
      "status": JSONValue.fields(["replicas": current, "selector": target.selector?.text]),
    ])
  }
}
