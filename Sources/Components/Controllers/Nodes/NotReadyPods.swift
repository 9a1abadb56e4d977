import Basics
import ControllerRuntime
import KubeAPI

/// Marks the pods of not-ready nodes as not ready.
extension NodeLifecycleController {
  /// Handles a pod change: marks the pod not ready if its node is not ready.
  func noticePod(_ pod: Pod, _ context: inout ControllerContext) {
    if isToBeMarked(pod) { context.enqueue(pod.reference) }
  }

  /// A retry asks again, because the node may have come back (`processPod`).
  func isToBeMarked(_ pod: Pod) -> Bool {
    guard !pod.spec.nodeName.isEmpty, let ready = health[pod.spec.nodeName]?.ready else {
      return false
    }
    return !NodeReadiness(ready).isReady && pod.mayBeReady
  }

  /// `MarkPodsNotReady`: takes the node's pods out of the endpoints at once.
  mutating func markPodsNotReady(_ node: String, _ context: inout ControllerContext) {
    toRetry.remove(node)
    for (_, object) in context[.pod].onNode(node) {
      guard let pod = object.pod, pod.mayBeReady else { continue }
      context.callUnkeyed(
        .update(notReady(pod, context.time.wall), .status), step: Step.podStatus)
    }
  }

  func notReady(_ pod: Pod, _ now: Timestamp) -> Pod {
    var copy = pod
    guard let at = copy.status.conditions.firstIndex(where: { $0.type == "Ready" }) else {
      return copy
    }
    copy.status.conditions[at].status = "False"
    copy.status.conditions[at].lastTransitionTime = now.truncatedToSeconds
    return copy
  }

  mutating func podAnswered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    if let object = response.object {
      context.event(
        object, type: "Warning", reason: "NodeNotReady", message: "Node is not ready")
      return .ok
    }
    guard let refusal = response.refusal, !refusal.isNotFound else { return .ok }
    if call.key == nil, let node = context.get(call.target.key, as: Pod.self)?.spec.nodeName {
      toRetry.insert(node)
    }
    return .retry(refusal.message)
  }
}

extension Pod {
  /// Its Ready condition is True or Unknown.
  fileprivate var mayBeReady: Bool {
    status.conditions["Ready"].map { $0.status != "False" } ?? false
  }
}
