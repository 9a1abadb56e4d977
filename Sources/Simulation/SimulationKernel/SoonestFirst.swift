/// Where an entry is in its slot.
@usableFromInline
struct TimingWheelPlace: Sendable, Comparable {
  @usableFromInline let tick: UInt64
  @usableFromInline let index: Int

  @inlinable
  init(tick: UInt64, index: Int) {
    self.tick = tick
    self.index = index
  }

  @inlinable
  static func < (a: TimingWheelPlace, b: TimingWheelPlace) -> Bool {
    (a.tick, a.index) < (b.tick, b.index)
  }
}

/// Iterates over positions in order, sorting lazily: the first k of n take about n + k log k steps
/// (incremental quicksort, Paredes and Navarro 2006). In a large cluster one slot holds the next
/// hour's timers, but a view shows only the next few seconds.
@usableFromInline
struct SoonestFirst: Sequence, IteratorProtocol, Sendable {
  @usableFromInline var places: [TimingWheelPlace]
  @usableFromInline var following = 0
  /// The elements before this index are sorted.
  @usableFromInline var sorted = 0
  /// A stack of partition boundaries, nearest last. No element before a boundary is greater than
  /// one after it.
  @usableFromInline var ends: [Int]
  /// Partitions up to this size are sorted completely.
  @usableFromInline static let small = 32

  @inlinable
  init(_ places: [TimingWheelPlace]) {
    self.places = places
    ends = [places.count]
  }

  @inlinable
  mutating func next() -> TimingWheelPlace? {
    guard following < places.count else { return nil }
    if following == sorted { sortMore() }
    following += 1
    return places[following - 1]
  }

  @inlinable
  mutating func sortMore() {
    while let end = ends.last {
      if end == sorted {
        ends.removeLast()
      } else if end - sorted <= Self.small {
        places[sorted..<end].sort()
        sorted = end
        ends.removeLast()
        return
      } else {
        ends.append(partition(sorted, end))
      }
    }
  }

  /// Partitions `start..<end` into two non-empty parts around one of its elements, and returns the
  /// boundary.
  @inlinable
  mutating func partition(_ start: Int, _ end: Int) -> Int {
    // A median-of-three pivot splits sorted input in the middle.
    let (a, b, c) = (places[start], places[(start + end) / 2], places[end - 1])
    let pivot = Swift.max(Swift.min(a, b), Swift.min(Swift.max(a, b), c))
    var (low, high) = (start, end - 1)
    while true {
      while places[low] < pivot { low += 1 }
      while pivot < places[high] { high -= 1 }
      guard low < high else { return low }
      places.swapAt(low, high)
      low += 1
      high -= 1
    }
  }
}
