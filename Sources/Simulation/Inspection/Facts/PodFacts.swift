import KubeAPI

/// What etcd has of a pod, and what its machine does with it. The two are never merged.
package struct PodFacts: Sendable, Hashable {
  package enum Stored: Sendable, CaseIterable {
    /// It has no node yet.
    case unscheduled
    case starting, ready, notReady
    /// A container has exited, and the pod has not succeeded.
    case crashed
    /// It cannot be started, as without its image.
    case failing
    case completed, terminating
    /// There is no such object.
    case absent
  }

  package enum Real: Sendable, CaseIterable {
    /// No container runs, and no kubelet has heard of the pod.
    case unheard
    /// Its kubelet has heard of it, and no container runs.
    case notRunning
    /// Only an init container runs, or some of several containers.
    case partlyRunning
    case running
    /// A container still runs, and has had its signal.
    case stopping
    /// Its machine is off, or gone.
    case off
    /// Its Node was made up, and has no machine to ask.
    case unknown
  }

  package let stored: Stored
  /// kubectl's word for what is stored.
  package let status: PodSummary.Status
  package let real: Real
  /// Whether nothing reaches its machine.
  package let isCutOff: Bool

  package init(stored: Stored, status: PodSummary.Status, real: Real, isCutOff: Bool = false) {
    self.stored = stored
    self.status = status
    self.real = real
    self.isCutOff = isCutOff
  }

  /// Whether it is marked ready, and all its containers run.
  package var isWorking: Bool { stored == .ready && real.isWhole }
  /// Whether it is neither changing nor in trouble.
  package var isSettled: Bool { isWorking || stored == .completed }
  /// Whether a request that is sent to it can arrive at a container.
  package var canAnswer: Bool { (real.hasContainer || real == .unknown) && !isCutOff }
}

extension PodFacts.Real {
  /// Whether any of its containers runs.
  package var hasContainer: Bool {
    self == .partlyRunning || self == .running || self == .stopping
  }

  var isWhole: Bool { self == .running || self == .unknown }
}

extension PodFacts.Stored {
  init(_ pod: Pod, _ summary: PodSummary) {
    self =
      switch PodHealth(status: summary.status, isReady: pod.isReady) {
      // kubectl also prints Completed for a container that exits with 0 again and again.
      case .completed where pod.status.phase == .succeeded || summary.restarts == 0: .completed
      case _ where pod.metadata.deletionTimestamp != nil: .terminating
      case _ where pod.spec.nodeName.isEmpty: .unscheduled
      case _ where pod.isReady: .ready
      case .ready, .notReady: .notReady
      case .starting: .starting
      case .terminating: .terminating
      case .failing, .completed: pod.hasExit ? .crashed : .failing
      }
  }
}

extension Pod {
  fileprivate var hasExit: Bool {
    let sidecars = spec.initContainers.filter(\.isSidecar).map(\.name)
    // Any other init container is meant to end.
    let failedInits = status.initContainerStatuses.filter {
      sidecars.contains($0.name) || !$0.ready
    }
    return (status.containerStatuses + failedInits).flatMap { [$0.state, $0.lastState] }.contains {
      if case .terminated = $0 { true } else { false }
    }
  }
}
