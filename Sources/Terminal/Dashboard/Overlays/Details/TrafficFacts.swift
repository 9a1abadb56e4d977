import Engine
import KubeAPI
import Screens
import TerminalCore

/// The details of Ingresses, NetworkPolicies and autoscalers.
extension DetailLines {

  static func policyLines(_ policy: NetworkPolicy) -> [SheetLine] {
    let pods: String = policy.podSelector.isEmpty ? "all in its namespace" : policy.podSelector.text
    var lines: [SheetLine] = [.field("Pods", pods)]
    for direction in NetworkPolicy.Direction.allCases.reversed() where policy.affects(direction) {
      lines += policy.ruleLines(direction).map { .field(direction.policyType, $0) }
    }
    return lines
  }

  static func autoscalerLines(_ autoscaler: HorizontalPodAutoscaler) -> [SheetLine] {
    let fields: [SheetLine] = [
      .field("Target", "\(autoscaler.targetKind) \(autoscaler.targetName)"),
      .field(
        "Replicas",
        "\(autoscaler.currentReplicas) current, \(autoscaler.desiredReplicas) desired, "
          + "\(autoscaler.minReplicas) to \(autoscaler.maxReplicas) allowed"),
    ]
    let metrics: [SheetLine] = autoscaler.metrics.map {
      .field("Metric", "\($0.name) \($0.currentText), target \($0.targetText)")
    }
    return fields + metrics + autoscaler.conditions.map { .field("Status", $0.message) }
  }
}
