import Etcd
import KubeAPI

// Watch caches start when a kind is first watched, and stop when it is no longer served.
extension APIServer {
  /// The kind whose cache is at this position; nil if there is none, or it was stopped.
  func cachedKind(at index: Int) -> ResourceKind? {
    guard caches.indices.contains(index), slots[caches[index].kind] == index else { return nil }
    return caches[index].kind
  }

  /// Whether the caches that requests for `kind` rely on are filled. Pods take labels from nodes.
  func hasCaches(for kind: ResourceKind) -> Bool {
    guard WatchCache.isKept(kind) else { return true }
    return caches[slots[kind]].isReady && (kind != .pod || caches[slots[.node]].isReady)
  }

  mutating func addCache(_ kind: ResourceKind) {
    if let free: Int = caches.indices.first(where: { cachedKind(at: $0) == nil }) {
      slots[kind] = free
      caches[free] = WatchCache(kind)
    } else {
      slots[kind] = caches.count
      caches.append(WatchCache(kind))
      watchers.append(Watchers())
    }
  }

  /// Fills a kind's cache, unless that is done or under way.
  mutating func startCache(
    _ kind: ResourceKind, at revision: Int64 = 0, into effects: inout Effects
  ) {
    if slots[kind] < 0 { addCache(kind) }
    if !cache(kind).isReady, cache(kind).feed == 0 { listFeed(kind, at: revision, into: &effects) }
  }

  /// Ends the kind's feed, its watches and the requests that wait for its cache.
  mutating func stopCache(_ kind: ResourceKind, into effects: inout Effects) {
    guard slots[kind] >= 0 else { return }
    let stopped: WatchCache = cache(kind)
    asked[stopped.feed] = nil
    if feeds.removeValue(forKey: stopped.feed) != nil {
      effects.etcd(nextEtcdRequestID, .watchCancel(id: Int64(stopped.feed)))
      nextEtcdRequestID += 1
    }
    closeWatches(kind, nil, into: &effects)
    for watch in parkedWatches where watch.request.kind == kind {
      effects.respond(watch.client, .status(.unknownResource))
    }
    parkedWatches.removeAll { $0.request.kind == kind }
    for id in calls.sortedKeys where calls[id]?.request.kind == kind {
      switch calls[id]?.stage {
      case .askingRevision, .awaitingRevision: finish(id, .status(.unknownResource), into: &effects)
      default: break
      }
    }
    caches[slots[kind]] = WatchCache(kind)
    slots[kind] = -1
  }
}
