import Basics
import PersistentCollections

/// A disk that stores records. A write is durable once its fsync completes, and a power loss drops
/// the rest.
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

  @usableFromInline var durableRecords = PersistentLog<Record>()
  @usableFromInline var pending = BoundedQueue<Write>(capacity: 1 << 16)
  @usableFromInline var busyUntil = Tick.zero
  /// The range of fsync latencies, sampled uniformly. The default is typical of a data center SSD.
  public var fsync: (low: Span, high: Span) = (.microseconds(400), .microseconds(1_200))
  /// Added to each fsync while the disk is slow.
  public var delay = Span.zero
  /// On a full disk no file can grow. Records are still written, as if into preallocated space. The
  /// disk's owner decides which writes need more space and fail.
  public var isFull = false
  @usableFromInline var corruptIndex: Int?
  /// The index at which the next `replaceRecent` starts.
  @usableFromInline var replacedUpTo = 0

  @inlinable public init() {}

  /// The records that survive a power loss, in write order.
  @inlinable public var durable: PersistentLog<Record> { _read { yield durableRecords } }

  /// The index of the corrupt record, if any.
  public var corruptRecord: Int? { corruptIndex }

  public var pendingWrites: Int { pending.count }

  /// Starts a write and its fsync, and returns the completion time. Writes are sequential, as
  /// through one file descriptor.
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

  /// Completes the oldest pending write and returns its ID.
  @inlinable public mutating func completeOldest() -> UInt64? {
    guard let write = pending.pop() else { return nil }
    for record in write.records { durableRecords.append(record) }
    return write.id
  }

  /// Simulates a power loss. A random prefix of the pending records survives, in whole records
  /// only.
  ///
  /// - Parameter parts: splits a record that combines several. The last part must be the record
  ///   itself.
  @inlinable public mutating func losePower(
    draws: inout Draws, parts: (Record) -> [Record] = { [$0] }
  ) {
    if let write = pending.first {
      let records = write.records.map(parts)
      var survivors = draws.index(below: records.reduce(1) { $0 + $1.count })
      for parts in records where survivors > 0 {
        if survivors >= parts.count {
          durableRecords.append(parts[parts.count - 1])
        } else {
          for part in parts.prefix(survivors) { durableRecords.append(part) }
        }
        survivors -= min(survivors, parts.count)
      }
    }
    clearPending()
  }

  /// Completes the pending writes, as the kernel does when only the writing process is killed.
  @inlinable public mutating func loseWriter() {
    while let write = pending.pop() {
      for record in write.records { durableRecords.append(record) }
    }
    busyUntil = .zero
  }

  /// Drops the newest durable records, like a faulty disk that acknowledges writes from its cache.
  /// For tests only.
  @inlinable public mutating func loseTail(_ count: Int) {
    durableRecords.dropSuffix(from: max(durableRecords.startIndex, durableRecords.endIndex - count))
  }

  /// Frees the records that a snapshot has made unnecessary.
  @inlinable public mutating func dropPrefix(before index: Int) {
    durableRecords.dropPrefix(before: index)
    if let record = corruptIndex, record < durableRecords.startIndex { corruptIndex = nil }
  }

  /// Shares another disk's storage for the records that `isSame` considers equal.
  @inlinable public mutating func share(with other: Disk, where isSame: (Record, Record) -> Bool) {
    durableRecords.share(with: other.durableRecords, where: isSame)
  }

  /// Replaces records with smaller equivalents. Covers those written since the last call and those
  /// that were open then.
  ///
  /// - Parameter isOpen: whether to skip a record for now and revisit it in the next call.
  /// - Parameter twin: returns a smaller equivalent of a record, or nil to keep it.
  @inlinable public mutating func replaceRecent(
    unless isOpen: (Record) -> Bool, by twin: (Record) -> Record?
  ) {
    let first = max(durableRecords.startIndex, min(replacedUpTo, durableRecords.endIndex))
    replacedUpTo = durableRecords.endIndex
    for place in first..<durableRecords.endIndex {
      if isOpen(durableRecords[place]) {
        replacedUpTo = min(replacedUpTo, place)
      } else if let record = twin(durableRecords[place]) {
        durableRecords[place] = record
      }
    }
  }

  /// Replaces the disk with an empty one.
  @inlinable public mutating func erase() {
    durableRecords = PersistentLog()
    replacedUpTo = 0
    corruptIndex = nil
    clearPending()
  }

  /// Replaces the disk's contents, as a restore from a backup does.
  public mutating func replace(with records: [Record]) {
    erase()
    for record in records { durableRecords.append(record) }
  }

  /// Corrupts a durable record, so that its checksum fails on the next read.
  public mutating func corrupt(_ index: Int) {
    if index >= durableRecords.startIndex, index < durableRecords.endIndex { corruptIndex = index }
  }

  @inlinable mutating func clearPending() {
    pending = BoundedQueue(capacity: 1 << 16)
    busyUntil = .zero
  }
}
