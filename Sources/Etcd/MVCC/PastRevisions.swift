// Reads at past revisions. etcd keeps an index of each key's revisions. Here each change in the
// history links to the revision it replaced, so no index is needed. That saves memory, because a
// Lease object is updated dozens of times between two compactions.

extension Store {
  /// The newest revision of `key`, which may be a tombstone; nil if the store has none.
  func newest(_ key: Key) -> KeyValue? { live[key] ?? tombstones[key] }

  /// The key's revision before `kv`; nil if there is none or it was compacted.
  func revision(before kv: KeyValue) -> KeyValue? {
    // Compaction keeps only the values visible at the compacted revision. Older values and
    // tombstones up to that revision cannot be read.
    guard kv.modRevision > compactRevision, let before = change(of: kv)?.before,
      !before.isTombstone || before.modRevision > compactRevision
    else { return nil }
    return before
  }

  /// The change that made `kv`.
  private func change(of kv: KeyValue) -> Event? {
    var place = firstPosition(atOrAfter: kv.modRevision)
    // A change is normally at the offset given by its sub revision. It may be earlier if the store
    // was restored from a snapshot taken during a compaction.
    let own = place + Int(max(0, kv.subRevision))
    if own < history.endIndex, history[own].kv === kv { return history[own] }
    while place < history.endIndex, history[place].kv.modRevision == kv.modRevision {
      if history[place].kv.subRevision == kv.subRevision { return history[place] }
      place += 1
    }
    return nil
  }

  /// The key's value at `revision`, found by going back from `newest`; nil if it did not exist
  /// then.
  func value(of newest: KeyValue, at revision: Int64) -> KeyValue? {
    var found: KeyValue? = newest
    while let kv = found, kv.modRevision > revision { found = self.revision(before: kv) }
    return found.flatMap { $0.isTombstone ? nil : $0 }
  }

  /// Every uncompacted revision of `key`, including tombstones, oldest first.
  public func revisions(of key: Key) -> [KeyValue] {
    var found: [KeyValue] = []
    var next = newest(key)
    while let kv = next {
      found.append(kv)
      next = revision(before: kv)
    }
    return found.reversed()
  }

  /// Every revision that is kept, tombstones included, in order.
  public var revisions: [KeyValue] {
    var all = Array(live.values) + Array(tombstones.values)
    for place in firstPosition(atOrAfter: compactRevision + 1)..<history.endIndex {
      guard let before = history[place].before,
        !before.isTombstone || before.modRevision > compactRevision
      else { continue }
      all.append(before)
    }
    return all.sorted { ($0.modRevision, $0.subRevision) < ($1.modRevision, $1.subRevision) }
  }
}
