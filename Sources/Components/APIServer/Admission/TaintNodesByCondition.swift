import KubeAPI

/// Taints a new node as not ready, which keeps pods off it until it reports Ready.
struct TaintNodesByCondition: AdmissionPlugin {
  func handles(_ operation: AdmissionReview.Operation, _ kind: ResourceKind) -> Bool {
    operation == .create && kind == .node
  }

  func admit(_ review: inout AdmissionReview, _ call: Call, _ server: APIServer) -> Outcome? {
    let taint: Taint = Taint(key: Taint.notReady, effect: "NoSchedule")
    guard var node: Node = review.object.node,
      !node.spec.taints.contains(where: { $0.matches(taint) })
    else { return nil }
    node.spec.taints.append(taint)
    review.object = node.boxed
    return nil
  }
}
