import Basics

/// The event queue: a hierarchical timing wheel with 256 slots per level and one-microsecond ticks
/// (Varghese and Lauck 1987).
///
/// Deliveries at the same tick come out in insertion order. An entry is stored on the level of the
/// highest byte in which its tick differs from `position`. When the wheel reaches a slot of a
/// higher level, its entries move down before anything else can be inserted there, which preserves
/// the order.
///
/// The lowest level has no slots. The current 256 ticks have few entries, so they are kept in one
/// sorted array, `due`. A slot per tick would touch several cache lines per entry.
@frozen
public struct TimingWheel<Payload: Sendable>: Sendable {
  @usableFromInline struct Entry: Sendable {
    @usableFromInline var tick: UInt64
    @usableFromInline var payload: Payload
    @inlinable init(tick: UInt64, payload: Payload) {
      self.tick = tick
      self.payload = payload
    }
  }

  /// The four upper levels cover 2⁴⁰ µs (12.7 days) from `position`. Later entries are kept in
  /// `far`.
  @inlinable static var levels: Int { 5 }

  /// The entries of one slot in insertion order: full chunks, followed by `tail`. A slot that spans
  /// seconds or minutes holds thousands of timers, and chunking avoids copying them all on the
  /// first insert after the world is copied.
  @usableFromInline struct Slot: Sendable, RandomAccessCollection {
    /// A trade-off: writing to a copy of the world copies the tails of about ten slots, but halving
    /// the chunk size makes the kernel alone 50 % slower.
    @inlinable static var chunkSize: Int { 16 }

    @usableFromInline var full: ContiguousArray<ContiguousArray<Entry>> = []
    @usableFromInline var tail: ContiguousArray<Entry> = []

    @inlinable init() {}

    @inlinable var startIndex: Int { 0 }
    @inlinable var endIndex: Int { full.count * Self.chunkSize + tail.count }
    @inlinable subscript(place: Int) -> Entry {
      let chunk = place / Self.chunkSize
      return chunk < full.count
        ? full[chunk][place % Self.chunkSize] : tail[place % Self.chunkSize]
    }

    /// Visits the entries in order and in place. Subscripting would locate and copy each one
    /// separately.
    @inlinable func forEachChunk(_ body: (UnsafeBufferPointer<Entry>) -> Void) {
      for chunk in full { chunk.withUnsafeBufferPointer(body) }
      tail.withUnsafeBufferPointer(body)
    }

    @inlinable mutating func append(_ entry: Entry) {
      if tail.count == Self.chunkSize {
        full.append(tail)
        tail = []
        tail.reserveCapacity(Self.chunkSize)
      }
      tail.append(entry)
    }

    @inlinable mutating func remove(at place: Int) -> Entry {
      let all = Array(self)
      self = Slot()
      for (index, entry) in all.enumerated() where index != place { append(entry) }
      return all[place]
    }
  }

  /// All slots, in leaves of 16, so that a write to a copy of the world copies only one leaf. Most
  /// leaves are empty and share one instance.
  @usableFromInline struct Slots: Sendable {
    @usableFromInline var leaves: ContiguousArray<ContiguousArray<Slot>>
    @usableFromInline let empty: ContiguousArray<Slot>

    @inlinable init(count: Int) {
      empty = ContiguousArray(repeating: Slot(), count: 16)
      leaves = ContiguousArray(repeating: empty, count: count >> 4)
    }

    @inlinable subscript(place: Int) -> Slot {
      @inline(__always) _read { yield leaves[place >> 4][place & 15] }
      @inline(__always) _modify { yield &leaves[place >> 4][place & 15] }
    }

    /// - Parameter occupied: a bitmap of the non-empty slots.
    @usableFromInline mutating func releaseCapacity(_ occupied: [UInt64]) {
      for leaf in leaves.indices {
        guard (occupied[leaf >> 2] >> (UInt64(leaf & 3) * 16)) & 0xFFFF != 0 else {
          leaves[leaf] = empty
          continue
        }
        for place in leaves[leaf].indices where leaves[leaf][place].tail.hasSpareCapacity {
          leaves[leaf][place].tail = leaves[leaf][place].tail[...].withExactCapacity
        }
      }
    }
  }

  /// The entries in the current 256 ticks, sorted by tick and order. Those before `cursor` have
  /// been delivered.
  @usableFromInline var due: ContiguousArray<Entry> = []
  @usableFromInline var cursor = 0
  /// The slots of level 1 and above. Level l starts at index (l - 1) × 256.
  @usableFromInline var slots: Slots
  @usableFromInline var occupied: [UInt64]
  @usableFromInline var far = Slot()
  @usableFromInline var position: UInt64 = 0
  /// The number of pending deliveries.
  public var count: Int { waiting }
  @usableFromInline var waiting = 0

  @inlinable public init() {
    slots = Slots(count: (Self.levels - 1) * 256)
    occupied = Array(repeating: 0, count: (Self.levels - 1) * 4)
  }

  /// Schedules `payload` for `tick`. A tick in the past counts as the present.
  @inlinable public mutating func schedule(_ payload: Payload, at tick: Tick) {
    place(Entry(tick: max(tick.microseconds, position), payload: payload))
    waiting += 1
  }

  /// Takes the next delivery that is due by `deadline`. If there is none, the wheel advances to
  /// `deadline`, and nothing can be scheduled before that any more.
  @inlinable public mutating func next(through deadline: Tick) -> (tick: Tick, payload: Payload)? {
    while cursor == due.count {
      guard cascade(through: deadline.microseconds) else { return nil }
    }
    let tick = due[cursor].tick
    guard tick <= deadline.microseconds else { return nil }
    position = tick
    let payload = due[cursor].payload
    cursor += 1
    if cursor == due.count { emptyDue() }
    waiting -= 1
    return (Tick(microseconds: tick), payload)
  }

