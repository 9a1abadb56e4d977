import Basics
import KubeAPI

/// A watch's latest bookmark, not yet applied to its informer.
///
/// Thousands of watches get a bookmark every minute, and it only advances the informer's revision.
/// An idle owner stores it separately, so copies of the world can keep sharing the informer. The
/// owner must apply it before the informer handles anything else.
public struct Bookmark: Sendable {
  /// Everything up to this revision has been sent.
  public let revision: Int64
  /// When the bookmark arrived.
  public let at: Tick

  fileprivate init(revision: Int64, at: Tick) {
    self.revision = revision
    self.at = at
  }

  /// Returns nil unless all events are bookmarks.
  public init?(_ events: [WatchEvent], at now: Tick) {
    guard let last = events.last, events.allSatisfy({ $0.kind == .bookmark }) else { return nil }
    revision = last.object.resourceVersion
    at = now
  }
}

/// A bookmark that may be absent, in two words instead of three: idle watches get one each minute, and
/// a cluster has thousands of them.
@propertyWrapper
public struct PackedBookmark: Sendable {
  /// 0 means no bookmark, because it is never a valid revision.
  private var revision: Int64 = 0
  private var at = Tick.zero

  public init() {}

  public var wrappedValue: Bookmark? {
    get { revision == 0 ? nil : Bookmark(revision: revision, at: at) }
    set {
      revision = newValue?.revision ?? 0
      at = newValue?.at ?? .zero
    }
  }
}

extension Informer {
  /// Applies a deferred bookmark, if there is one.
  public mutating func take(_ bookmark: Bookmark?) {
    if let bookmark { received(bookmark) }
  }
}

extension CachedObject {
  /// This value with a deferred bookmark applied.
  public func after(_ bookmark: Bookmark?) -> CachedObject {
    guard let bookmark else { return self }
    return CachedObject(
      object: object, seenRevision: max(seenRevision, bookmark.revision),
      lastHeard: max(lastHeard, bookmark.at))
  }
}
