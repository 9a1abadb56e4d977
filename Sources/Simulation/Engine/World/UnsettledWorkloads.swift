import Basics
import KubeAPI

extension World {
  /// The user's StatefulSets, DaemonSets, ReplicationControllers and Jobs that lack pods, each with
  /// a short status. A Job whose pods are running counts as settled.
  package var unsettledWorkloads: [(workload: ObjectReference, state: String)] {
    let kinds: [ResourceKind] = [.statefulSet, .daemonSet, .replicationController, .job]
    return kinds.filter(activatedKinds.contains).flatMap(userObjects).compactMap { object in
      Self.unsettledState(of: object).map { (object.reference, $0) }
    }
  }

  private static func unsettledState(of object: APIObject) -> String? {
    if let job: Job = object.view() {
      guard job.isInProgress, job.active == 0,
        !["SuccessCriteriaMet", "FailureTarget"].contains(where: job.conditions.isTrue)
      else { return nil }
      return "\(job.succeeded)/\(job.completions ?? 1) complete"
    }
    guard let progress: Workload.Progress = object.workload?.progress, !progress.isComplete else {
      return nil
    }
    // A daemon pod stays on a machine that is off, so its readiness is judged pod by pod.
    let isDaemon: Bool = object.kind == .daemonSet
    let have: Int32 = isDaemon ? progress.current : progress.available
    if have != progress.desired {
      return "\(have)/\(progress.desired) \(isDaemon ? "scheduled" : "available")"
    }
    let status = object.json()["status"]
    // A pod that is being deleted counts as outdated, although it has the newest template.
    if object.kind == .statefulSet, progress.isObserved,
      status?["currentRevision"] == status?["updateRevision"]
    {
      return "stopping a pod"
    }
    return isDaemon && progress.isObserved && progress.outdated <= 0 ? nil : "rolling out"
  }

  /// The user's workloads that have fewer pods than their status says, because their controller has
  /// not counted since one went.
  package var workloadsWithUncountedLoss: [APIObject] {
    var counts = LookupTable<UID, Int32>()
    for pod in userObjects(.pod).compactMap(\.pod) {
      // Only a ReplicaSet and its like stop counting a pod as soon as it is being deleted.
      guard let owner = pod.metadata.controller,
        pod.metadata.deletionTimestamp == nil || !owner.kind.hasPrefix("Replica")
      else { continue }
      counts[owner.uid, default: 0] += 1
    }
    let kinds: [ResourceKind] = [.statefulSet, .daemonSet, .replicationController]
    return ([.replicaSet] + kinds.filter(activatedKinds.contains)).flatMap(userObjects).filter {
      guard let progress = $0.workload?.progress else { return false }
      return counts[$0.metadata.uid, default: 0] < min(progress.current, progress.desired)
    }
  }

}