  /// The tick of the next delivery.
  @inlinable public var nextTick: Tick? {
    if cursor < due.count { return Tick(microseconds: due[cursor].tick) }
    for level in 1..<Self.levels {
      let current = Int(position >> UInt64(8 * level) & 0xFF)
      if let slot = firstOccupied(level: level, from: current + 1) {
        return slots[Self.index(level, slot)].map(\.tick).min().map(Tick.init(microseconds:))
      }
    }
    return far.map(\.tick).min().map(Tick.init(microseconds:))
  }

  /// All pending deliveries, by tick and order. Scans the whole wheel.
  public func pending() -> [(tick: Tick, payload: Payload)] {
    var all: [(Tick, Payload)] = []
    all.reserveCapacity(count)
    walk { tick, _, payload in
      all.append((tick, payload))
      return true
    }
    return all
  }

  @inlinable static func index(_ level: Int, _ slot: Int) -> Int { (level - 1) << 8 | slot }

  @inlinable mutating func place(_ entry: Entry) {
    let difference = entry.tick ^ position
    if difference >> 8 == 0 { return insert(entry) }
    guard difference >> UInt64(8 * Self.levels) == 0 else {
      far.append(entry)
      return
    }
    let level = (63 - difference.leadingZeroBitCount) >> 3
    let slot = Int(entry.tick >> UInt64(8 * level) & 0xFF)
    slots[Self.index(level, slot)].append(entry)
    occupied[(level - 1) << 2 | slot >> 6] |= 1 << UInt64(slot & 63)
  }

  /// Inserts an entry into `due`, after the others with the same tick.
  @inlinable mutating func insert(_ entry: Entry) {
    var low = cursor
    var high = due.count
    while low < high {
      let middle = (low + high) >> 1
      if due[middle].tick <= entry.tick { low = middle + 1 } else { high = middle }
    }
    if low == due.count { due.append(entry) } else { due.insert(entry, at: low) }
  }

  /// Frees unused capacity. Call it before making a long-lived copy.
  public mutating func releaseCapacity() {
    due = due[cursor...].withExactCapacity
    cursor = 0
    slots.releaseCapacity(occupied)
  }

  @inlinable mutating func emptyDue() {
    // Free the capacity after a burst, but keep a small buffer for reuse.
    due.removeAll(keepingCapacity: due.capacity <= 64)
    cursor = 0
  }

  @inlinable func firstOccupied(level: Int, from start: Int) -> Int? {
    guard start < 256 else { return nil }
    var word = start >> 6
    var bits = occupied[(level - 1) << 2 | word] & (~0 << UInt64(start & 63))
    while bits == 0 {
      word += 1
      if word == 4 { return nil }
      bits = occupied[(level - 1) << 2 | word]
    }
    return word << 6 | bits.trailingZeroBitCount
  }

  /// Moves the next occupied slot of a higher level down, if it starts by `deadline`. Call it only
  /// when `due` is exhausted.
  @inlinable mutating func cascade(through deadline: UInt64) -> Bool {
    for level in 1..<Self.levels {
      let shift = UInt64(8 * level)
      let current = Int(position >> shift & 0xFF)
      guard let slot = firstOccupied(level: level, from: current + 1) else { continue }
      let above = shift + 8
      let start = ((position >> above) << above) | UInt64(slot) << shift
      guard start <= deadline else { return false }
      position = start
      occupied[(level - 1) << 2 | slot >> 6] &= ~(1 << UInt64(slot & 63))
      if level == 1 {
        // The slot's entries become `due`, so swap the arrays.
        swap(&due, &slots[slot].tail)
        if !slots[slot].full.isEmpty {
          let full = slots[slot].full
          slots[slot].full = []
          due = ContiguousArray(full.joined()) + due
        }
        sortDue()
        return true
      }
      // Move the entries out so that the slot's buffer can be reused. None of them stays on this
      // level.
      var entries = Slot()
      swap(&entries, &slots[Self.index(level, slot)])
      for chunk in entries.full { for entry in chunk { place(entry) } }
      for entry in entries.tail { place(entry) }
      if level == 2 {
        // Keep the capacity, because these slots are reused soon.
        entries.tail.removeAll(keepingCapacity: true)
        slots[Self.index(level, slot)].tail = entries.tail
      }
      return true
    }
    guard let first = far.map(\.tick).min(), first <= deadline else { return false }
    let reach = UInt64(8 * Self.levels)
    position = (first >> reach) << reach
    let entries = far
    far = Slot()
    for entry in entries { place(entry) }
    return true
  }

  /// Sorts `due` stably by tick.
  @inlinable mutating func sortDue() {
    guard due.count > 1 else { return }
    guard due.count <= 32 else {
      let entries = due
      due.removeAll()
      due.reserveCapacity(entries.count)
      for place in order(of: entries) { due.append(entries[place.index]) }
      return
    }
    for sorted in 1..<due.count {
      var at = sorted
      while at > 0, due[at - 1].tick > due[at].tick {
        due.swapAt(at - 1, at)
        at -= 1
      }
    }
  }
}

extension ContiguousArray {
  /// Whether the capacity exceeds the count by more than a quarter.
  fileprivate var hasSpareCapacity: Bool { capacity > count + count / 4 }
}

extension ArraySlice {
  fileprivate var withExactCapacity: ContiguousArray<Element> {
    var exact: ContiguousArray<Element> = []
    exact.reserveCapacity(count)
    exact.append(contentsOf: self)
    return exact
  }
}
