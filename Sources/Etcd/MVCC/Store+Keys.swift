extension Store {
  /// The newest revision of each key in a range, in key order. Deleted keys are included until their
  /// tombstones are compacted.
  public func newestRevisions(
    from low: Key, to high: Key?, limit: Int, where isWanted: (Key) -> Bool = { _ in true }
  ) -> [KeyValue] {
    var found: [KeyValue] = []
    for map in [live, tombstones] {
      let end: Int = found.count + limit
      _ = map.forEach(from: low, to: high) { key, revision in
        if isWanted(key) { found.append(revision) }
        return found.count < end
      }
    }
    return Array(found.sorted { $0.key < $1.key }.prefix(limit))
  }
}
