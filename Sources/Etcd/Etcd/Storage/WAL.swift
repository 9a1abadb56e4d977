import Basics
import Raft

/// One record of a member's disk. A write of several may be torn between two, never inside one.
public enum WALRecord: Sendable {
  /// The first record: whose log it is.
  ///
  /// Indirect, as what is not an entry: there are few of them, and of entries tens of thousands.
  indirect case metadata(memberID: UInt64, clusterID: UInt64)
  case entry(Entry)
  /// An entry and a hard state after it, as nearly each write ends: the one written before, but for
  /// the commit index, which is so far behind the entry. Two records in the room of one.
  case committing(Entry, behind: UInt16)
  indirect case hardState(HardState)
  /// The applied state at one index. One that was `installed` came from the leader and replaces the
  /// log before it; a member's own leaves its log as it is.
  indirect case snapshot(Snapshot, installed: Bool)

  /// Whether the backend's file has to take something in with it.
  public var growsBackend: Bool {
    switch self {
    case .entry, .committing, .snapshot: true
    case .metadata, .hardState: false
    }
  }

  /// About what it takes on disk.
  public var byteCount: Int {
    switch self {
    case .metadata: 24
    case .entry(let entry): 16 + Int(entry.encodedSize)
    case .committing(let entry, _): 40 + Int(entry.encodedSize)
    case .hardState: 24
    case .snapshot(let snapshot, _): 64 + snapshot.data.count
    }
  }

  /// What of it can reach the disk one after the other when the power fails.
  public var parts: [WALRecord] {
    if case .committing(let entry, _) = self { [.entry(entry), self] } else { [self] }
  }

  /// The entry that it holds.
  var entry: Entry? {
    switch self {
    case .entry(let entry), .committing(let entry, _): entry
    case .metadata, .hardState, .snapshot: nil
    }
  }

  /// Whether its entry lies beyond `index`.
  public func isBeyond(_ index: UInt64) -> Bool { entry.map { $0.index > index } ?? false }

  /// The same record with its entry's data as the member's log has it by now, where that is another
  /// object; nil where there is nothing to replace.
  public func settled(by log: MemoryStorage) -> WALRecord? {
    guard let entry, let known = log.entry(at: entry.index), known.isNamesake(of: entry),
      !known.data.isIdentical(to: entry.data)
    else { return nil }
    if case .committing(_, let behind) = self { return .committing(known, behind: behind) }
    return .entry(known)
  }

  /// Whether both are the same record, and hold one and the same object.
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
  /// Ends a write with a hard state, in short where it follows from the one written `before`.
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

/// What a member's disk amounts to, read back after a start.
struct RecoveredLog: Sendable {
  var snapshot = Snapshot.empty
  var hardState = HardState()
  /// Consecutive, from just after the snapshot.
  var entries: [Entry] = []
  var isFresh = true

  init() {}

  /// Reads records in the order they were written; later ones replace earlier ones.
  ///
  /// A snapshot counts only where the hard state written with it survived too: of a torn write the
  /// log before it still stands, as `ValidSnapshotEntries` of etcd's WAL has it.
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
    // A torn write may have left a hard state that speaks of entries which are not there.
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

/// Knows which records of the log are needed no more once a snapshot is durable.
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

  /// The first record needed once a snapshot at `index` is durable in record `record`; nil where
  /// nothing can go.
  mutating func release(snapshot index: UInt64, record: Int) -> Int? {
    guard let i = marks.lastIndex(where: { $0.lastIndex <= index && $0.position <= record })
    else { return nil }
    let position = marks[i].position
    marks.removeFirst(i)
    return position > 0 ? position : nil
  }
}
