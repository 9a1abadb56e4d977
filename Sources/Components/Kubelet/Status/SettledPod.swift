import Basics
import ControllerRuntime
import KubeAPI

/// A pod about which its kubelet has nothing left to tell the API server, as far as it knows.
public struct SettledPod: Sendable {
  public let key: ObjectKey
  public let uid: UID
  /// The newest revision that its watch has brought.
  public let resourceVersion: Int64
  /// The kubelet's own; nil if it has made none.
  public let status: PodStatus?
}

extension Kubelet {
  /// Leaves out static pods, whose mirrors come and go by rules of their own.
  public var settledPods: [SettledPod] { work.settledPods }
}

extension KubeletWork {
  fileprivate var settledPods: [SettledPod] {
    guard runtime.lostAt == nil, !isStatusBatchArmed else { return [] }
    return workers.compactMap { entry -> SettledPod? in
      let worker = entry.value.wrappedValue
      guard worker.isSettled, let cached = pods.store[worker.key],
        cached.metadata.uid == worker.uid
      else { return nil }
      return SettledPod(
        key: worker.key, uid: worker.uid, resourceVersion: cached.resourceVersion,
        status: worker.status.startTime == nil ? nil : worker.status)
    }
  }
}

extension PodWorker {
  fileprivate var isSettled: Bool {
    guard !isStatic, !pod.isMirror, !isGone else { return false }
    let isReporting = isSending || ackedVersion < version || deletion == .requested
    let hasWork = operation != .none || needsSync || isInRelist || syncDue != nil
    let isStopping = state == .terminating && hasWork
    return !isReporting && !isStopping
  }
}
