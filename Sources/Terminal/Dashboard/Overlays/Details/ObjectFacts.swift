import Engine
import Explain
import Inspection
import KubeAPI
import Screens
import TerminalCore

/// The summary fields that `kubectl describe` starts with, for kinds other than nodes and pods.
extension DetailLines {
  func factLines(of object: APIObject) -> [SheetLine] {
    switch object.kind {
    case .deployment: object.deployment.map { Self.deploymentLines($0) } ?? []
    case .replicaSet: object.replicaSet.map { Self.replicaSetLines($0) } ?? []
    case .service: object.service.map { serviceLines($0) } ?? []
    case .ingress: Ingress(object).lines
    case .networkPolicy: Self.policyLines(NetworkPolicy(object))
    case .horizontalPodAutoscaler: Self.autoscalerLines(HorizontalPodAutoscaler(object))
    default: object.workload.map(Self.workloadLines) ?? []
    }
  }

  private static func deploymentLines(_ deployment: Deployment) -> [SheetLine] {
    let (spec, status) = (deployment.spec, deployment.status)
    let wanted = spec.replicas ?? 0
    let isWhole = status.updatedReplicas >= wanted && status.availableReplicas >= wanted
    let (less, more) = (spec.maxUnavailable?.text ?? "0", spec.maxSurge?.text ?? "0")
    let rolling =
      spec.strategyType == "RollingUpdate" ? ": \(less) max unavailable, \(more) max surge" : ""
    let fields: [SheetLine] = [
      .field(
        "Replicas",
        "\(wanted) desired, \(status.updatedReplicas) updated, \(status.replicas) total, "
          + "\(status.availableReplicas) available, \(status.unavailableReplicas) unavailable",
        isWhole ? .ok : .warn),
      .field("Strategy", spec.strategyType + rolling),
      .field("Selector", spec.selector?.text ?? "none"),
    ]
    return fields + containerLines(spec.template.spec) + conditionLines(status.conditions)
  }

  private static func replicaSetLines(_ set: ReplicaSet) -> [SheetLine] {
    let (wanted, status) = (set.spec.replicas ?? 0, set.status)
    let fields: [SheetLine] = [
      .field(
        "Replicas",
        "\(status.replicas) current, \(wanted) desired, \(status.readyReplicas) ready",
        status.readyReplicas >= wanted ? .ok : .warn),
      .field("Selector", set.spec.selector?.text ?? "none"),
    ]
    return fields + containerLines(set.spec.template.spec) + conditionLines(status.conditions)
  }

  private func serviceLines(_ service: Service) -> [SheetLine] {
    let selector = LabelSelector(matchLabels: service.spec.selector)
    let row = NetworkStatus(timeline.world, RowFilter(service.key.text))
      .service(.object(.service, service.key))
    var lines: [SheetLine] = [
      .field("Type", service.spec.type),
      .field("IP", service.spec.clusterIP.isEmpty ? "none" : service.spec.clusterIP),
      .field("Selector", selector.isEmpty ? "none" : selector.text),
    ]
    for port in service.spec.ports {
      let node = port.nodePort == 0 ? "" : ", on every node \(port.nodePort)"
      lines.append(
        .field("Port", "\(port.port)/\(port.protocolName) to \(port.targetPort.text)\(node)"))
    }
    lines += NetworkPolicyDiagnosis(timeline.world).ingressRules(protecting: service).map {
      .field("Policy", $0)
    }
    guard let row else { return lines }
    let figures = row.endpoints == 0 ? "none" : "\(row.ready) of \(row.endpoints) ready"
    return lines + [.field("Endpoints", figures, row.ready == 0 ? .error : .text)]
  }

  /// A pod's containers, each with the source of its simulated behavior.
  func containerLines(of pod: Pod) -> [SheetLine] {
    var lines: [SheetLine] = []
    for (index, container) in (pod.spec.initContainers + pod.spec.containers).enumerated() {
      let label: String = index < pod.spec.initContainers.count ? "Init" : "Container"
      lines.append(.field(label, "\(container.name): \(container.image)"))
      if let source: String = timeline.world.behaviorSource(ofContainer: container.name, in: pod) {
        lines.append(.field("Behavior", source))
      }
    }
    return lines
  }

  static func containerLines(_ spec: PodSpec) -> [SheetLine] {
    spec.containers.map { .field("Container", "\($0.name): \($0.image)") }
  }

  /// The conditions of a pod or workload, or no lines if it has none.
  static func conditionLines(_ conditions: [Condition]) -> [SheetLine] {
    guard !conditions.isEmpty else { return [] }
    var lines: [SheetLine] = [SheetLine(""), .heading("Conditions")]
    for condition in conditions {
      lines.append(
        SheetLine([
          TextRun("  " + padded(condition.type, 26), .dim),
          TextRun("  \(condition.status)", condition.status == "True" ? .ok : .warn),
          TextRun("  \(condition.reason)  \(condition.message)", .dim),
        ]))
    }
    return lines
  }
}
