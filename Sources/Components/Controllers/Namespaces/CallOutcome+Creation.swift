import ControllerRuntime
import KubeAPI

extension CallOutcome {
  /// Treats a create as successful if the object already exists or its namespace is being deleted.
  static func ofCreationInNamespace(_ response: APIResponse) -> CallOutcome {
    guard let refusal = response.refusal, !refusal.isAlreadyExists, !refusal.isNotFound,
      !refusal.causes.contains(where: { $0.reason == "NamespaceTerminating" })
    else { return .ok }
    return .retry(refusal.message)
  }
}
