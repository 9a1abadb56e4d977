import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI

/// Why an object of any kind is not in its desired state, by what its controllers say.
struct ReconcileDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  func whyNotReconciled(_ object: ObjectReference) -> WhyNot {
    var chain = RequirementChain("why is \(object.text) not in its desired state?")
    guard let found = world.object(object.kind, object.key) else {
      return AbsenceDiagnosis(world).whyMissing(object, chain)
    }
    if let claim: PersistentVolumeClaim = found.view(), claim.phase != "Bound" {
      return StorageDiagnosis(world).whyNotBound(claim, chain)
    }
    if let budget: PodDisruptionBudget = found.view(), budget.objection != nil {
      return BudgetDiagnosis(world).whyNoDisruption(budget, chain)
    }
    guard let wait = failedReconcile(of: object) ?? ControllerWaits(world).on(object).first else {
      return chain.reached("no controller is waiting on it")
    }
    chain.follow(wait)
    guard wait.error == nil else { return whyItFails(wait, chain) }
    return chain.waiting(.waiting(wait), for: nextTurn(of: wait))
  }

  /// Nil unless the object's last reconcile has failed.
  func failedReconcile(of object: ObjectReference) -> ControllerWait? {
    ControllerWaits(world).on(object).first { $0.error != nil }
  }

  /// A controller backs off after an error, and does not notice when its cause is removed.
  func whyItFails(_ wait: ControllerWait, _ chain: RequirementChain) -> WhyNot {
    let object = wait.subject
    if case .gaveUp = wait.reason { return chain.blocked(.waiting(wait)) }
    guard let change = wait.error.flatMap({ change(since: $0, in: object.key.namespace) }) else {
      return chain.waiting(.waiting(wait), for: nextTurn(of: wait))
    }
    // Any write to a ReplicaSet makes its controller look at it again.
    let nudge = object.kubectl(
      "annotate", with: ["retried=\(world.now.microseconds / 1_000_000)s", "--overwrite"])
    let obstacle = Obstacle.Controller.backingOff(
      controller: wait.controller, change: change, nudge: object.kind == .replicaSet ? nudge : nil)
    return chain.waiting(.controller(obstacle), [wait.long], for: nextTurn(of: wait))
  }

  /// When the controller looks at the object again.
  func nextTurn(of wait: ControllerWait) -> WhyNot.Waiter {
    let turn = world.next { $0.subject == wait.subject && $0.controller == wait.controller }
    return .next(turn, else: wait.controller)
  }

  /// What has changed since the API server refused a pod with this message; nil if it would again.
  private func change(since error: String, in namespace: String) -> String? {
    switch Complaint(error) {
    case .quota(let name, let requested):
      let key = ObjectKey(namespace: namespace, name: name)
      guard let quota: ResourceQuota = world.object(.resourceQuota, key)?.view() else {
        return "quota \(name) has been deleted"
      }
      guard let requested else { return nil }
      var needed = ResourceList()
      for pair in requested.split(separator: ",").map({ $0.split(separator: "=") })
      where pair.count == 2 && quota.enforced[String(pair[0])] != nil {
        needed[String(pair[0])] = Quantity(json: .string(String(pair[1])))
      }
      needed.add(quota.used.amounts(of: needed.names))
      return needed.excess(over: quota.enforced).isEmpty ? "quota \(name) has room now" : nil
    case .noServiceAccount(let name)
    where world.object(.serviceAccount, ObjectKey(namespace: namespace, name: name)) != nil:
      return "service account \(name) exists now"
    case .noPriorityClass(let name) where world.object(.priorityClass, ObjectKey(name: name)) != nil:
      return "PriorityClass \(name) exists now"
    default: return nil
    }
  }
}
