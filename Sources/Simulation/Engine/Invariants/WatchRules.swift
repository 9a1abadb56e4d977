import Basics
import KubeAPI
import MVCC
import PersistentCollections

/// The rule that a watch has no gap or repeat.
extension InvariantMonitor {
  mutating func watchOpened(
    _ connection: ConnectionID, _ id: UInt64, _ request: APIRequest, by who: String
  ) {
    let options = request.options
    let isWhole =
      request.namespace.isEmpty && request.name.isEmpty && options.fieldSelector == nil
      && options.labelSelector == nil && (options.resourceVersion ?? 0) > 0
    let key = WatchKey(connection: connection, request: id)
    watches[key] = WatchState(
      kind: request.kind, isWhole: isWhole, sent: options.resourceVersion ?? 0)
    watchers[key] = who
  }

  mutating func watchEnded(_ connection: ConnectionID, _ id: UInt64) {
    let key = WatchKey(connection: connection, request: id)
    watches.removeValue(forKey: key)
    watchers.removeValue(forKey: key)
  }

  /// Checks the watch events that an API server sends.
  mutating func watchSent(
    _ connection: ConnectionID, _ id: UInt64, _ events: [WatchEvent], at now: Tick
  ) {
    let key = WatchKey(connection: connection, request: id)
    guard let state = watches[key] else { return }
    var who: String { watchers[key] ?? "" }
    var last = state.sent
    for event in events {
      let revision = event.object.resourceVersion
      if event.kind == .bookmark {
        // A bookmark promises that all events up to its revision have been sent.
        if state.isWhole, let missed = missed(state.kind, between: last, and: revision + 1) {
          breach(
            .watchesComplete, at: now,
            "the watch of \(state.kind.plural) of \(who) got a bookmark of \(revision) after \(last) "
              + "without \(missed)")
        }
        continue
      }
      count(.watchesComplete)
      if last > 0, revision < last || revision == last && !mayShare(revision, state.kind) {
        breach(
          .watchesComplete, at: now,
          "the watch of \(state.kind.plural) of \(who) got revision \(revision) after \(last)"
        )
      } else if state.isWhole,
        let missed = missed(state.kind, between: last, and: revision)
      {
        breach(
          .watchesComplete, at: now,
          "the watch of \(state.kind.plural) of \(who) went from \(last) to \(revision) without "
            + "\(missed)")
      }
      last = revision
    }
    if last != state.sent { watches.modify(key) { $0.sent = last } }
  }

  /// Whether several objects of a kind may have changed in one revision, as they do when a range is
  /// deleted, a transaction writes several keys, or a lease expires.
  private func mayShare(_ revision: Int64, _ kind: ResourceKind) -> Bool {
    // The log lacks the revisions before a restore, and the deletions of unreadable values.
    let prefix: KeyRange = KeyRange(prefix: Key(kind.registryPrefix))
    if revision <= reused || interventions.contains(where: { $0.overlaps(prefix) }) { return true }
    let log = kindRevisions[kind]
    let second: Int = log.partitioningIndex { firstRevision + Int64($0) >= revision } + 1
    return second < log.endIndex && firstRevision + Int64(log[second]) == revision
  }

  /// A revision of this kind strictly between `low` and `high`, if there is one.
  private func missed(_ kind: ResourceKind, between low: Int64, and high: Int64) -> Int64? {
    let log = kindRevisions[kind]
    func revision(_ place: Int) -> Int64 { firstRevision + Int64(log[place]) }
    let low = max(low, reused)
    // Search from the end, because the events sent are usually recent.
    var next = log.endIndex
    while next > log.startIndex, revision(next - 1) >= high { next -= 1 }
    var missed: Int64?
    while next > log.startIndex, revision(next - 1) > low {
      next -= 1
      missed = revision(next)
    }
    return missed
  }
}
