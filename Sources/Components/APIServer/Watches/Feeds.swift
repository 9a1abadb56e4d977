import Basics
import Etcd
import KubeAPI
import MVCC

/// How the caches are fed: a list, then a watch from the list's revision, again from where it was
/// after a broken connection, and anew where etcd has compacted what was missed.
extension APIServer {
  /// How long after a failure a cache asks again.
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
      id: Int64(nextAsked), request, requireLeader: true)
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
      // A watch that catches up brings many revisions at once, each with a write of its own behind it.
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
    // With events, the answer's revision is the store's: a watch that is still catching up has not
    // got that far. Without, it is a promise that everything up to it was told.
    if response.isProgress { caches[index].progress(response.revision) }
    if !kind.isEssential { finalizeDefinitions(time, into: &effects) }
    if kind == .resourceQuota { retryUncounted(time, into: &effects) }
    if !isReady, kind == .namespace { becomeReady(into: &effects) }
    releaseWaiting(kind, time, into: &effects)
  }

  /// A notice for the whole stream speaks of the watches that are on it: a kind whose watch ended
  /// and is not back yet has missed what came meanwhile.
  mutating func progressed(to revision: Int64, _ time: HostTime, into effects: inout Effects) {
    for index in caches.indices where caches[index].isReady && caches[index].isWatching {
      caches[index].progress(revision)
      releaseWaiting(caches[index].kind, time, into: &effects)
    }
  }

  /// A watch on etcd ended. What is compacted can't be caught up with: the cache starts over, and
  /// so do its watches.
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

  /// While reads wait for a cache, etcd is asked every 100 ms where its watches are
  /// (storage/cacher/progress).
  static let progressInterval = Span.milliseconds(100)

  mutating func askProgress(into effects: inout Effects) {
    isProgressArmed = false
    guard caches.contains(where: { !$0.waiting.isEmpty }) else { return }
    sendProgress(into: &effects)
    armProgress(into: &effects)
  }

  /// There is no answer to this but a notice on the watches, and none while one of them lags.
  mutating func sendProgress(into effects: inout Effects) {
    effects.etcd(nextAsked, .watchProgress)
    nextAsked += 1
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

  /// Everything on the old connection is lost. Reads are asked again, as the etcd client does;
  /// whether a write was carried out nobody knows.
  mutating func disconnected(_ time: HostTime, into effects: inout Effects) {
    let lost = (asked.sortedKeys + feeds.sortedKeys).sorted().compactMap { id in
      (asked.removeValue(forKey: id) ?? feeds.removeValue(forKey: id)).map { (id, $0) }
    }
    let gone = EtcdError(.unavailable, "error reading from server: EOF")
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

  /// An answer of etcd goes to what asked for it.
  mutating func answered(
    _ purpose: Asked, _ answer: Result<EtcdResponse, EtcdError>, _ time: HostTime,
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
