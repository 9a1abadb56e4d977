import KubeAPI

/// `describe hpa`.
extension DescriptionText {
  mutating func autoscaler(_ autoscaler: HorizontalPodAutoscaler) {
    metadataHeader(autoscaler.metadata, isNamespaced: true)
    field("CreationTimestamp", autoscaler.metadata.creationTimestamp.rfc1123Z)
    field("Reference", "\(autoscaler.targetKind)/\(autoscaler.targetName)")
    field("Metrics", "( current / target )")
    for metric in autoscaler.metrics {
      let amount: JSONValue? = metric.utilization == nil ? nil : metric.current["averageValue"]
      let current: String = metric.currentText + (amount.map { " (\($0.goText))" } ?? "")
      field(Self.title(of: metric), "\(current) / \(metric.targetText)", depth: 1)
    }
    field("Min replicas", String(autoscaler.minReplicas))
    field("Max replicas", String(autoscaler.maxReplicas))
    if let behavior: JSONValue = autoscaler.spec["behavior"] {
      line(0, "Behavior:")
      for direction in ["Up", "Down"] {
        scalingRules(direction, behavior.field("scale" + direction))
      }
    }
    field(
      "\(autoscaler.targetKind) pods",
      "\(autoscaler.currentReplicas) current / \(autoscaler.desiredReplicas) desired")
    guard !autoscaler.conditions.isEmpty else { return }
    line(0, "Conditions:")
    heading("Type\tStatus\tReason\tMessage")
    for condition in autoscaler.conditions {
      line(1, "\(condition.type)\t\(condition.status)\t\(condition.reason)\t\(condition.message)")
    }
  }

  private static func title(of metric: AutoscalingMetric) -> String {
    if metric.isResource {
      let container: String = metric.source["container"].map { " of container " + $0.text() } ?? ""
      return "resource \(metric.name)\(container) on pods"
        + (metric.utilization == nil ? "" : "  (as a percentage of request)")
    }
    if metric.type == "Pods" { return "\"\(metric.name)\" on pods" }
    let object: String =
      metric.source["describedObject"].map { " on \($0.string("kind"))/\($0.string("name"))" } ?? ""
    let measure: String = metric.target["averageValue"] == nil ? "value" : "average value"
    return "\"\(metric.name)\"\(object) (target \(measure))"
  }

  private mutating func scalingRules(_ direction: String, _ rules: JSONValue) {
    line(1, "Scale \(direction):")
    if let window: JSONValue = rules["stabilizationWindowSeconds"] {
      line(2, "Stabilization Window: \(window.text()) seconds")
    }
    line(2, "Select Policy: " + rules.string("selectPolicy"))
    line(2, "Policies:")
    for policy in rules.items("policies") {
      let (value, period): (Int32, Int32) = (policy.field("value"), policy.field("periodSeconds"))
      line(3, "- Type: \(policy.string("type"))\tValue: \(value)\tPeriod: \(period) seconds")
    }
  }
}
