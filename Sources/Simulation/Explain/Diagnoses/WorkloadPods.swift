import Basics
import Engine
import Inspection
import KubeAPI

/// A workload's pods, as etcd has them.
struct WorkloadPods {
  let workload: Workload
  let wanted: Int
  /// Of a Deployment, those of its newest ReplicaSet.
  let own: [Pod]
  /// Those of a Deployment's other ReplicaSets.
  let old: [Pod]
  let live: [Pod]

  init(_ workload: Workload, in world: World) {
    let namespace = workload.key.namespace
    let sets = world.objects(.replicaSet, in: namespace).map(\.metadata).filter {
      workload.reference.kind == .deployment && $0.controller?.uid == workload.metadata.uid
    }
    let newest = sets.max { $0.deploymentRevision ?? 0 < $1.deploymentRevision ?? 0 }
    let creator = (newest ?? workload.metadata).uid
    let all = world.objects(.pod, in: namespace).compactMap(\.pod)
    self.workload = workload
    wanted = Int(workload.desired ?? 1)
    own = all.filter { $0.metadata.controller?.uid == creator }
    old = all.filter { pod in
      // No rollout waits for a pod that has ended, unless that is being deleted.
      (pod.isActive || pod.metadata.deletionTimestamp != nil)
        && sets.contains { $0.uid != creator && pod.metadata.controller?.uid == $0.uid }
    }
    live = own.filter(\.isActive)
  }

  var unready: [Pod] { live.filter { !$0.isReady } }

  /// How many its controller has yet to replace.
  var outdated: Int {
    workload.reference.kind == .deployment
      ? old.count : max(Int(workload.progress?.outdated ?? 0), 0)
  }

  private var noun: String { old.isEmpty ? "pod" : "new pod" }

  var text: String { "it has \(live.count) of \(counted(wanted, noun))" }

  var shortage: String {
    live.isEmpty ? "it has no \(noun)" : "it has only \(live.count) of \(counted(wanted, noun))"
  }

  func text(notReady count: Int) -> String {
    guard live.count > 1 else { return "its \(noun) is not ready" }
    return "\(count) of \(counted(live.count, noun)) \(count == 1 ? "is" : "are") not ready"
  }
}

extension Pod {
  var isFailing: Bool { PodHealth(status: PodSummary(self).status, isReady: false) == .failing }
}
