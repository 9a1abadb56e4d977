import Basics
import Engine
import KubeAPI

extension World {
  /// The Deployment, StatefulSet or other workload at the top of an object's owners.
  package func workload(of object: APIObject) -> ObjectReference {
    object.workload { self.object($0.kind, $0.key) }
  }

  /// The pods of a workload, found by the beginning of their names, or the pod itself.
  package func pods(of workload: ObjectReference) -> [Pod] {
    objects(.pod, in: workload.key.namespace, prefix: String(workload.key.name.prefix(40)))
      .filter { $0.reference == workload || self.workload(of: $0) == workload }.compactMap(\.pod)
  }

  /// A Job's controller counts a completion up to a second after its pod has succeeded.
  package func completions(of job: Job) -> Int {
    let succeeded = pods(of: job.reference).count { $0.status.phase == .succeeded }
    return max(Int(job.succeeded), min(succeeded, Int(job.completions ?? 1)))
  }

  /// The pods that have neither finished nor been deleted.
  package func livePods(in namespace: String) -> [Pod] {
    objects(.pod, in: namespace).compactMap(\.pod).filter(\.isActive)
  }

  /// The object, or its last state if it has been deleted since the last compaction.
  package func lastKnown(_ reference: ObjectReference) -> APIObject? {
    object(reference.kind, reference.key) ?? revisions(of: reference).compactMap(\.object).last
  }

  /// A Deployment's pods that have an earlier template than the newest one.
  package func outdatedPods(of deployment: APIObject) -> [Pod] {
    pods(of: deployment.reference).filter {
      templateRevision(of: $0.boxed) < deployment.rolloutRevision
    }
  }

}

extension Pod {

  /// What its node selector and its first required term ask of a node's labels.
  package var wantedLabels: [(key: String, text: String)] {
    let signs = ["In": "=", "NotIn": "!=", "Gt": ">", "Lt": "<"]
    let expressions = spec.affinity?.nodeAffinity?.required?.first?.matchExpressions ?? []
    return spec.nodeSelector.entries.map { ($0.key, "\($0.key)=\($0.value)") }
      + expressions.map { wish in
        let values = wish.values.joined(separator: "|")
        let text = signs[wish.operatorName].map { wish.key + $0 + values }
        return (wish.key, text ?? (wish.operatorName == "Exists" ? wish.key : "!" + wish.key))
      }
  }
}

extension APIObject {
  /// Which of its Deployment's templates a ReplicaSet has, counted from 1.
  package var rolloutRevision: Int {
    metadata.annotations["deployment.kubernetes.io/revision"].flatMap { Int($0) } ?? 1
  }
}

extension APIObject {
  /// The workload at the top of its owners, or else the object itself.
  package func workload(finding find: (ObjectReference) -> APIObject?) -> ObjectReference {
    let kinds: [ResourceKind] = [
      .replicaSet, .deployment, .statefulSet, .daemonSet, .replicationController, .job,
    ]
    guard let owner = metadata.controller,
      metadata.annotations[Pod.unknownControllerAnnotation] == nil,
      let kind = kinds.first(where: { $0.singular == owner.kind.lowercased() })
    else { return reference }
    let direct = ObjectReference(kind, ObjectKey(namespace: key.namespace, name: owner.name))
    guard kind == .replicaSet, let set = find(direct), set.metadata.controller?.kind == "Deployment"
    else { return direct }
    return set.workload(finding: find)
  }
}
