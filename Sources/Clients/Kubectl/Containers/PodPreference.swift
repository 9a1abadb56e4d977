import Basics
import KubeAPI

/// kubectl's two orders for choosing one of a workload's pods (util/podutils).
enum PodPreference: Sendable {
  /// For `exec`, `attach` and `port-forward`: the reverse of `ActivePods`.
  case mostActive
  /// For `logs`: `ByLogging`.
  case longestLog

  /// The best pod comes first. Equal pods keep their order.
  func sorted(_ pods: [Pod]) -> [Pod] {
    let ranked = pods.map { (pod: $0, rank: rank(of: $0)) }
    return ranked.sorted { $0.rank.lexicographicallyPrecedes($1.rank) }.map(\.pod)
  }

  /// The criteria in order of weight. Less is better.
  private func rank(of pod: Pod) -> [Int64] {
    let ready = pod.status.conditions.first { $0.type == "Ready" && $0.status == "True" }
    var rank: [Int64] = [
      pod.spec.nodeName.isEmpty ? 1 : 0,
      self.rank(ofPhase: pod.status.phase),
      ready == nil ? 1 : 0,
    ]
    if self == .mostActive { rank.append(-Self.order(of: pod.metadata.deletionTimestamp)) }
    rank.append(Self.order(of: ready?.lastTransitionTime))
    rank += Self.restarts(of: pod).map { self == .mostActive ? $0 : -$0 }
    rank.append(Self.order(of: pod.metadata.creationTimestamp))
    return rank
  }

  /// A finished pod has a log, but nothing to attach to.
  private func rank(ofPhase phase: PodPhase) -> Int64 {
    switch phase {
    case .running: 0
    case .unknown: 1
    case .pending: 2
    default: self == .longestLog ? 0 : 2
    }
  }

  /// A client sees whole seconds. A missing time comes last.
  private static func order(of time: Timestamp?) -> Int64 {
    time?.truncatedToSeconds.microseconds ?? .max
  }

  /// The most restarts of a container, and of a sidecar.
  private static func restarts(of pod: Pod) -> [Int64] {
    let names = pod.spec.initContainers.filter(\.isSidecar).map(\.name)
    let sidecars = pod.status.initContainerStatuses.filter { names.contains($0.name) }
    return [pod.status.containerStatuses, sidecars].map { Int64($0.map(\.restartCount).max() ?? 0) }
  }
}
