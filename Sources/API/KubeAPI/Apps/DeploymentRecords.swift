/// The annotations that the deployment controller keeps on deployments and replica sets.
public enum DeploymentAnnotation {
  public static let revision = "deployment.kubernetes.io/revision"
  public static let revisionHistory = "deployment.kubernetes.io/revision-history"
  public static let desiredReplicas = "deployment.kubernetes.io/desired-replicas"
  public static let maxReplicas = "deployment.kubernetes.io/max-replicas"
  /// Annotations that are not copied from a Deployment to its ReplicaSets, or back in a rollback.
  public static let notCopied = [
    ClientSideApply.annotation, revision, revisionHistory, desiredReplicas, maxReplicas,
    "deprecated.deployment.rollback.to",
  ]
}

extension ObjectMeta {
  /// The rollout revision of a Deployment or ReplicaSet.
  public var deploymentRevision: Int64? {
    annotations[DeploymentAnnotation.revision].flatMap { Int64($0) }
  }
}

extension PodTemplateSpec {
  /// The label that distinguishes a Deployment's ReplicaSets. The controller adds it, not the user.
  public static let hashLabel = "pod-template-hash"

  public var withoutHash: PodTemplateSpec {
    var copy = self
    copy.metadata.labels[Self.hashLabel] = nil
    return copy
  }

  /// Whether the templates are equal, ignoring the `pod-template-hash` label (`EqualIgnoreHash`).
  public func isSame(as other: PodTemplateSpec) -> Bool {
    $spec == other.$spec && withoutHash.metadata == other.withoutHash.metadata
  }
}
