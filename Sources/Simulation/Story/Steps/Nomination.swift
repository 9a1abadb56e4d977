import KubeAPI

// The scheduler nominates a node for a pod whose volumes have yet to be bound, and binds the pod later.
extension ObjectChange {
  /// Nil unless it nominates a node for a pod with claims.
  var nominatedNode: String? {
    guard let old = before?.pod, let new = after?.pod, !new.claims.isEmpty else { return nil }
    let node = new.status.nominatedNodeName
    return node.isEmpty || node == old.status.nominatedNodeName ? nil : node
  }

  /// Why the scheduler binds a pod only now; nil if it has not waited for volumes.
  var reasonForLateBinding: Clause? {
    guard let old = before?.pod, !old.claims.isEmpty, !old.status.nominatedNodeName.isEmpty else {
      return nil
    }
    return Clause(one: "its claims have their volumes", several: "their claims have their volumes")
  }
}

extension Step {
  /// Whether the scheduler has picked a node, and has yet to bind the pod to it.
  package var onlyNominates: Bool { grounds?.written?.nominatedNode != nil }
}
