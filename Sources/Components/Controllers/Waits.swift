import Basics
import ControllerRuntime
import KubeAPI

// What each controller reports that it is waiting for.

extension DeploymentController {
  public func waits(_ context: ControllerContext) -> [ControllerWait] {
    context[.deployment].objects.compactMap { _, object -> ControllerWait? in
      guard let deployment: Deployment = object.deployment else { return nil }
      let desired: Int = Int(deployment.spec.replicas ?? 1)
      let current: Int = Int(
        min(deployment.status.availableReplicas, deployment.status.updatedReplicas))
      guard current < desired else { return nil }
      return ControllerWait(
        object.reference, desired: desired, current: current, unit: "pods updated and available",
        isOverdue: deployment.status.conditions["Progressing"]?.status == "False")
    }
  }
}

extension ReplicaSetController {
  public func waits(_ context: ControllerContext) -> [ControllerWait] {
    context.waitsForReadyPods(of: kind)
  }
}

extension TaintEvictionController {
  public func plannedDeletion(of object: ObjectReference, _ context: ControllerContext) -> Tick? {
    object.kind == .pod ? plans[object.key]?.dueAt : nil
  }
}

extension PodGCController {
  public func plannedDeletion(of object: ObjectReference, _ context: ControllerContext) -> Tick? {
    guard object.kind == .pod,
      let node: String = context.get(object.key, as: Pod.self)?.spec.nodeName, !node.isEmpty,
      context[.node][ObjectKey(name: node)] == nil
    else { return nil }
    return missing.first { $0.node == node }?.askAt ?? nextPass + Self.quarantine
  }

  public func addDeadlines(to list: inout DeadlineList, _ context: ControllerContext) {
    for (node, due) in missing where context[.pod].onNode(node).contains(where: { _ in true }) {
      list.add(
        Deadline(
          .timeout, due: due, ObjectReference(.node, ObjectKey(name: node)),
          "\(name) deletes the pods of missing node \(node)"))
    }
  }
}

extension NamespaceController {
  public func condition(forRemoving finalizer: String) -> String? {
    finalizer == "kubernetes" ? "the namespace is empty" : nil
  }
}

extension GarbageCollectorController {
  public func condition(forRemoving finalizer: String) -> String? {
    switch finalizer {
    case "foregroundDeletion": "its dependents are deleted"
    case "orphan": "its dependents are orphaned"
    default: nil
    }
  }
}

extension ServiceLBController {
  public func condition(forRemoving finalizer: String) -> String? {
    finalizer == "service.kubernetes.io/load-balancer-cleanup"
      ? "its load balancer is deleted" : nil
  }
}
