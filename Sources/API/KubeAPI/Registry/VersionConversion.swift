extension ResourceKind {
  public static let binding: ResourceKind = named("bindings")
  public static let componentStatus: ResourceKind = named("componentstatuses")
  public static let serviceCIDR: ResourceKind = named("servicecidrs")
  public static let certificateSigningRequest: ResourceKind = named("certificatesigningrequests")

  /// The storage version, if this is a second version of a built-in resource, such as
  /// `autoscaling/v1`.
  package var storedVersion: ResourceKind? {
    definition.versionOf.flatMap { ResourceKind(apiVersion: $0, kind: kind) }
  }
}

extension APIObject {
  /// A built-in object in another version of its resource. Any other object is returned as it is.
  package func inVersion(_ target: ResourceKind) -> APIObject {
    let isToStorage: Bool = kind.storedVersion == target
    guard isToStorage || target.storedVersion == kind, var document: JSONObject = json().objectValue
    else { return self }
    for pair in (isToStorage ? kind : target).definition.entry["renamed"]?.objectValue?.fields ?? []
    {
      let stored: String = String(json: pair.value)
      let (from, to): (String, String) = isToStorage ? (pair.key, stored) : (stored, pair.key)
      document[to] = document[from]
      document[from] = nil
    }
    if target == .horizontalPodAutoscaler { document.upgradeAutoscaler() }
    if kind == .horizontalPodAutoscaler {
      document.downgradeAutoscaler(HorizontalPodAutoscaler(self))
    }
    document["apiVersion"] = .string(target.apiVersion)
    var dropped: [String]? = []
    return (try? APIObject(json: .object(document), as: target, unknown: &dropped)) ?? self
  }
}

// autoscaling/v1 knows only a CPU percentage. The rest of the spec travels in an annotation, so that
// a v1 client does not lose it.
extension JSONObject {
  private static let remainderPath: String = "metadata.annotations.orrery/autoscaling-v2"

  fileprivate mutating func downgradeAutoscaler(_ autoscaler: HorizontalPodAutoscaler) {
    var others: [AutoscalingMetric] = autoscaler.metrics
    let index: Int? = others.firstIndex {
      $0.type == "Resource" && $0.name == "cpu" && $0.utilization != nil
    }
    if let cpu: AutoscalingMetric = index.map({ others.remove(at: $0) }) {
      self[path: "spec.targetCPUUtilizationPercentage"] = cpu.utilization.json
      self[path: "status.currentCPUUtilizationPercentage"] = cpu.current["averageUtilization"]
    }
    let remainder: JSONValue = .fields([
      "behavior": autoscaler.spec["behavior"], "metrics": others.map(\.spec),
    ])
    if remainder != .object(JSONObject()) { self[path: Self.remainderPath] = remainder.text().json }
  }

  fileprivate mutating func upgradeAutoscaler() {
    let remainder: JSONValue? = self[path: Self.remainderPath]?.stringValue.flatMap {
      try? JSONParser.parse($0)
    }
    var metrics: [JSONValue] = remainder?.items("metrics") ?? []
    if let target: JSONValue = self[path: "spec.targetCPUUtilizationPercentage"] {
      metrics.insert(
        AutoscalingMetric(resource: "cpu", utilization: Int32(json: target)).spec, at: 0)
    }
    self[path: Self.remainderPath] = nil
    self[path: "spec.metrics"] = metrics.json
    self[path: "spec.behavior"] = remainder?["behavior"]
  }
}
