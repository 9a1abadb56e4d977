import Basics
import KubeAPI
import PersistentCollections

/// A reflector with its store (client-go's `tools/cache`). It lists, watches from the list's
/// revision, and relists if the watch cannot resume.
///
/// The owner passes in the informer's responses, watch events and timers, and gets deltas back.
public struct Informer: Sendable {
  /// The type of an informer's request. The owner stores it in the request's tag.
  public enum Call: Sendable { case list, watch }

  public enum Phase: Sendable { case idle, listing, watching, waiting }

  public private(set) var kind: ResourceKind
  public let namespace: String
  public let fieldSelector: FieldSelector?
  public let labelSelector: LabelSelector?
  public internal(set) var store: Store
  public private(set) var phase = Phase.idle
  /// True once the initial list has completed, as in `cache.WaitForCacheSync`.
  public private(set) var hasSynced = false
  /// The newest revision seen, from which the watch resumes.
  public private(set) var resourceVersion: Int64 = 0
  /// When the last list, event or bookmark came.
  public private(set) var lastHeard = Tick.zero
  private var listFrom: Int64? = 0
  private var backoff = ExponentialBackoff<Int>(base: .milliseconds(800), ceiling: .seconds(30))

  public init(
    _ kind: ResourceKind, namespace: String = "", fieldSelector: FieldSelector? = nil,
    labelSelector: LabelSelector? = nil, indices: [Store.Index] = []
  ) {
    self.kind = kind
    self.namespace = namespace
    self.fieldSelector = fieldSelector
    self.labelSelector = labelSelector
    store = Store(indices: indices)
  }

  /// Saves memory by sharing equal objects with an API server.
  public mutating func share<Key: Comparable & Sendable>(
    with objects: PersistentMap<Key, APIObject>
  ) {
    store.share(with: objects)
  }

  /// Lists again in another version of its kind. The store is kept, so no deletion is missed.
  mutating func restart(as kind: ResourceKind) {
    self.kind = kind
    phase = .idle
    listFrom = nil
  }

  /// The next request to send, if any. Call it at startup and after each event.
  public mutating func nextRequest() -> (APIRequest, Call)? {
    switch phase {
    case .idle:
      phase = .listing
      var request = APIRequest(.list, kind, namespace: namespace)
      request.options.resourceVersion = listFrom
      request.options.fieldSelector = fieldSelector
      request.options.labelSelector = labelSelector
      return (request, .list)
    case .listing, .watching, .waiting: return nil
    }
  }

  /// The watch that follows a list or a closed watch.
  private func watchRequest() -> APIRequest {
    var request = APIRequest(.watch, kind, namespace: namespace)
    request.options.resourceVersion = resourceVersion
    request.options.allowWatchBookmarks = true
    request.options.fieldSelector = fieldSelector
    request.options.labelSelector = labelSelector
    return request
  }

  /// The informer's next action: another request at once, or after a back-off (the owner arms a
  /// timer and calls `retry`).
  public enum Next: Sendable {
    case nothing
    case send(APIRequest, Call)
    case retry(after: Span)
  }

  /// Handles a list response, or the rejection of a watch.
  ///
  /// - Parameter seed: the seed for the back-off jitter.
  public mutating func answered(
    _ call: Call, _ response: APIResponse, now: Tick, seed: UInt64
  ) -> (deltas: [Delta], next: Next) {
    switch (call, response) {
    case (.list, .list(let items, let revision, _)):
      let deltas = store.replace(items)
      resourceVersion = revision
      listFrom = revision
      lastHeard = now
      hasSynced = true
      phase = .watching
      backoff.forget(0)
      return (deltas, .send(watchRequest(), .watch))
    case (_, .status(let status)):
      return ([], failed(status, now, seed))
    default:
      return ([], failed(nil, now, seed))
    }
  }

  /// Events of the watch, in order.
  public mutating func received(_ events: [WatchEvent], now: Tick) -> [Delta] {
    lastHeard = now
    // The watch is delivering events, so reset the back-off.
    backoff.forget(0)
    var deltas: [Delta] = []
    deltas.reserveCapacity(events.count)
    for event in events {
      let revision = event.object.resourceVersion
      switch event.kind {
      case .added, .modified:
        if let delta = store.put(event.object) { deltas.append(delta) }
      case .deleted:
        if let delta = store.remove(event.object.key) { deltas.append(delta) }
      case .bookmark: break
      }
      // Revisions in one watch only grow; a smaller one would be a gap or a repeat.
      if revision > resourceVersion { resourceVersion = revision }
    }
    listFrom = resourceVersion
    return deltas
  }

  /// A bookmark of the watch: everything up to its revision has been sent.
  mutating func received(_ bookmark: Bookmark) {
    lastHeard = bookmark.at
    backoff.forget(0)
    resourceVersion = max(resourceVersion, bookmark.revision)
    listFrom = resourceVersion
  }

  /// Handles a closed watch. It resumes if there was no error, and relists after a 410.
  public mutating func closed(_ status: APIStatus?, now: Tick, seed: UInt64) -> Next {
    guard let status else {
      phase = .watching
      return .send(watchRequest(), .watch)
    }
    return failed(status, now, seed)
  }

  /// Handles a lost connection. After a back-off, the watch resumes or the list is repeated.
  public mutating func disconnected(now: Tick, seed: UInt64) -> Next {
    switch phase {
    case .idle, .waiting: return .nothing
    case .listing, .watching: return failed(nil, now, seed)
    }
  }

  /// The back-off is over.
  public mutating func retry() -> Next {
    guard phase == .waiting else { return .nothing }
    if hasSynced && resourceVersion > 0 && !mustList {
      phase = .watching
      return .send(watchRequest(), .watch)
    }
    mustList = false
    phase = .idle
    guard let (request, call) = nextRequest() else { return .nothing }
    return .send(request, call)
  }

  private var mustList = false

  private mutating func failed(_ status: APIStatus?, _ now: Tick, _ seed: UInt64) -> Next {
    if let status, status.reason == .expired || status.reason == .gone || status.code == 410 {
      mustList = true
      // After "too old", list at the most recent version, like reflector.relistResourceVersion.
      listFrom = nil
    }
    phase = .waiting
    var draws = Draws(seed, 0x696E_666F << 8 | kind.seed, now.microseconds)
    return .retry(after: draws.jitter(backoff.next(0), by: Ratio(1, 1)))
  }
}

extension Informer {
  /// The cached state of an object; nil for another kind, or before the initial list.
  public func cached(_ reference: ObjectReference) -> CachedObject? {
    guard reference.kind == kind, hasSynced else { return nil }
    return CachedObject(
      object: store[reference.key], seenRevision: resourceVersion, lastHeard: lastHeard)
  }
}
