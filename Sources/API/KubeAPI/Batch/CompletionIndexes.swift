/// A set of an Indexed Job's completion indexes, written as `1,3-5,7`.
package struct CompletionIndexes: Sendable, Equatable {
  private var ranges: RangeSet<Int> = RangeSet()

  package init() {}

  /// Nil unless the text lists indexes and ranges in increasing order.
  package init?(_ text: String) {
    if text.isEmpty { return }
    var last: Int32 = -1
    for part in text.split(separator: ",", omittingEmptySubsequences: false) {
      let bounds: [Int32?] = part.split(separator: "-", omittingEmptySubsequences: false)
        .map { Int32($0) }
      guard bounds.count <= 2, let low: Int32 = bounds[0],
        let high: Int32 = bounds[bounds.count - 1], last < low, low <= high
      else { return nil }
      ranges.insert(contentsOf: Int(low)..<Int(high) + 1)
      last = high
    }
  }

  private init(ranges: RangeSet<Int>) { self.ranges = ranges }

  package var count: Int { ranges.ranges.reduce(0) { $0 + $1.count } }

  package var text: String {
    ranges.ranges.map { range -> String in
      if range.count == 1 { return String(range.lowerBound) }
      return "\(range.lowerBound)\(range.count == 2 ? "," : "-")\(range.upperBound - 1)"
    }.joined(separator: ",")
  }

  package func contains(_ index: Int) -> Bool { ranges.contains(index) }
  package mutating func insert(_ index: Int) { ranges.insert(contentsOf: index..<index + 1) }
  package func union(_ other: Self) -> Self { Self(ranges: ranges.union(other.ranges)) }
  package func intersection(_ other: Self) -> Self {
    Self(ranges: ranges.intersection(other.ranges))
  }
  package func below(_ limit: Int) -> Self {
    Self(ranges: ranges.intersection(RangeSet(0..<max(0, limit))))
  }

  /// The lowest indexes below `limit` that are not in the set.
  package func firstMissing(_ count: Int, below limit: Int) -> [Int] {
    var found: [Int] = []
    for gap in RangeSet(0..<max(0, limit)).subtracting(ranges).ranges where found.count < count {
      found += gap.prefix(count - found.count)
    }
    return found
  }
}
