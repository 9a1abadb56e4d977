import KubeAPI

/// The strategy of a kind that has a pod template and is stored as JSON. `resources.json` gives its
/// plain defaults and columns; `check` does all the validation.
protocol WorkloadStrategy: ExtendedStrategy {
  /// Validates the objects of other kinds that are embedded in a new object.
  func embeddedProblems(_ object: APIObject) -> [APIStatus.Cause]
}

extension WorkloadStrategy {
  func embeddedProblems(_ object: APIObject) -> [APIStatus.Cause] { [] }

  func defaulted(_ object: APIObject) -> APIObject {
    let object: APIObject = StoredStrategy().defaulted(withDefaults(object))
    guard let workload: Workload = object.workload,
      let pod: JSONValue = object.fields[path: workload.templatePath + ".spec"],
      pod["serviceAccount"] != pod["serviceAccountName"]
    else { return object }
    return workload.with(workload.template)
  }

  func validate(_ object: APIObject, old: APIObject?) -> [APIStatus.Cause] {
    let causes: [APIStatus.Cause] = Validator.run { validator in
      if let old {
        validator.metadataUpdate(object.metadata, old.metadata)
      } else {
        validator.metadata(object.metadata, object.kind)
      }
      if old == nil || object.fields["spec"] != old?.fields["spec"] {
        check(object, old: old, &validator)
      }
      for field in object.fields["status"]?.objectValue?.fields ?? [] {
        validator.nonNegative("\(validator.root)status.\(field.key)", field.value.integerValue ?? 0)
      }
    }
    return old == nil ? causes + embeddedProblems(object) : causes
  }

  func extraWarnings(_ object: APIObject, old: APIObject?) -> [String] {
    guard old?.metadata.generation != object.metadata.generation,
      let workload: Workload = object.workload
    else { return [] }
    let checksName: Bool = old == nil && object.kind != .daemonSet
    return (checksName ? Pod(name: object.key.name).nameWarnings("Pod names and hostnames") : [])
      + PodWarnings.texts(workload.template.spec, under: "\(workload.templatePath).spec")
  }
}

extension Validator {
  /// Checks the integer fields of `parent` that are set.
  mutating func nonNegative(_ path: Path, _ parent: JSONValue, fields: String...) {
    for field in fields { nonNegative(path.child(field), parent[field]?.integerValue ?? 0) }
  }

  /// Checks a string field of `parent` if it is set.
  mutating func choice(_ path: Path, _ parent: JSONValue, _ field: String, of values: [String]) {
    guard let value: JSONValue = parent[field], !values.contains(String(json: value)) else {
      return
    }
    notSupported(path.child(field), value, values)
  }
}
