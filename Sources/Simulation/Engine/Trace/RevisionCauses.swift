import Basics
import PersistentCollections

/// Maps recent revisions to the trace records of their writes. Used for the causes of watch events
/// and the ages of cached objects.
///
/// Records arrive only roughly in order: responses overtake each other, and a paused API server
/// records its writes when it resumes. A restore lowers the revision or raises it by a billion, so
/// the range from before the restore is kept separately.
struct RevisionCauses: Sendable {
  /// Record IDs by revision, in 32 bits; 0 if the ID is unknown or does not fit.
  private var records = PersistentLog<UInt32>()
  /// The same for the revision range from before a restore.
  private var others = PersistentLog<UInt32>()
  private let capacity: Int

  init(capacity: Int) { self.capacity = capacity }

  subscript(revision: Int64) -> TraceID? {
    Self.record(revision, in: records) ?? Self.record(revision, in: others)
  }

  private static func record(_ revision: Int64, in log: PersistentLog<UInt32>) -> TraceID? {
    guard revision >= log.startIndex, revision < log.endIndex else { return nil }
    let record = log[Int(revision)]
    return record == 0 ? nil : TraceID(UInt64(record))
  }

  /// The lowest revision in the current range.
  var first: Int64 { Int64(records.startIndex) }

  mutating func insert(_ record: TraceID, revision: Int64) {
    let place = Int(revision)
    if !isNear(place, records) {
      swap(&records, &others)
      // Leave space for earlier revisions whose records arrive later.
      if !isNear(place, records) { records = PersistentLog(startIndex: max(0, place - 256)) }
    }
    guard place >= records.startIndex else { return }
    while records.endIndex <= place { records.append(0) }
    records[place] = UInt32(exactly: record.rawValue) ?? 0
    if records.count > capacity + capacity / 8 {
      records.dropPrefix(before: records.endIndex - capacity)
    }
  }

  private func isNear(_ place: Int, _ log: PersistentLog<UInt32>) -> Bool {
    !log.isEmpty && place >= log.startIndex - capacity && place - log.endIndex <= capacity
  }

  /// Forgets the revisions after `revision`, because their numbers will be reused.
  mutating func forget(after revision: Int64) {
    Self.cut(&records, at: Int(revision) + 1)
    Self.cut(&others, at: Int(revision) + 1)
  }

  private static func cut(_ log: inout PersistentLog<UInt32>, at end: Int) {
    if end <= log.startIndex {
      log = PersistentLog()
    } else if end < log.endIndex {
      log.dropSuffix(from: end)
    }
  }
}
