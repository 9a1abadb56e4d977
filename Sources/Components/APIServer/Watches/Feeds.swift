import Basics
import Etcd
import KubeAPI
import MVCC

/// Feeds each cache from etcd with a list, then a watch from the list's revision. After a broken
/// connection the watch resumes. If etcd has compacted the missed revisions, the cache relists.
extension APIServer {
  /// The delay before a failed list or watch is retried.
  static let feedRetry = Span.seconds(1)

  /// - Parameter revision: 0 for the newest.
  mutating func listFeed(_ kind: ResourceKind, at revision: Int64 = 0, into effects: inout Effects)
  {
    var request: RangeRequest = RangeRequest(prefix: StorageKey.prefix(kind))
    request.revision = revision
    caches[slots[kind]].feed = ask(
      .range(request), for: .list(kind, revision: revision), into: &effects)
  }

  private mutating func watchFeed(_ kind: ResourceKind, into effects: inout Effects) {
    let request = WatchRequest(
      prefix: StorageKey.prefix(kind), startRevision: cache(kind).revision + 1,
      progressNotify: true)
    let create = EtcdRequest.watchCreate(
      id: Int64(nextEtcdRequestID), request, requireLeader: true)
    caches[slots[kind]].feed = ask(create, for: .watch(kind), into: &effects)
  }

  /// Lists or watches, whichever is next, unless that is under way.
  mutating func feed(_ kind: ResourceKind, into effects: inout Effects) {
    guard caches[slots[kind]].feed == 0 else { return }
    if cache(kind).isReady {
      watchFeed(kind, into: &effects)
    } else {
      listFeed(kind, into: &effects)
    }
  }

  mutating func listed(
    _ kind: ResourceKind, at revision: Int64, _ answer: Result<EtcdResponse, EtcdError>,
    _ time: HostTime,
    into effects: inout Effects
  ) {
    caches[slots[kind]].feed = 0
    guard case .success(.range(let found)) = answer else {
      effects.arm(
        TimerID(tag: TimerTag.feed, payload: UInt64(slots[kind])), after: Self.feedRetry)
      return
    }
    caches[slots[kind]].replace(found.kvs, revision: revision > 0 ? revision : found.revision)
    watchFeed(kind, into: &effects)
    if kind == .customResourceDefinition { reloadDefinitions(into: &effects) }
    if !kind.isEssential { policyListed(kind) }
    unpark(time, into: &effects)
    if !isReady, WatchCache.isKept(kind), areCachesReady { bootstrap(time, into: &effects) }
  }

  mutating func received(
    _ response: WatchResponse, _ time: HostTime, into effects: inout Effects
  ) {
    guard response.watch.id >= 0 else {
      progressed(to: response.revision, time, into: &effects)
      return
    }
    let id = UInt64(response.watch.id)
    guard case .watch(let kind) = feeds[id] else { return }
    if response.isCompacted {
      feeds[id] = nil
      feedEnded(kind, .compacted, into: &effects)
      return
    }
    let index = slots[kind]
    let cause = effects.cause
    for event in response.events {
      // A watch that is catching up delivers many revisions at once, each caused by a different
      // write.
      if response.events.count > 1 {
        effects.because(TraceID(writeOf: event.kv.modRevision, otherwise: cause))
      }
      if !unanswered.isEmpty { recognize(event, kind, into: &effects) }
      guard
        let change = caches[index].apply(
          event, at: time.monotonic, sharing: &recent)
      else { continue }
      watchers[index].publish(change, into: &effects)
      if kind == .customResourceDefinition { definitionChanged(change, into: &effects) }
    }
    // Only a progress notification guarantees that all events up to its revision were sent. Other
    // responses carry the store's revision, which a lagging watch has not reached.
    if response.isProgress { caches[index].progress(response.revision) }
    if !kind.isEssential { finalizeDefinitions(time, into: &effects) }
    if kind == .resourceQuota { retryUncounted(time, into: &effects) }
    if !isReady, kind == .namespace { becomeReady(into: &effects) }
    releaseWaiting(kind, time, into: &effects)
  }

  /// Applies a stream-wide progress notification to the caches with an open watch. A cache whose
  /// watch has ended may have missed events, so it is skipped.
  mutating func progressed(to revision: Int64, _ time: HostTime, into effects: inout Effects) {
    for index in caches.indices where caches[index].isReady && caches[index].isWatching {
      caches[index].progress(revision)
      releaseWaiting(caches[index].kind, time, into: &effects)
    }
  }

