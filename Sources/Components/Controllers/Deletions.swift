import Basics
import ControllerRuntime
import KubeAPI

// When the controllers will delete an object, and when they remove their finalizers.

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
