import Basics
import KubeAPI

/// The pod that a DaemonSet wants, and the nodes that it wants it on.
struct DaemonTemplate: Sendable {
  let hash: String
  let minReadySeconds: Int32
  /// Whether an update starts the new pod before it stops the old one.
  let surges: Bool
  private let prototype: Pod
  private let affinity: RequiredNodeAffinity

  init(_ set: DaemonSet, hash: String) {
    self.hash = hash
    minReadySeconds = set.minReadySeconds
    surges = set.isRollingUpdate && (set.maxSurge.scaled(of: 1, roundUp: true) ?? 0) > 0
    var pod: Pod = Pod(from: set.template, controller: set.object)
    pod.metadata.labels[ControllerRevision.podLabel] = hash
    pod.metadata.labels["pod-template-generation"] =
      set.metadata.annotations[DaemonSet.generationAnnotation]
    let tolerated: [String] = [
      Taint.notReady, Taint.unreachable, Taint.diskPressure, Taint.memoryPressure,
      Taint.pidPressure, Taint.unschedulable,
    ]
    for key in tolerated + (pod.spec.hostNetwork ? [Taint.networkUnavailable] : []) {
      var toleration: Toleration = Toleration()
      toleration.key = key
      toleration.operatorName = "Exists"
      toleration.effect =
        key == Taint.notReady || key == Taint.unreachable ? "NoExecute" : "NoSchedule"
      pod.spec.tolerations.removeAll {
        $0.key == key && $0.effect == toleration.effect && $0.operatorName == "Exists"
      }
      pod.spec.tolerations.append(toleration)
    }
    prototype = pod
    affinity = RequiredNodeAffinity(pod.spec)
  }

  /// Whether the node should get a pod, and whether it may keep one that it has.
  func fit(_ node: Node) -> (wantsPod: Bool, keepsPod: Bool) {
    let name: String = node.metadata.name
    guard prototype.spec.nodeName.isEmpty || prototype.spec.nodeName == name,
      affinity.matches(node.metadata.labels, name: name)
    else { return (false, false) }
    let untolerated: [Taint] = node.spec.taints.filter { taint in
      taint.effect != "PreferNoSchedule"
        && !prototype.spec.tolerations.contains { $0.tolerates(taint) }
    }
    return (untolerated.isEmpty, !untolerated.contains { $0.effect == "NoExecute" })
  }

  /// A pod that the scheduler can place only on this node.
  func pod(for node: String) -> Pod {
    var term: NodeSelectorTerm = NodeSelectorTerm()
    term.matchFields = [
      SelectorRequirement(key: "metadata.name", operatorName: "In", values: [node])
    ]
    var affinity: Affinity = prototype.spec.affinity ?? Affinity()
    affinity.nodeAffinity = affinity.nodeAffinity ?? NodeAffinity()
    affinity.nodeAffinity?.required = [term]
    var pod: Pod = prototype
    pod.spec.affinity = affinity
    return pod
  }

  /// The node that a daemon pod is on, or is meant for.
  static func node(of pod: Pod) -> String? {
    guard pod.spec.nodeName.isEmpty else { return pod.spec.nodeName }
    return pod.spec.affinity?.nodeAffinity?.required?.first?.matchFields.first?.values.first
  }
}
