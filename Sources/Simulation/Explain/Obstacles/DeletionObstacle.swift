import Engine
import Inspection
import KubeAPI

extension Obstacle {
  /// Why an object that is deleted, or is to be evicted, is still there.
  package enum Deletion: Sendable, Equatable {
    case notRequested
    case finalizers([String])
    /// With a list such as `2 pods, 1 configmap`.
    case namespaceNotEmpty(String)
    case nodeGone
    /// The kubelet cannot answer, as the clause says. `isKubelet` tells whether that names it.
    case unconfirmed(pod: String, node: String, problem: String, isKubelet: Bool)
    case runtimeDown(problem: String)
    /// Its containers have not been told to stop.
    case notStopped(node: String)
    /// With a clause, if the pod was preempted.
    case stopping(graceSeconds: Int, preemption: String?)
    case budget(String)
  }
}

extension Obstacle.Deletion: ObstacleWords {
  package var short: String {
    switch self {
    case .notRequested: "it has not been deleted"
    case .finalizers(let names): "it waits for the finalizer \(names.joined(separator: ", "))"
    case .namespaceNotEmpty(let content): "it still contains " + content
    case .nodeGone: "its node no longer exists"
    case .unconfirmed(let pod, _, let problem, _): "\(pod) is Terminating, but \(problem)"
    case .runtimeDown(let problem): problem
    case .notStopped: long
    case .stopping(_, let preemption):
      preemption == nil ? "containers are still stopping" : "a preempted pod is still stopping"
    case .budget(let name): "the disruption budget \(name) allows no eviction"
    }
  }

  package var long: String {
    switch self {
    case .notRequested: "it has not been deleted"
    case .finalizers(let names):
      "the deletion is waiting for finalizer \(names.joined(separator: ", "))"
    case .namespaceNotEmpty(let content): "the namespace still contains " + content
    case .nodeGone: "the pod's node no longer exists, so the pod is waiting for garbage collection"
    case .unconfirmed(_, _, let problem, let isKubelet):
      "\(problem), so \(isKubelet ? "it" : "its kubelet") cannot confirm the deletion"
    case .runtimeDown(let problem): "\(problem), so the kubelet cannot stop the containers"
    case .notStopped(let node): "the kubelet on \(node) has yet to stop the containers"
    case .stopping(let seconds, let preemption):
      "the containers are still stopping (grace period \(seconds)s)"
        + (preemption.map { " after " + $0 } ?? "")
    case .budget(let name): "disruption budget \(name) allows no eviction"
    }
  }

  package var claims: [Claim] { [] }

  package var advice: Advice? {
    switch self {
    case .unconfirmed(_, let node, _, _):
      "Bring \(node) back, delete the node, or force-delete the pod"
    case .notRequested, .finalizers, .namespaceNotEmpty, .nodeGone, .runtimeDown, .notStopped,
      .stopping,
      .budget:
      nil
    }
  }
}
