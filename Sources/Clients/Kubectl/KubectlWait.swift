import KubeAPI

/// What a command waits for the cluster to do.
package enum KubectlWait: Sendable, Equatable {
  /// The API server has refused to evict a pod, for the reason that it gives.
  case eviction(pod: String, refusal: String?)
  /// The first object that still exists, and how many come after it.
  case deletion(ObjectReference, others: Int)
  case creation
  case condition(ObjectReference, type: String, status: String)
  case field(ObjectReference)
  case rollout(ObjectReference)
  /// Something else that the cluster has to do first.
  case other

  /// Completes "waiting for".
  package var text: String {
    switch self {
    case .eviction: "a disruption budget"
    case .deletion(let object, 0): "\(Self.name(object)) to be gone"
    case .deletion(let object, let others): "\(Self.name(object)) and \(others) more to be gone"
    case .creation: "the object to be created"
    case .condition(let object, let type, "true"): "\(Self.name(object)) to be \(type)"
    case .condition(let object, let type, let status): "\(type)=\(status) on \(Self.name(object))"
    case .field(let object): "a field of \(Self.name(object))"
    case .rollout(let object): "\(Self.name(object)) to roll out"
    case .other: "the cluster"
    }
  }

  /// A sentence that says more, if the API server has given one.
  package var detail: String? {
    guard case .eviction(let pod, let refusal?) = self else { return nil }
    return "\(refusal), so \(pod) stays."
  }

  private static func name(_ object: ObjectReference) -> String {
    object.kind.singular + "/" + object.key.name
  }
}
