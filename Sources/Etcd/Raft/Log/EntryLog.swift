import Basics
import PersistentCollections

/// A sequence of consecutive entries. Copies share their unmodified storage.
struct EntryLog: Sendable {
  private var entries: PersistentLog<Entry.Stored>

  init(firstIndex: UInt64) { entries = PersistentLog(startIndex: Int(firstIndex)) }

  /// The index of the first entry, or of the next one if the log is empty.
  var firstIndex: UInt64 { UInt64(entries.startIndex) }
  /// The index the next entry gets.
  var endIndex: UInt64 { UInt64(entries.endIndex) }
  var count: Int { entries.count }

  subscript(index: UInt64) -> Entry { entries[Int(index)].entry(at: index) }

  func term(at index: UInt64) -> UInt64 { entries[Int(index)].term }

  mutating func append(_ entry: Entry) {
    precondition(entry.index == endIndex, "entry \(entry.index) where \(endIndex) is next")
    entries.append(Entry.Stored(entry))
  }

  /// Replaces an entry's data with an equivalent representation.
  mutating func replaceData(at index: UInt64, by data: Blob) { entries[Int(index)].data = data }

  /// Forgets the entries from `index` on.
  mutating func truncate(from index: UInt64) { entries.dropSuffix(from: Int(index)) }

  /// Forgets the entries before `index`.
  mutating func dropPrefix(to index: UInt64) { entries.dropPrefix(before: Int(index)) }

  /// Saves memory by sharing the storage of identical entries with another member's log.
  mutating func share(with other: EntryLog) {
    entries.share(with: other.entries) { $0.isIdentical(to: $1) }
  }

  /// The entries of `range` as far as they fit into `limit` encoded bytes, at least one.
  func slice(_ range: Range<UInt64>, fitting limit: UInt64) -> [Entry] {
    precondition(range.lowerBound >= firstIndex && range.upperBound <= endIndex, "slice \(range)")
    var result: [Entry] = []
    if range.isEmpty { return result }
    result.reserveCapacity(limit == .max ? range.count : min(range.count, 128))
    var size: UInt64 = 0
    for index in range {
      let entry = self[index]
      if limit != .max {
        size += entry.encodedSize
        if size > limit, !result.isEmpty { break }
      }
      result.append(entry)
    }
    return result
  }
}

extension EntryLog: Digestible {
  func digest(into digest: inout Digest) {
    digest.combine(firstIndex)
    digest.combine(count)
    for index in firstIndex..<endIndex { self[index].digest(into: &digest) }
  }
}
