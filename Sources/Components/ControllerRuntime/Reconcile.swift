import Basics
import KubeAPI

/// What the workers of one controller took out of their queue at one moment, and began to do about
/// it. Many find nothing to do, and so leave no record in the trace.
public struct Reconcile: Sendable, Equatable {
  /// What a controller asks for.
  public enum Request: Sendable, Equatable {
    case api(APIRequest.Verb, ResourceKind, APIRequest.Subresource?)
    case cloud
  }

  /// The controller's name: `replicaset-controller`.
  public let controller: String
  /// By the monotonic clock of its host.
  public let at: Tick
  /// The key that `request` was made for; without one, the first key.
  public private(set) var key: ObjectReference
  /// How many keys were taken: each of the workers takes its own.
  public private(set) var keys = 0
  /// The first that was made, Events aside; its answer may lead to more.
  public private(set) var request: Request?

  /// Counts a key that a worker has looked at.
  mutating func add(_ key: ObjectReference, asking made: Request?) {
    keys += 1
    if request == nil, let made { (self.key, request) = (key, made) }
  }
}
