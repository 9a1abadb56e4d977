import Basics
import KubeAPI

extension APIServer {
  /// Describes a pending timer; nil if the server will ignore it when it fires.
  public func purpose(of timer: TimerID) -> Deadline? {
    switch timer.tag {
    case TimerTag.deadline:
      let (what, limit) =
        timer.payload == 1 ? ("writes", writeTimeout) : ("requests", configuration.requestTimeout)
      return Deadline(.timeout, "answers 504 to \(what) older than \(limit.brief)", isRoutine: true)
    case TimerTag.second:
      return Deadline(.poll, "closes expired watches and sends bookmarks", isRoutine: true)
    case TimerTag.progress:
      return isProgressArmed
        ? Deadline(.watch, "requests watch progress from etcd for a waiting list") : nil
    case TimerTag.compactor:
      let action: String =
        compactor.revision == 0
        ? "notes the revision, and compacts etcd to it an interval later"
        : "compacts etcd to revision \(compactor.revision), unless another server did"
      return Deadline(
        .compaction,
        "\(action) (etcd-compaction-interval \(configuration.compactionInterval.brief))")
    case TimerTag.masterLease:
      return Deadline(.lease, "renews its address in service kubernetes", isRoutine: true)
    case TimerTag.identity: return Deadline(.heartbeat, "renews its own lease", isRoutine: true)
    case TimerTag.shutdown:
      return Deadline(.timeout, "stops waiting for etcd to remove its address, and exits")
    case TimerTag.feed:
      guard let kind = cachedKind(at: Int(timer.payload)),
        cache(kind).feed == 0
      else { return nil }
      return Deadline(.retry, "lists or watches \(kind.plural) in etcd again")
    case TimerTag.scrape where scrapes.contains(timer.payload):
      return Deadline(.timeout, "stops waiting for the kubelets' metrics")
    case TimerTag.retry:
      guard let call = calls[timer.payload] else { return nil }
      return Deadline(
        .retry, call.reference, "tries \(call.request.verb.rawValue) \(call.request.path) again")
    case TimerTag.freshness:
      guard let call = calls[timer.payload] else { return nil }
      return Deadline(
        .timeout, call.reference,
        "gives up on a fresh list of \(call.request.kind.plural) (the cache lags)")
    default: return nil
    }
  }
}

extension APIServer {
  /// The cached object, and the revision that its kind's watch cache has reached.
  public func cached(
    _ reference: ObjectReference
  ) -> (object: APIObject?, revision: Int64, isReady: Bool) {
    let cache = cache(reference.kind)
    return (cache.get(reference.key), cache.revision, cache.isReady)
  }
}