  /// Retries an etcd watch that has ended. After a compaction error the cache relists and closes
  /// its clients' watches.
  mutating func feedEnded(_ kind: ResourceKind, _ error: EtcdError, into effects: inout Effects) {
    let index = slots[kind]
    caches[index].feed = 0
    caches[index].isWatching = false
    guard error == .compacted else {
      effects.arm(
        TimerID(tag: TimerTag.feed, payload: UInt64(slots[kind])), after: Self.feedRetry)
      return
    }
    caches[index].reset()
    closeWatches(kind, nil, into: &effects)
    listFeed(kind, into: &effects)
  }

  // MARK: Consistent reads

  /// While reads wait for a cache, the server requests watch progress from etcd at this interval
  /// (storage/cacher/progress).
  static let progressInterval = Span.milliseconds(100)

  mutating func askProgress(into effects: inout Effects) {
    isProgressArmed = false
    guard caches.contains(where: { !$0.waiting.isEmpty }) else { return }
    sendProgress(into: &effects)
    armProgress(into: &effects)
  }

  /// etcd replies only with a progress notification, and sends none while any watch is behind.
  mutating func sendProgress(into effects: inout Effects) {
    effects.etcd(nextEtcdRequestID, .watchProgress)
    nextEtcdRequestID += 1
  }

  /// kubeadm's `--watch-progress-notify-interval`.
  private static let notifySeconds: UInt64 = 5

  /// etcd tells each quiet watch the current revision at this interval. Asking once for all of them
  /// has the same result with fewer messages.
  mutating func keepCachesCurrent(_ time: HostTime, into effects: inout Effects) {
    let second: UInt64 = time.monotonic.microseconds / 1_000_000
    if isReady, second.isMultiple(of: Self.notifySeconds) { sendProgress(into: &effects) }
  }

  mutating func armProgress(into effects: inout Effects) {
    guard !isProgressArmed else { return }
    isProgressArmed = true
    effects.arm(TimerID(tag: TimerTag.progress), after: Self.progressInterval)
  }

  private mutating func releaseWaiting(
    _ kind: ResourceKind, _ time: HostTime, into effects: inout Effects
  ) {
    let index = slots[kind]
    guard !caches[index].waiting.isEmpty else { return }
    let revision = caches[index].revision
    let due = caches[index].waiting.filter { $0.revision <= revision }
    guard !due.isEmpty else { return }
    caches[index].waiting.removeAll { $0.revision <= revision }
    for item in due { serveList(item.call, into: &effects) }
  }

  // MARK: The connection

  /// Handles a lost etcd connection. Reads are retried, as the etcd client does. The outcome of
  /// pending writes is unknown.
  mutating func disconnected(_ loss: EtcdLoss, _ time: HostTime, into effects: inout Effects) {
    let requests = loss.requests ?? asked.sortedKeys
    let watches = loss.endsWatches ? feeds.sortedKeys : []
    let lost = (requests + watches).sorted().compactMap { id in
      (asked.removeValue(forKey: id) ?? feeds.removeValue(forKey: id)).map { (id, $0) }
    }
    let gone = EtcdError(.unavailable, loss.message)
    for (_, purpose) in lost {
      switch purpose {
      case .watch(let kind):
        caches[slots[kind]].feed = 0
        caches[slots[kind]].isWatching = false
        effects.arm(
          TimerID(tag: TimerTag.feed, payload: UInt64(slots[kind])), after: Self.feedRetry)
      default: answered(purpose, .failure(gone), time, into: &effects)
      }
    }
  }

  /// Dispatches an etcd response by the purpose of its request.
  mutating func answered(
    _ purpose: EtcdRequestPurpose, _ answer: Result<EtcdResponse, EtcdError>, _ time: HostTime,
    into effects: inout Effects
  ) {
    switch purpose {
    case .call(let id): proceed(id, answer, time, into: &effects)
    case .list(let kind, let revision): listed(kind, at: revision, answer, time, into: &effects)
    case .watch(let kind):
      if case .failure(let error) = answer { feedEnded(kind, error, into: &effects) }
    case .defaults(let kind): defaultsCreated(kind, answer, into: &effects)
    case .quota: quotaStored(answer, time, into: &effects)
    case .eventLease: leaseGranted(answer, time, into: &effects)
    case .compactor: compacted(answer, into: &effects)
    case .masterLease: masterLeaseAnswered(answer, time, into: &effects)
    }
  }
}
