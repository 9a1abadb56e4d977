extension RandomAccessCollection {
  /// Binary search for the first element that satisfies `predicate`; `endIndex` if none does. All
  /// matching elements must come after the others.
  @inlinable
  public func partitioningIndex(where predicate: (Element) -> Bool) -> Index {
    var low = startIndex
    var left = count
    while left > 0 {
      let middle = index(low, offsetBy: left / 2)
      if predicate(self[middle]) {
        left /= 2
      } else {
        low = index(after: middle)
        left -= left / 2 + 1
      }
    }
    return low
  }
}
