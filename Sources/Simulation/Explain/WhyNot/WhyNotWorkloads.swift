import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI
import SimulationKernel

/// Why a Deployment's rollout is not complete.
extension World {
  func whyNotRolledOut(_ key: ObjectKey) -> WhyNot {
    var chain = RequirementChain("why is the rollout of deployment \(key.text) not done?")
    let found = object(.deployment, key)?.deployment
    guard let deployment = found else { return chain.notFound("deployment") }
    if deployment.spec.paused {
      return chain.blocked(
        "the deployment is paused",
        advice: "Resume it with \(deployment.reference.kubectl("rollout", "resume"))")
    }
    if let answer = requireManager(&chain) { return answer }
    let status = deployment.status
    let generation = deployment.metadata.generation
    chain.require(
      status.observedGeneration >= generation, "the controller has seen generation \(generation)",
      else: "the controller has not seen generation \(generation) yet")
    let work = next { $0.controller == "deployment-controller" }
    guard status.observedGeneration >= generation else {
      return chain.answer(.next(work, else: "deployment-controller"))
    }
    let wanted = Int(deployment.spec.replicas ?? 1)
    let sets = objects(.replicaSet).compactMap(\.replicaSet).filter {
      $0.metadata.controller?.uid == deployment.metadata.uid
    }
    func revision(_ set: ReplicaSet) -> Int64 { set.metadata.deploymentRevision ?? 0 }
    let newest = sets.max { revision($0) < revision($1) }
    let pods = objects(.pod).compactMap(\.pod).filter { $0.metadata.namespace == key.namespace }
    let updated = pods.filter { pod in
      pod.metadata.deletionTimestamp == nil
        && newest != nil && pod.metadata.controller?.uid == newest?.metadata.uid
    }
    let waiting = updated.filter { !$0.status.conditions.isTrue("Ready") }
    let limits =
      "maxUnavailable \(deployment.spec.maxUnavailable?.text ?? "25%"), "
      + "maxSurge \(deployment.spec.maxSurge?.text ?? "25%")"
    if let first: WhyNot = waiting.first.map({ whyNotRunning($0.key) }) {
      return chain.blocked(
        "\(waiting.count) of \(updated.count) new pods are not ready", because: first,
        waiting.prefix(4).map { "\($0.metadata.name): \(whatIsMissing(to: $0))" })
    }
    if updated.count < wanted, let newest, failedReconcile(of: newest.reference) != nil {
      let set: WhyNot = whyNotReconciled(newest.reference)
      return chain.blocked("only \(updated.count) of \(wanted) new pods exist", because: set)
    }
    chain.require(
      updated.count >= wanted, "all new pods are ready",
      else: "only \(updated.count) of \(wanted) new pods exist (\(limits))")
    let old = pods.filter { pod in
      sets.contains {
        $0.metadata.uid != newest?.metadata.uid && pod.metadata.controller?.uid == $0.metadata.uid
      }
    }
    chain.require(
      old.isEmpty, "the rollout is complete",
      else: "the rollout is waiting for \(Wording.count(old.count, "old pod")) to terminate",
      old.prefix(4).map {
        "\($0.key.name): "
          + ($0.metadata.deletionTimestamp == nil ? "not deleted yet" : whatHolds($0))
      }, cause: stuckCause(of: old))
    guard updated.count < wanted || !old.isEmpty else { return chain.answer(nil) }
    let leaving = old.first { $0.metadata.deletionTimestamp != nil }
    let busy = work ?? next { $0.controller == "replicaset-controller" }
    return chain.answer(
      busy.map { WhyNot.Waiter($0) } ?? leaving.flatMap { whyNotGone($0.reference).waiter }
        ?? WhyNot.Waiter("deployment-controller", "acts on the next watch event"))
  }
}
