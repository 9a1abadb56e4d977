import ControllerRuntime
import KubeAPI

extension CallOutcome {
  /// In a namespace that is on its way out nothing can be created: that is no failure, nor is it
  /// that somebody was faster.
  static func ofCreationInNamespace(_ response: APIResponse) -> CallOutcome {
    guard let refusal = response.refusal, !refusal.isAlreadyExists, !refusal.isNotFound,
      !refusal.causes.contains(where: { $0.reason == "NamespaceTerminating" })
    else { return .ok }
    return .retry(refusal.message)
  }
}
