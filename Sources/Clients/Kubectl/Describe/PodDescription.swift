import Basics
import KubeAPI

/// `describe pod`.
extension DescriptionText {
  mutating func pod(_ pod: Pod, _ now: Timestamp) {
    let (spec, status) = (pod.spec, pod.status)
    field("Name", pod.metadata.name)
    field("Namespace", pod.metadata.namespace)
    if let priority = spec.priority { field("Priority", String(priority)) }
    fieldIfAny("Priority Class Name", spec.priorityClassName)
    fieldIfAny("Runtime Class Name", spec.carried["runtimeClassName"]?.stringValue)
    fieldIfAny("Service Account", spec.serviceAccountName)
    field("Node", spec.nodeName.isEmpty ? "<none>" : spec.nodeName + "/" + status.hostIP)
    if status.startTime != nil { field("Start Time", status.startTime.rfc1123Z) }
    pairs("Labels", pod.metadata.labels)
    annotations("Annotations", pod.metadata.annotations)
    let hasEnded = status.isFinished
    if let deleted = pod.metadata.deletionTimestamp, !hasEnded {
      field("Status", "Terminating (lasts \((now - deleted).humanDuration))")
      field("Termination Grace Period", "\(pod.metadata.deletionGracePeriodSeconds ?? 0)s")
    } else {
      field("Status", status.phase.text)
    }
    fieldIfAny("Reason", status.reason)
    fieldIfAny("Message", status.message)
    seccompProfile(spec.carried["securityContext"], depth: 0, ofFile: 0)
    field("IP", status.podIP)
    addresses(status)
    if let owner = pod.metadata.controller { field("Controlled By", owner.kind + "/" + owner.name) }
    fieldIfAny("NominatedNodeName", status.nominatedNodeName)
    if let resources = spec.json["resources"] {
      line(0, "Resources:")
      quantities("Limits", resources.field("limits"), depth: 1)
      quantities("Requests", resources.field("requests"), depth: 1)
    }
    if !spec.initContainers.isEmpty {
      containers(
        "Init Containers", spec.initContainers, status.initContainerStatuses, of: pod, indent: "")
    }
    containers("Containers", spec.containers, status.containerStatuses, of: pod, indent: "")
    if !spec.ephemeralContainers.isEmpty {
      let statuses = status.carried["ephemeralContainerStatuses"]?.arrayValue ?? []
      containers(
        "Ephemeral Containers", spec.ephemeralContainers, statuses.map(ContainerStatus.init(json:)),
        of: pod, indent: "")
    }
    conditions(pod)
    volumes(spec.volumes, indent: "")
    field("QoS Class", status.qosClass.isEmpty ? "BestEffort" : status.qosClass)
    pairs("Node-Selectors", spec.nodeSelector)
    tolerations("Tolerations", spec.tolerations)
    spread(spec.topologySpreadConstraints, depth: 0)
  }

  private mutating func addresses(_ status: PodStatus) {
    var addresses = status.carried["podIPs"]?.arrayValue?.compactMap { $0["ip"]?.stringValue } ?? []
    if addresses.isEmpty, !status.podIP.isEmpty { addresses = [status.podIP] }
    guard !addresses.isEmpty else { return field("IPs", "<none>") }
    line(0, "IPs:")
    for address in addresses { field("IP", address, depth: 1) }
  }

  private mutating func conditions(_ pod: Pod) {
    if !pod.spec.readinessGates.isEmpty {
      line(0, "Readiness Gates:")
      line(1, "Type\tStatus")
      for gate in pod.spec.readinessGates {
        line(1, "\(gate) \t\(pod.status.conditions[gate]?.status ?? "<none>") ")
      }
    }
    guard !pod.status.conditions.isEmpty else { return }
    line(0, "Conditions:")
    line(1, "Type\tStatus")
    for condition in pod.status.conditions { line(1, "\(condition.type) \t\(condition.status) ") }
  }

  /// The pod template of a Deployment, a ReplicaSet or an earlier revision.
  mutating func template(_ template: PodTemplateSpec) {
    let spec = template.spec
    line(0, "Pod Template:")
    pairs("  Labels", template.metadata.labels)
    if !template.metadata.annotations.isEmpty {
      annotations("  Annotations", template.metadata.annotations)
    }
    if !spec.serviceAccountName.isEmpty {
      field("Service Account", spec.serviceAccountName, depth: 1)
    }
    if !spec.initContainers.isEmpty {
      containers("Init Containers", spec.initContainers, [], of: nil, indent: "  ")
    }
    containers("Containers", spec.containers, [], of: nil, indent: "  ")
    volumes(spec.volumes, indent: "  ")
    spread(spec.topologySpreadConstraints, depth: 1)
    if !spec.priorityClassName.isEmpty {
      field("Priority Class Name", spec.priorityClassName, depth: 1)
    }
    pairs("  Node-Selectors", spec.nodeSelector)
    tolerations("  Tolerations", spec.tolerations)
  }
}
