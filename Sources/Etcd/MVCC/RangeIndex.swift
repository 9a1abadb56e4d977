/// Finds the watched ranges that contain a key, without testing each one.
///
/// Prefixes and single keys are either nested or disjoint, so each range has at most one narrowest
/// enclosing range. The ranges are sorted by start, wider first. A lookup finds the last range that
/// starts at or before the key, and follows the `around` links to its enclosing ranges:
/// ```
///   /registry/            around: none
///     /registry/pods/     around: /registry/
///     /registry/nodes/    around: /registry/
/// ```
/// A range that partly overlaps another is kept separately and tested on every lookup.
struct RangeIndex: Sendable {
  // The nested ranges, in order. They are stored as parallel arrays, because the search reads only
  // the starts.
  private var lows: [Key] = []
  private var highs: [Key?] = []
  private var items: [Int] = []
  /// The index of each range's narrowest enclosing range; -1 for none.
  private var around: [Int] = []
  private var aside: [(range: KeyRange, item: Int)] = []

  init() {}

  init(_ ranges: [(range: KeyRange, item: Int)]) {
    let sorted = ranges.filter { !$0.range.isEmpty }.sorted { a, b in
      if a.range.low != b.range.low { return a.range.low < b.range.low }
      if a.range.high != b.range.high {
        guard let high = a.range.high else { return true }
        return b.range.high.map { $0 < high } ?? false
      }
      return a.item < b.item
    }
    var open: [Int] = []
    for (range, item) in sorted {
      while let top = open.last, let high = highs[top], !(range.low < high) { open.removeLast() }
      if let top = open.last, let outer = highs[top] {
        guard let high = range.high, high <= outer else {
          aside.append((range, item))
          continue
        }
      }
      lows.append(range.low)
      highs.append(range.high)
      items.append(item)
      around.append(open.last ?? -1)
      open.append(lows.count - 1)
    }
  }

  /// Calls `visit` for every range that holds `key`, always in the same order.
  func visit(_ key: Key, _ visit: (Int) -> Void) {
    var low = 0
    var high = lows.count
    while low < high {
      let middle = (low + high) >> 1
      if key < lows[middle] { high = middle } else { low = middle + 1 }
    }
    var i = low - 1
    while i >= 0 {
      if highs[i].map({ key < $0 }) ?? true { visit(items[i]) }
      i = around[i]
    }
    for (range, item) in aside where range.contains(key) { visit(item) }
  }
}
