import KubeAPI

// `rollout status` for DaemonSets and StatefulSets.
extension RolloutStatusVerb {
  static func status(of object: APIObject, revision: Int64) throws(KubectlProblem)
    -> (line: String, isDone: Bool)
  {
    if let deployment: Deployment = object.deployment {
      return try status(of: deployment, revision: revision)
    }
    guard object.fields[path: "spec.updateStrategy.type"] == .string("RollingUpdate"),
      let progress: Workload.Progress = object.workload?.progress
    else {
      throw KubectlProblem(
        message: "rollout status is only available for RollingUpdate strategy type")
    }
    if let set: StatefulSet = object.view() { return status(of: set, progress) }
    guard progress.isObserved else {
      return ("Waiting for daemon set spec update to be observed...", false)
    }
    let set: String = "daemon set \"\(object.key.name)\""
    let waiting: String = "Waiting for \(set) rollout to finish:"
    let desired: Int32 = progress.desired
    if progress.outdated > 0 {
      let updated: Int32 = desired - progress.outdated
      return ("\(waiting) \(updated) out of \(desired) new pods have been updated...", false)
    }
    if progress.available < desired {
      return ("\(waiting) \(progress.available) of \(desired) updated pods are available...", false)
    }
    return ("\(set) successfully rolled out", true)
  }

  private static func status(of set: StatefulSet, _ progress: Workload.Progress) -> (String, Bool) {
    guard progress.isObserved else {
      return ("Waiting for statefulset spec update to be observed...", false)
    }
    guard progress.ready >= progress.desired else {
      return ("Waiting for \(progress.desired - progress.ready) pods to be ready...", false)
    }
    let updated: Int32 = set.status.field("updatedReplicas")
    guard set.partition != nil else {
      let revision: String = set.status.string("updateRevision")
      let pods: String = "complete \(updated) pods at revision \(revision)..."
      return revision == set.status.string("currentRevision")
        ? ("statefulset rolling update \(pods)", true)
        : ("waiting for statefulset rolling update to \(pods)", false)
    }
    guard progress.outdated > 0 else {
      return ("partitioned roll out complete: \(updated) new pods have been updated...", true)
    }
    return (
      "Waiting for partitioned roll out to finish: \(updated) out of "
        + "\(updated + progress.outdated) new pods have been updated...", false
    )
  }
}
