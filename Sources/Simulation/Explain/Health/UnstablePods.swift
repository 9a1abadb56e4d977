import Basics
import Engine
import Inspection
import KubeAPI
import Kubelet

/// Finds the workloads whose pods may all look ready, and yet do not stay up. The header, NOW and Why
/// all ask this.
package struct UnstablePods {
  package enum Sign: Sendable, Equatable {
    case ailing(PodAilment)
    /// A pod was evicted for its limit, and has been replaced by one like it.
    case evicted(message: String)
  }

  private let world: World

  private static let evictionMemory: Span = .minutes(10)

  package init(_ world: World) { self.world = world }

  package func sign(in workload: ObjectReference) -> Sign? {
    let pods = world.pods(of: workload)
    if let evicted = evictedPod(among: pods) { return .evicted(message: evicted.status.message) }
    let nodes = pods.filter(\.isLive).map(\.spec.nodeName).unique.compactMap(world.host(named:))
    return nodes.lazy.flatMap(ailments).first { found in pods.contains { $0.key == found.pod } }
      .map { .ailing($0.ailment) }
  }

  /// The user's workloads that have a sign. It reads every pod.
  var all: [(workload: ObjectReference, sign: Sign)] {
    let ailing = world.hosts.flatMap(ailments).compactMap { world.object(.pod, $0.pod) }
    let evicted = world.objects(.pod).filter { $0.pod?.wasEvictedForItsLimit == true }
    return (ailing + evicted).filter { !$0.key.isSystemComponent }.map(world.workload(of:)).unique
      .compactMap { workload in sign(in: workload).map { (workload, $0) } }
  }

  private func ailments(on host: Host) -> [(pod: ObjectKey, ailment: PodAilment)] {
    guard let kubelet = world.process(.kubelet, on: host.id), kubelet.isRunning else { return [] }
    return world.kubelets[kubelet.index].ailments(at: world.wallClock(of: host.id))
  }

  private func evictedPod(among pods: [Pod]) -> Pod? {
    pods.last { old in
      old.wasEvictedForItsLimit
        && pods.contains { $0.isLive && $0.metadata.labels == old.metadata.labels }
        && old.metadata.creationTimestamp.map { world.wallClock - $0 < Self.evictionMemory } == true
    }
  }
}

extension UnstablePods.Sign {
  package func clause(about name: String) -> String {
    switch self {
    case .ailing(.restarted(times: 1)): "a container of \(name) has just been restarted"
    case .ailing(.restarted): "the containers of \(name) keep restarting"
    case .ailing(.failsProbe(let kind)): "a container of \(name) is failing its \(kind) probe"
    case .ailing(.beingEvicted): "the kubelet is evicting a pod of \(name)"
    case .evicted(let message): "pods of \(name) are being evicted: \(message)"
    }
  }

  var brief: String {
    switch self {
    case .ailing(.restarted): "restarted"
    case .ailing(.failsProbe): "fails a probe"
    case .evicted, .ailing(.beingEvicted): "evicted"
    }
  }
}
