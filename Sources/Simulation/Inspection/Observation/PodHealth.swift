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
  package var isUp: Bool { isLive && status.conditions.isTrue("Ready") }
}
