import Basics
import KubeAPI

/// The keys that a controller's workers dequeued at one instant, and the first request they made.
/// Many reconciles do nothing, and so leave no record in the trace.
public struct Reconcile: Sendable, Equatable {
  /// A summary of a controller's request.
  public enum Request: Sendable, Equatable {
    case api(APIRequest.Verb, ResourceKind, APIRequest.Subresource?)
    case cloud
  }

  /// The controller's name: `replicaset-controller`.
  public let controller: String
  /// The time on the host's monotonic clock.
  public let at: Tick
  /// The key that `request` was made for; without one, the first key.
  public private(set) var key: ObjectReference
  /// How many keys the workers dequeued in total.
  public private(set) var keys = 0
  /// The first request made, excluding Events. Its response may lead to more.
  public private(set) var request: Request?

  /// Counts a key that a worker has looked at.
  mutating func add(_ key: ObjectReference, asking made: Request?) {
    keys += 1
    if request == nil, let made { (self.key, request) = (key, made) }
  }
}
