import Basics
import Inspection
import KubeAPI

extension Obstacle {
  /// Why pods have not left a node that is lost, or is being drained.
  package enum Eviction: Sendable, Equatable {
    case runtimeNotReported(Component, timeout: Span)
    case stillReady(node: String)
    case notTainted(isThrottled: Bool)
    case underWay
    case notCordoned
    /// With kubectl's name for such pods.
    case refusedByKubectl(pods: String)
    case severalBudgets(pod: String)
    case budgetNotCounted
    case notAsked(Int, of: Int)
    /// The workload's template has a `nodeName`.
    case namesNode(workload: String, node: String)
    case toleratesCordon(workload: String)
    case terminating(Int)
  }
}

extension Obstacle.Eviction: OneClause {
  package var long: String {
    switch self {
    case .runtimeNotReported(let runtime, let timeout):
      "\(runtime.long), but the kubelet waits \(timeout.brief) before reporting it"
    case .stillReady(let node): "\(node) still counts as Ready"
    case .notTainted(isThrottled: false): "the node has no NoExecute taint yet"
    case .notTainted(isThrottled: true):
      "the node has no NoExecute taint: evictions are throttled while much of its zone is down"
    case .underWay: "the pod's eviction has not gone through yet"
    case .notCordoned: "the node is not cordoned, so no drain is in progress"
    case .refusedByKubectl(let pods): "kubectl cannot delete \(pods)"
    case .severalBudgets(let pod): "pod \(pod) has more than one disruption budget"
    case .budgetNotCounted: "its pods have not been counted yet"
    case .notAsked(let count, let all): "\(count) of \(all) pods have not been evicted"
    case .namesNode(let workload, let node):
      "the pods of \(workload) are created with nodeName \(node), so they pass no scheduler, and a cordon does not keep them out"
    case .toleratesCordon(let workload):
      "the pods of \(workload) tolerate the taint of a cordon, so it does not keep them out"
    case .terminating(let count): "the drain is waiting for \(counted(count, "terminating pod"))"
    }
  }
}
