import KubeAPI

/// The labels and the taint that kubeadm's phase `mark-control-plane` puts on a master's Node.
package struct ControlPlaneMarks: Sendable {
  private static let roleLabel: String = "node-role.kubernetes.io/control-plane"
  private static let balancerLabel: String =
    "node.kubernetes.io/exclude-from-external-load-balancers"

  private var labels: [String] = [ControlPlaneMarks.roleLabel]
  private var taints: [Taint] = []

  /// - Parameter isDedicated: whether load balancers and, if it is tainted, pods keep off the node.
  package init(isDedicated: Bool = true, isTainted: Bool = true) {
    guard isDedicated else { return }
    labels.append(Self.balancerLabel)
    if isTainted { taints.append(Taint(key: Taint.controlPlane, effect: "NoSchedule")) }
  }

  /// Has a kubelet register with the marks, which spares a new master kubeadm's request.
  func add(to config: inout KubeletConfig) {
    for label in labels { config.labels[label] = "" }
    config.registerWithTaints += taints
  }

  /// Nil if the node has them all.
  package func added(to node: Node) -> Node? {
    let newLabels = labels.filter { node.metadata.labels[$0] == nil }
    let newTaints = taints.filter { taint in !node.spec.taints.contains { $0.key == taint.key } }
    if newLabels.isEmpty, newTaints.isEmpty { return nil }
    var marked = node
    for label in newLabels { marked.metadata.labels[label] = "" }
    marked.spec.taints += newTaints
    return marked
  }
}
