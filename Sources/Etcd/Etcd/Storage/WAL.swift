import Basics
import Raft

/// One record of the write-ahead log. A write may be torn between records, but never inside one.
public enum WALRecord: Sendable {
  /// The first record, which identifies the member and cluster.
  ///
  /// The rare cases are indirect, to keep the tens of thousands of entry records small.
  indirect case metadata(memberID: UInt64, clusterID: UInt64)
  case entry(Entry)
  /// A compact form of an entry followed by a hard state, which is how most writes end. The term
  /// and vote are unchanged, and the commit index is the entry's index minus `behind`.
  case committing(Entry, behind: UInt16)
  indirect case hardState(HardState)
  /// The applied state at one index. An `installed` snapshot came from the leader and replaces the
  /// earlier log. A local snapshot leaves the log unchanged.
  indirect case snapshot(Snapshot, installed: Bool)

  /// Whether this record also makes the backend file grow.
  public var growsBackend: Bool {
    switch self {
    case .entry, .committing, .snapshot: true
    case .metadata, .hardState: false
    }
  }

  /// The parts of this record that reach the disk in sequence. A power failure may keep only the
  /// first.
  public var parts: [WALRecord] {
    if case .committing(let entry, _) = self { [.entry(entry), self] } else { [self] }
  }

  var entry: Entry? {
    switch self {
    case .entry(let entry), .committing(let entry, _): entry
    case .metadata, .hardState, .snapshot: nil
    }
  }

  /// Whether the record holds an entry after `index`.
  public func isBeyond(_ index: UInt64) -> Bool { entry.map { $0.index > index } ?? false }

  /// This record with its entry's data replaced by the object now in `log`; nil if there is nothing
  /// to replace.
  public func settled(by log: MemoryStorage) -> WALRecord? {
    guard let entry, let known = log.entry(at: entry.index), known.hasSameID(of: entry),
      !known.data.isIdentical(to: entry.data)
    else { return nil }
    if case .committing(_, let behind) = self { return .committing(known, behind: behind) }
    return .entry(known)
  }

  /// Whether both records are equal and refer to the same payload object.
  public func isIdentical(to other: WALRecord) -> Bool {
    switch (self, other) {
    case (.entry(let a), .entry(let b)): a.isIdentical(to: b)
    case (.committing(let a, let x), .committing(let b, let y)): x == y && a.isIdentical(to: b)
    case (.hardState(let a), .hardState(let b)): a == b
    default: false
    }
  }
}

extension [WALRecord] {
  /// Appends a hard state. Uses the compact `committing` form if only the commit index differs from
  /// `before`.
  mutating func end(with state: HardState, before: HardState?) {
    if let before, before.term == state.term, before.vote == state.vote,
      case .entry(let entry)? = last, entry.index >= state.commit,
      let behind = UInt16(exactly: entry.index - state.commit)
    {
      self[count - 1] = .committing(entry, behind: behind)
    } else {
      append(.hardState(state))
    }
  }
}

/// The state recovered from the write-ahead log at startup.
struct RecoveredLog: Sendable {
  var snapshot = Snapshot.empty
  var hardState = HardState()
  /// Consecutive, from just after the snapshot.
  var entries: [Entry] = []
  var isFresh = true

  init() {}

  /// Reads records in the order they were written; later ones replace earlier ones.
  ///
  /// A snapshot is valid only if the hard state written with it also survived. Otherwise the
  /// earlier log is used, as in `ValidSnapshotEntries` of etcd's WAL.
  init(_ records: [WALRecord]) {
    isFresh = records.isEmpty
    for record in records {
      switch record {
      case .hardState(let state): hardState = state
      case .committing(let entry, let behind): hardState.commit = entry.index - UInt64(behind)
      case .metadata, .entry, .snapshot: break
      }
    }
    for record in records {
      switch record {
      case .metadata, .hardState: break
      case .entry(let entry), .committing(let entry, _): add(entry)
      case .snapshot(let snapshot, let installed):
        guard snapshot.index <= hardState.commit, snapshot.index > self.snapshot.index else {
          continue
        }
        self.snapshot = snapshot
        entries = installed ? [] : entries.filter { $0.index > snapshot.index }
      }
    }
    // After a torn write, the hard state may refer to entries that are missing.
    let last = entries.last?.index ?? snapshot.index
    hardState.commit = min(hardState.commit, last)
  }

  private mutating func add(_ entry: Entry) {
    guard entry.index > snapshot.index else { return }
    if let first = entries.first, entry.index >= first.index {
      let keep = Int(entry.index - first.index)
      if keep < entries.count { entries.removeLast(entries.count - keep) }
    } else {
      entries = []
    }
    entries.append(entry)
  }
}

/// Tracks which WAL records can be released once a snapshot is durable.
struct WALMarks: Sendable {
  /// Before record `position` no entry beyond `lastIndex` was written.
  private struct Mark: Sendable {
    let position: Int
    let lastIndex: UInt64
  }

  private var marks: [Mark] = []
  private(set) var nextRecord = 0
  private var lastIndex: UInt64 = 0
  /// Records between two marks; etcd cuts a segment every 64 MB.
  private static let interval = 1024

  init(nextRecord: Int, lastIndex: UInt64) {
    self.nextRecord = nextRecord
    self.lastIndex = lastIndex
    marks.append(Mark(position: nextRecord, lastIndex: lastIndex))
  }

  mutating func wrote(_ records: [WALRecord]) {
    for record in records { lastIndex = max(lastIndex, record.entry?.index ?? 0) }
    nextRecord += records.count
    if nextRecord - (marks.last?.position ?? 0) >= WALMarks.interval {
      marks.append(Mark(position: nextRecord, lastIndex: lastIndex))
    }
  }

  /// The first record still needed once the snapshot at `index` is durable at position `record`;
  /// nil if no record can be released.
  mutating func release(snapshot index: UInt64, record: Int) -> Int? {
    guard let i = marks.lastIndex(where: { $0.lastIndex <= index && $0.position <= record })
    else { return nil }
    let position = marks[i].position
    marks.removeFirst(i)
    return position > 0 ? position : nil
  }
}
