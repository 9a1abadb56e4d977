extension Store {
  /// Traps if the store is inconsistent. Scans the whole store, so it is for tests only.
  public func checkInvariants() {
    precondition(openChanges == 0, "a transaction was left open")
    precondition(compactRevision <= revision, "compacted \(compactRevision) of \(revision)")
    var size = Store.emptySize
    for (isActive, map) in [(true, live), (false, tombstones)] {
      for (key, newest) in map {
        precondition(newest.isTombstone != isActive, "\(key) lies in the wrong map")
        let all = revisions(of: key)
        var last: Int64 = 0
        for kv in all {
          precondition(kv.key == key, "\(kv.key) under \(key)")
          precondition(kv.modRevision > last, "\(key): \(kv.modRevision) after \(last)")
          last = kv.modRevision
          size += kv.storedSize
        }
        precondition(last <= revision, "\(key) was written in the future")
        precondition(isActive || newest.modRevision > compactRevision, "\(key): a grave too old")
        if isActive, newest.lease != 0 {
          precondition(
            leases[newest.lease]?.keys.contains(key) == true, "\(key): not at its lease")
        }
      }
    }
    precondition(size == sizeInUse, "size \(sizeInUse), counted \(size)")
    for (id, lease) in leases {
      for key in lease.keys.keys {
        precondition(live[key]?.lease == id, "lease \(id) holds \(key), which left it")
      }
    }
    var last: Int64 = 0
    for event in history {
      precondition(event.kv.modRevision >= last, "history goes back at \(event.kv)")
      precondition(event.kv.modRevision >= compactRevision, "history holds \(event.kv)")
      last = event.kv.modRevision
    }
  }
}
