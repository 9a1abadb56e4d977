import KubeAPI

/// The revisions of a workload: a Deployment's ReplicaSets, or else ControllerRevisions.
struct RolloutRevisions {
  struct Revision {
    let number: Int64
    let template: PodTemplateSpec
    let object: APIObject

    var metadata: ObjectMeta { object.metadata }
  }

  static let changeCause = "kubernetes.io/change-cause"
  /// The kinds that have rollouts.
  static let kinds: [ResourceKind] = [.deployment, .daemonSet, .statefulSet]

  /// Oldest first.
  let all: [Revision]

  init(of owner: APIObject, _ objects: [APIObject]) {
    all = objects.compactMap { object -> Revision? in
      guard object.metadata.controller?.uid == owner.metadata.uid else { return nil }
      guard let set: ReplicaSet = object.replicaSet else {
        let stored: ControllerRevision = ControllerRevision(object)
        return Revision(number: stored.number, template: stored.template, object: object)
      }
      return set.metadata.deploymentRevision.map {
        Revision(number: $0, template: set.spec.template, object: object)
      }
    }.sorted { $0.number < $1.number }
  }

  subscript(number: Int64) -> Revision? { all.first { $0.number == number } }

  /// The one before the newest.
  var previous: Revision? { all.dropLast().last }
}
