import KubeAPI

struct ReplicationControllerStrategy: WorkloadStrategy {
  /// The selector and the labels default to the template's labels.
  func withDefaults(_ object: APIObject) -> APIObject {
    guard let labels: JSONValue = object.fields[path: "spec.template.metadata.labels"] else {
      return object
    }
    let selected: APIObject = object.withFields {
      if $0[path: "spec.selector"] == nil { $0[path: "spec.selector"] = labels }
    }
    guard object.metadata.labels.isEmpty else { return selected }
    return selected.withMetadata { $0.labels = StringMap(json: labels) }
  }

  func check(_ object: APIObject, old: APIObject?, _ validator: inout Validator) {
    guard let spec: ReplicaSetSpec = object.asReplicaSet?.spec else { return }
    validator.nonNegative("spec.minReadySeconds", Int64(spec.minReadySeconds))
    if spec.selector?.isEmpty != false { validator.required("spec.selector") }
    validator.replicas(spec.replicas ?? 1)
    guard object.fields[path: "spec.template"] != nil else {
      return validator.required("spec.template")
    }
    validator.selects(spec.selector, spec.template)
    validator.longRunningTemplate(spec.template, of: .replicationController)
  }
}
