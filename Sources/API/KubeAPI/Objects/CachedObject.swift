import Basics

/// A cache's view of one object.
public struct CachedObject: Sendable {
  /// Nil if the object is not in the cache.
  public let object: APIObject?
  /// The latest revision that the cache has seen for this kind.
  public let seenRevision: Int64
  /// When the cache last received an update for this kind, on its host's monotonic clock.
  public let lastHeard: Tick

  public init(object: APIObject?, seenRevision: Int64, lastHeard: Tick) {
    self.object = object
    self.seenRevision = seenRevision
    self.lastHeard = lastHeard
  }
}
