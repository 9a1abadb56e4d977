import Engine
import KubeAPI

/// What a pod's STATUS column means.
package enum PodHealth: Sendable {
  case ready, notReady, completed, starting, terminating, failing

  package init(status: String, isReady: Bool) {
    switch status {
    case "Running": self = isReady ? .ready : .notReady
    case "Completed", "Succeeded": self = .completed
    case "Pending", "ContainerCreating", "PodInitializing": self = .starting
    case "Terminating": self = .terminating
    // `Init:0/2` is progress; `Init:Error` is not.
    default: self = status.hasPrefix("Init:") && status.contains("/") ? .starting : .failing
    }
  }
}

extension Pod {
  /// Whether it is ready, and not being deleted.
  package var isUp: Bool { isActive && isReady }
}

extension World {
  /// A drain leaves the pods of DaemonSets and the static ones, but not the system's others.
  package func podsThatADrainEvicts(from node: String) -> Int {
    objects(.pod).count { object in
      guard let pod = object.pod, pod.spec.nodeName == node, pod.isActive else { return false }
      return !["DaemonSet", "Node"].contains(pod.metadata.controller?.kind)
    }
  }
}
