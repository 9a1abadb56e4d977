import Basics
import ControllerRuntime
import KubeAPI

/// Ensures that each namespace has a `default` ServiceAccount
/// (`pkg/controller/serviceaccount/serviceaccounts_controller.go`).
public struct ServiceAccountController: Controller {
  public let name = "serviceaccount-controller"
  public let eventSource = "service-account-controller"
  public let workers = 1
  public let watches: [ResourceKind] = [.namespace, .serviceAccount]

  public init() {}

  public mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    switch delta.object.kind {
    case .namespace: context.enqueue(delta.object.reference)
    case .serviceAccount:
      guard let account: ServiceAccount = delta.object.serviceAccount else { return }
      guard case .deleted = delta, account.metadata.name == "default" else { return }
      context.enqueue(
        ObjectReference(.namespace, ObjectKey(name: account.metadata.namespace)))
    default: break
    }
  }

  public mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let namespace = context.get(key.key, as: Namespace.self),
      namespace.status.phase == "Active", namespace.metadata.deletionTimestamp == nil,
      context[.serviceAccount][ObjectKey(namespace: key.name, name: "default")] == nil
    else { return .done }
    context.decide(key, .createsMissing("service account", named: "default"))
    context.call(.create(ServiceAccount(name: "default", namespace: key.name)))
    return .done
  }

  public mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome { .ofCreationInNamespace(response) }

  // It keeps no state.
  public func digest(into digest: inout Digest) {}
}
