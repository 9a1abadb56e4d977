import Basics
import PersistentCollections

/// The records of writes by the revision they made, for the causes of watch events and the ages of
/// beliefs; the newest are kept.
///
/// They come nearly in order: answers overtake each other, and an API server that stood still notes
/// its writes when it goes on. A restore takes the revisions back, or raises them by a billion: what
/// was known around the numbers before stays beside what comes now.
struct RevisionCauses: Sendable {
  /// The record's number by revision, in half a word; 0 where it is not known, or not yet, or beyond
  /// four thousand million.
  private var records = PersistentLog<UInt32>()
  /// The same around other numbers, from before a restore.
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

  /// The first revision that may be known, of those that come now.
  var first: Int64 { Int64(records.startIndex) }

  mutating func insert(_ record: TraceID, revision: Int64) {
    let place = Int(revision)
    if !isNear(place, records) {
      swap(&records, &others)
      // The first to come may have overtaken others.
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

  /// Forgets the revisions after `revision`, whose numbers are given anew.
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
