import Basics
import PersistentCollections

/// A disk that keeps records: a write is durable once its fsync is done, and what was not is gone
/// after a power loss.
@frozen
public struct Disk<Record: Sendable>: Sendable {
  /// A write whose fsync is under way.
  @usableFromInline struct Write: Sendable {
    @usableFromInline var id: UInt64
    @usableFromInline var records: [Record]
    @inlinable init(id: UInt64, records: [Record]) {
      self.id = id
      self.records = records
    }
  }

  @usableFromInline var platter = PersistentLog<Record>()
  @usableFromInline var pending = BoundedQueue<Write>(capacity: 1 << 16)
  @usableFromInline var busyUntil = Tick.zero
  /// The time an fsync takes, drawn evenly from this range: a data-centre SSD's.
  public var fsync: (low: Span, high: Span) = (.microseconds(400), .microseconds(1_200))
  /// Added to each fsync while the disk is slow.
  public var delay = Span.zero
  /// On a full disk no file can grow. Records are still written, as into room that was set aside
  /// for them: what has to grow is its owner's to know.
  public var isFull = false
  @usableFromInline var rotten: Int?
  /// Up to where `replaceRecent` has come.
  @usableFromInline var looked = 0

  @inlinable public init() {}

  /// What survives a power loss, in the order of writing.
  @inlinable public var durable: PersistentLog<Record> { _read { yield platter } }

  /// The number of a record whose bits have rotted.
  public var corruptRecord: Int? { rotten }

  public var pendingWrites: Int { pending.count }

  /// Begins a write and its fsync. Returns when the fsync will be done. One write follows the
  /// other, as through one file descriptor.
  @inlinable public mutating func write(
    _ records: [Record], id: UInt64, now: Tick, seed: UInt64
  ) -> Tick {
    let hasCapacity = pending.push(Write(id: id, records: records))
    precondition(hasCapacity, "write \(id) while \(pending.count) others wait for their fsync")
    let start = max(now, busyUntil)
    var draws = Draws(seed, start.microseconds)
    busyUntil = start + draws.span(fsync.low, fsync.high) + delay
    return busyUntil
  }

  /// The oldest write's fsync is done; its number.
  @inlinable public mutating func completeOldest() -> UInt64? {
    guard let write = pending.pop() else { return nil }
    for record in write.records { platter.append(record) }
    return write.id
  }

  /// The power is gone: of the writes under way, a prefix drawn from the seed may have reached the
  /// platter, whole records only. One that stands for several says so by its `parts`, of which the
  /// last is itself.
  @inlinable public mutating func losePower(
    draws: inout Draws, parts: (Record) -> [Record] = { [$0] }
  ) {
    if let write = pending.first {
      let records = write.records.map(parts)
      var survivors = draws.index(below: records.reduce(1) { $0 + $1.count })
      for parts in records where survivors > 0 {
        if survivors >= parts.count {
          platter.append(parts[parts.count - 1])
        } else {
          for part in parts.prefix(survivors) { platter.append(part) }
        }
        survivors -= min(survivors, parts.count)
      }
    }
    clearPending()
  }

  /// The writing process was killed but the host lives: the kernel finishes what it was given.
  @inlinable public mutating func loseWriter() {
    while let write = pending.pop() {
      for record in write.records { platter.append(record) }
    }
    busyUntil = .zero
  }

  /// Loses the newest durable records, as a disk does that acknowledges what is only in its cache.
  /// No working disk does so: for tests.
  @inlinable public mutating func loseTail(_ count: Int) {
    platter.dropSuffix(from: max(platter.startIndex, platter.endIndex - count))
  }

  /// Frees what a snapshot has made needless.
  @inlinable public mutating func dropPrefix(before index: Int) {
    platter.dropPrefix(before: index)
    if let record = rotten, record < platter.startIndex { rotten = nil }
  }

  /// Takes over the storage of another disk for the records of which `isSame` says so.
  @inlinable public mutating func share(with other: Disk, where isSame: (Record, Record) -> Bool) {
    platter.share(with: other.platter, where: isSame)
  }

  /// Puts others in the place of records, those written since the last time and those that were open
  /// then.
  ///
  /// - Parameters:
  ///   - isOpen: whether a record may have to be replaced later; it is left as it is.
  ///   - twin: a record that says the same in less room; nil for none.
  @inlinable public mutating func replaceRecent(
    unless isOpen: (Record) -> Bool, by twin: (Record) -> Record?
  ) {
    let first = max(platter.startIndex, min(looked, platter.endIndex))
    looked = platter.endIndex
    for place in first..<platter.endIndex {
      if isOpen(platter[place]) {
        looked = min(looked, place)
      } else if let record = twin(platter[place]) {
        platter[place] = record
      }
    }
  }

  /// A new, empty disk in place of this one.
  @inlinable public mutating func erase() {
    platter = PersistentLog()
    looked = 0
    rotten = nil
    clearPending()
  }

  /// Other contents, as a restore from a backup writes them.
  public mutating func replace(with records: [Record]) {
    erase()
    for record in records { platter.append(record) }
  }

  /// Bits rot in a durable record; whoever reads it next finds that its checksum does not fit.
  public mutating func corrupt(_ index: Int) {
    if index >= platter.startIndex, index < platter.endIndex { rotten = index }
  }

  @inlinable mutating func clearPending() {
    pending = BoundedQueue(capacity: 1 << 16)
    busyUntil = .zero
  }
}
