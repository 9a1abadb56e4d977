// What keys held in the past. etcd keeps an index of each key's revisions beside a tree of values by
// revision. Here each change in the history knows the revision it replaced, so that the way back
// from a key's newest revision needs no records of its own: a lease is renewed dozens of times
// between two compactions, and each renewal would be one more.

extension Store {
  /// The newest revision of `key`, a deletion perhaps; nil where nothing of it is kept.
  func newest(_ key: Key) -> KeyValue? { live[key] ?? graves[key] }

  /// The revision of the same key before `kv`, as far as a read can still ask for it.
  func revision(before kv: KeyValue) -> KeyValue? {
    // What a read at the compacted revision sees is the oldest that is kept; nobody can ask what was
    // before it, nor sees that a key was deleted by then.
    guard kv.modRevision > compactRevision, let before = change(of: kv)?.before,
      !before.isTombstone || before.modRevision > compactRevision
    else { return nil }
    return before
  }

  /// The change that made `kv`.
  private func change(of kv: KeyValue) -> Event? {
    var place = firstPosition(atOrAfter: kv.modRevision)
    // The changes of one revision lie in the order of their places in it, each at its own, unless a
    // compaction under way had taken some out of the snapshot that the store was made of.
    let own = place + Int(max(0, kv.subRevision))
    if own < history.endIndex, history[own].kv === kv { return history[own] }
    while place < history.endIndex, history[place].kv.modRevision == kv.modRevision {
      if history[place].kv.subRevision == kv.subRevision { return history[place] }
      place += 1
    }
    return nil
  }

  /// What a key whose newest revision is `newest` held at `revision`; nil where it did not exist.
  func value(of newest: KeyValue, at revision: Int64) -> KeyValue? {
    var found: KeyValue? = newest
    while let kv = found, kv.modRevision > revision { found = self.revision(before: kv) }
    return found.flatMap { $0.isTombstone ? nil : $0 }
  }

  /// Every revision of `key` that is not compacted, the oldest first; a deletion is one too.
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
    var all = Array(live.values) + Array(graves.values)
    for place in firstPosition(atOrAfter: compactRevision + 1)..<history.endIndex {
      guard let before = history[place].before,
        !before.isTombstone || before.modRevision > compactRevision
      else { continue }
      all.append(before)
    }
    return all.sorted { ($0.modRevision, $0.subRevision) < ($1.modRevision, $1.subRevision) }
  }
}
