import Engine
import KubeAPI

/// How many pods a workload wants, and how many it has. The Pods pane and the chart both show these.
package struct WorkloadCount: Sendable, Equatable {
  package let reference: ObjectReference
  package private(set) var desired: Int
  /// The ready pods according to etcd, or the completions of a Job.
  package private(set) var ready: Int = 0
  /// The ready pods that do not run, as when their machines are off.
  package private(set) var dead: Int = 0

  static let kinds: [ResourceKind] = [
    .deployment, .statefulSet, .daemonSet, .replicaSet, .replicationController, .job,
  ]

  /// The wanted pods that are ready and alive.
  package var working: Int { min(ready - dead, desired) }

  /// In the order of the owners, and then of the pods.
  static func all(_ facts: ClusterFacts, owners: [APIObject], pods: [APIObject]) -> [WorkloadCount]
  {
    let world = facts.world
    var counts = owners.map { WorkloadCount($0, in: world) }
    var places = Dictionary(owners.enumerated().map { ($1.reference, $0) }) { first, _ in first }
    for object in pods {
      guard let pod = object.pod else { continue }
      let owner = world.workload(of: object)
      let isTerminating = pod.metadata.deletionTimestamp != nil
      if places[owner] == nil {
        // A pod without a workload, or one whose workload is gone, stands for itself.
        places[owner] = counts.count
        let isWanted = owner.kind == .pod && !isTerminating && pod.status.phase != .succeeded
        counts.append(WorkloadCount(owner, desired: isWanted ? 1 : 0))
      }
      guard let place = places[owner], pod.isReady, !isTerminating, owner.kind != .job else {
        continue
      }
      counts[place].ready += 1
      if !facts.isWorking(pod), !world.isPlanted(.chartTrustsStatus) { counts[place].dead += 1 }
    }
    return counts
  }

  private init(_ reference: ObjectReference, desired: Int) {
    self.reference = reference
    self.desired = desired
  }

  private init(_ object: APIObject, in world: World) {
    self.init(object.reference, desired: object.desiredPods)
    if let job: Job = object.view() { ready = world.completions(of: job) }
    // A DaemonSet's controller creates its pods before it reports how many it wants.
    if object.kind == .daemonSet, desired == 0 {
      desired = world.pods(of: reference).count { $0.metadata.deletionTimestamp == nil }
    }
  }
}

extension ClusterFacts {
  /// One for each of the user's workloads, and for each pod that has none.
  package var workloads: [WorkloadCount] {
    WorkloadCount.all(self, owners: world.topWorkloads, pods: world.userObjects(.pod))
  }
}

extension World {
  /// The user's workloads that no other workload owns.
  var topWorkloads: [APIObject] {
    WorkloadCount.kinds.flatMap(userObjects).filter { workload(of: $0) == $0.reference }
  }
}

extension APIObject {
  /// For a Job, its completions.
  var desiredPods: Int {
    // The commonest kind needs no JSON.
    if let deployment { return Int(deployment.spec.replicas ?? 1) }
    let json = json()
    func number(_ part: String, _ field: String) -> Int? {
      json[part]?[field]?.integerValue.map(Int.init)
    }
    return switch kind {
    case .daemonSet: number("status", "desiredNumberScheduled") ?? 0
    case .job: number("spec", "completions") ?? number("spec", "parallelism") ?? 1
    default: number("spec", "replicas") ?? 1
    }
  }
}
