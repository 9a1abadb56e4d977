import Basics
import ControllerRuntime
import KubeAPI

/// Deletes bootstrap tokens when they expire (`pkg/controller/bootstrap`).
struct TokenCleaner: Controller {
  let name: String = "token-cleaner-controller"
  let workers: Int = 1
  let watches: [ResourceKind] = [.secret]
  let activatingObject: (@Sendable (APIObject) -> Bool)? = { BootstrapToken($0) != nil }

  private var wakeups: Wakeups = Wakeups()

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    if BootstrapToken(delta.object) != nil { context.enqueue(delta.object.reference) }
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    wakeups.clear(key, &context)
    guard let secret = context[.secret][key.key], secret.metadata.deletionTimestamp == nil,
      let token = BootstrapToken(secret)
    else { return .done }
    if token.hasExpired(at: context.time.wall) {
      context.decide(key, .deletesExpiredToken)
      context.call(.delete(.secret, key.key, uid: secret.metadata.uid))
    } else if let expiration = token.expiration {
      wakeups.plan(
        key, after: expiration - context.time.wall, .timeout,
        "\(name) deletes secret \(key.name), whose token expires", &context)
    }
    return .done
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome { .unlessGone(response) }

  func purpose(ofDelayed key: ObjectReference) -> Deadline? { wakeups[key] }

  func plannedDeletion(of object: ObjectReference, _ context: ControllerContext) -> Tick? {
    object.kind == .secret ? wakeups[object]?.due : nil
  }

  func digest(into digest: inout Digest) { wakeups.digest(into: &digest) }
}
