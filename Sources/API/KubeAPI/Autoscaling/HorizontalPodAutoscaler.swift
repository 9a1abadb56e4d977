extension ResourceKind {
  public static let horizontalPodAutoscaler: ResourceKind = named("horizontalpodautoscalers")
}

/// Sets a workload's replica count from the resource usage of its pods.
package struct HorizontalPodAutoscaler: ObjectView {
  package static var kind: ResourceKind { .horizontalPodAutoscaler }
  package let object: APIObject

  package init(_ object: APIObject) { self.object = object }

  package var targetKind: String { spec.field("scaleTargetRef", "kind") }
  package var targetName: String { spec.field("scaleTargetRef", "name") }
  package var targetGroup: String {
    let apiVersion: String = spec.field("scaleTargetRef", "apiVersion")
    return apiVersion.split(separator: "/").dropLast().joined()
  }

  /// Nil if the cluster does not serve the target's kind.
  package func target(in registry: ResourceRegistry) -> ObjectReference? {
    let (name, group): (String, String) = (targetKind, targetGroup)
    return registry.kinds.first { $0.kind == name && $0.group == group }
      .map { ObjectReference($0, ObjectKey(namespace: key.namespace, name: targetName)) }
  }

  package var minReplicas: Int32 { spec.field("minReplicas") }
  package var maxReplicas: Int32 { spec.field("maxReplicas") }
  package var currentReplicas: Int32 { status.field("currentReplicas") }
  package var desiredReplicas: Int32 { status.field("desiredReplicas") }
  package var conditions: [Condition] { status.field("conditions") }

  package var metrics: [AutoscalingMetric] {
    let readings: [JSONValue] = status.items("currentMetrics")
    return spec.items("metrics").enumerated().map { index, metric in
      AutoscalingMetric(metric, status: index < readings.count ? readings[index] : .null)
    }
  }

  /// The TARGETS column.
  package var metricsSummary: String {
    let all: [String] = metrics.map(\.summary)
    return all.prefix(2).joined(separator: ", ")
      + (all.count > 2 ? " + \(all.count - 2) more..." : "")
  }
}

/// One entry of `spec.metrics`, with its last reading.
package struct AutoscalingMetric: Sendable {
  package let spec: JSONValue
  package let status: JSONValue

  package init(_ spec: JSONValue, status: JSONValue = .null) {
    self.spec = spec
    self.status = status
  }

  /// A target for `cpu` or `memory`: a percentage of the requests, or else an amount per pod.
  package init(resource: String, utilization: Int32?, amount: Quantity? = nil) {
    let target: JSONValue = .fields([
      "averageUtilization": utilization, "averageValue": amount,
      "type": utilization == nil ? "AverageValue" : "Utilization",
    ])
    let source: JSONValue = .fields(["name": resource, "target": target])
    self.init(.fields(["resource": source, "type": "Resource"]))
  }

  package var type: String { spec.string("type") }
  /// The field that holds the details of this type: `containerResource`.
  package var sourceField: String { type.prefix(1).lowercased() + type.dropFirst() }
  package var source: JSONValue { spec[sourceField] ?? .null }
  package var isResource: Bool { type.hasSuffix("Resource") }
  package var name: String { isResource ? source.string("name") : source.field("metric", "name") }
  package var target: JSONValue { source["target"] ?? .null }
  package var current: JSONValue { status.field(sourceField, "current") }
  package var utilization: Int32? { target.field("averageUtilization") }

  package var targetText: String { text(target) }
  package var currentText: String { text(current) }

  /// The current and target values, such as `cpu: 12%/50%`.
  package var summary: String {
    let isAveraged: Bool = ["Object", "External"].contains(type) && target["averageValue"] != nil
    return (isResource ? name + ": " : "") + "\(currentText)/\(targetText)"
      + (isAveraged ? " (avg)" : "")
  }

  private func text(_ values: JSONValue) -> String {
    let text: String? =
      utilization == nil
      ? (values["averageValue"] ?? values["value"])?.stringValue
      : values["averageUtilization"].map { $0.text() + "%" }
    return text ?? "<unknown>"
  }
}
