import Engine
import KubeAPI

/// What a pod's STATUS column means.
package enum PodHealth: Sendable {
  case ready, notReady, completed, starting, terminating, failing

  package init(status: PodSummary.Status, isReady: Bool) {
    switch status {
    case .running: self = isReady ? .ready : .notReady
    case .completed, .succeeded: self = .completed
    case .pending, .containerCreating, .podInitializing, .initializing: self = .starting
    case .terminating: self = .terminating
    case .schedulingGated, .notReady, .failed, .evicted, .unknown, .error, .oomKilled,
      .crashLoopBackOff, .containerStatusUnknown, .errImagePull, .imagePullBackOff,
      .createContainerConfigError, .startError, .containerCannotRun, .initContainer, .other:
      self = .failing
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
