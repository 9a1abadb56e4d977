import Basics
import KubeAPI

/// What a waiting verb watches, and for how long.
struct ObjectWatch: Sendable {
  enum Event: Sendable {
    /// The object as it is at the start, and after each change.
    case found(APIObject)
    /// It does not exist at the start.
    case absent
    case deleted
    /// The watch's last event.
    case timedOut
  }

  static let timeoutText: String = "timed out waiting for the condition"

  /// The request that lists the watched objects.
  var list: APIRequest
  /// Nil for no limit.
  let timeout: Span?
  /// The resource version of a list that the verb has read itself. Such a watch is not retried.
  let listedVersion: Int64?

  /// Follows one object through any failure (`UntilWithSync`).
  init(_ target: ObjectReference, timeout: Span?) {
    list = APIRequest(.list, target.kind, namespace: target.key.namespace)
    list.options.fieldSelector = .name(target.key.name)
    self.timeout = timeout
    listedVersion = nil
  }

  /// Follows the changes after a list. A failure ends the command (`UntilWithoutRetry`).
  init(after list: APIRequest, at version: Int64, timeout: Span) {
    self.list = list
    self.timeout = timeout
    listedVersion = version
  }
}

extension APIRequest {
  static func get(_ object: ObjectReference) -> APIRequest {
    APIRequest(.get, object.kind, namespace: object.key.namespace, name: object.key.name)
  }
}
