import Basics
import ControllerRuntime
import KubeAPI

/// Creates the claim of each generic ephemeral volume, owned by its pod
/// (`pkg/controller/volume/ephemeral`).
struct EphemeralVolumeController: Controller {
  let name: String = "ephemeral-volume-controller"
  let eventSource: String = "ephemeral_volume"
  let workers: Int = 5
  let watches: [ResourceKind] = [.pod, .persistentVolumeClaim]
  let activatedBy: [ResourceKind] = [.persistentVolumeClaim]

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    if case .updated(let old, let new) = delta, old.metadata.uid == new.metadata.uid { return }
    if let pod: Pod = delta.object.pod {
      if pod.claims.contains(where: { $0.template != nil }) { context.enqueue(pod.reference) }
    } else if case .deleted(let claim) = delta,
      let owner: OwnerReference = claim.metadata.controller,
      owner.kind == "Pod"
    {
      context.enqueue(
        ObjectReference(.pod, ObjectKey(namespace: claim.key.namespace, name: owner.name)))
    }
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let pod: Pod = context.get(key.key), pod.metadata.deletionTimestamp == nil else {
      return .done
    }
    for use in pod.claims {
      guard let template: JSONValue = use.template else { continue }
      if let claim: PersistentVolumeClaim = context.view(use.key) {
        guard let problem: String = use.ownershipProblem(claim, pod) else { continue }
        report(problem, pod, use, &context)
        return context.fail(problem)
      }
      var metadata: ObjectMeta = ObjectMeta(name: use.key.name, namespace: use.key.namespace)
      metadata.labels = template.field("metadata", "labels")
      metadata.annotations = template.field("metadata", "annotations")
      metadata.ownerReferences = [.controller(of: pod)]
      context.decide(use.reference, .createsEphemeralClaim(pod: key.name))
      context.call(
        .create(
          object: .make(
            .persistentVolumeClaim, metadata, JSONObject([("spec", template["spec"] ?? .null)]))))
    }
    return .done
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    if let status: APIStatus = response.refusal, let key: ObjectKey = call.key?.key,
      let pod: Pod = context.get(key),
      let use: PodClaim = pod.claims.first(where: { $0.key == call.target.key })
    {
      report("create PVC \(use.key.name): \(status.message)", pod, use, &context)
    }
    return .usual(response)
  }

  private func report(
    _ error: String, _ pod: Pod, _ use: PodClaim, _ context: inout ControllerContext
  ) {
    context.event(
      pod.boxed, type: "Warning", reason: "FailedBinding",
      message: "ephemeral volume \(use.volume): \(error)")
  }

  // It keeps no state.
  func digest(into digest: inout Digest) {}
}
