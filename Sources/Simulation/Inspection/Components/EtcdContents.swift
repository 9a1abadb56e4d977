import Engine
import Etcd
import MVCC

/// The rows of the etcd view: members and keys.
package struct EtcdContents: Sendable {
  package typealias MemberView = EtcdView
  package typealias LogEntry = EtcdMember.LogEntry

  /// Whether keys are shown as a directory tree or as a list of the latest writes.
  package enum Arrangement: Sendable, Hashable { case tree, newest }

  /// A key, a directory of keys, or a write of one.
  package struct KeyRow: Sendable {
    package let id: String
    package let name: String
    package let depth: Int
    /// The number of keys in a directory; nil for a key.
    package var count: Int?
    package var isOpen = false
    package var createRevision: Int64 = 0
    package var modRevision: Int64 = 0
    package var version: Int64 = 0
    package var size = 0
    package var lease: Int64 = 0
    package var isDelete = false
  }

  package let members: [String]
  package private(set) var keys: [KeyRow] = []
  package private(set) var revision: Int64 = 0
  package private(set) var compactRevision: Int64 = 0
  package private(set) var keyCount = 0
  package let arrangement: Arrangement

  /// The maximum number of rows per directory. The user can filter to see others.
  private static let directoryLimit = 500
  private static let newestLimit = 500

  package init(_ world: World, arrangement: Arrangement, open: Set<String>, _ filter: String) {
    members = world.etcdMemberNames
    self.arrangement = arrangement
    guard let store = world.store else { return }
    revision = store.revision
    compactRevision = max(store.compactRevision, 0)
    keyCount = store.keyCount
    switch arrangement {
    case .tree where filter.isEmpty: addDirectory("", depth: 0, store, open)
    case .tree: addMatches(store, RowFilter(filter))
    case .newest: addNewest(store, RowFilter(filter))
    }
  }

  /// Adds the rows under a prefix. For a closed directory, it counts the keys and skips past them.
  private mutating func addDirectory(
    _ prefix: String, depth: Int, _ store: Store, _ open: Set<String>
  ) {
    let end: Key? = prefix.isEmpty ? nil : Key(prefix).prefixEnd
    var cursor = prefix.isEmpty ? Key(bytes: [0]) : Key(prefix)
    for _ in 0..<Self.directoryLimit {
      guard let kv: KeyValue = store.newestRevisions(from: cursor, to: end, limit: 1).first else {
        return
      }
      let rest = kv.key.text.dropFirst(prefix.count)
      // A leading slash is part of the first name.
      guard let slash = rest.dropFirst().firstIndex(of: "/") else {
        add(kv, name: String(rest), depth: depth)
        cursor = kv.key.successor
        continue
      }
      let directory = prefix + rest[...slash]
      var count = RangeRequest(prefix: Key(directory), serializable: true)
      count.countOnly = true
      let isOpen = open.contains(directory)
      keys.append(
        KeyRow(
          id: directory, name: String(rest[...slash]), depth: depth,
          count: (try? store.range(count))?.count ?? 0, isOpen: isOpen))
      if isOpen { addDirectory(directory, depth: depth + 1, store, open) }
      cursor = Key(directory).prefixEnd
    }
  }

  /// The matching keys by their full names, whichever directories are open.
  private mutating func addMatches(_ store: Store, _ filter: RowFilter) {
    let matches: [KeyValue] = store.newestRevisions(
      from: Key(bytes: [0]), to: nil, limit: Self.directoryLimit
    ) { filter.admits($0.text) }
    for kv in matches { add(kv, name: kv.key.text, depth: 0) }
  }

  private mutating func add(_ kv: KeyValue, name: String, depth: Int) {
    keys.append(
      KeyRow(
        id: kv.key.text, name: name, depth: depth, createRevision: kv.createRevision,
        modRevision: kv.modRevision, version: kv.version, size: kv.storedSize, lease: kv.lease,
        isDelete: kv.isTombstone))
  }

  /// Adds the writes from the newest back to the last compaction.
  private mutating func addNewest(_ store: Store, _ filter: RowFilter) {
    var index = store.history.endIndex
    while index > store.history.startIndex, keys.count < Self.newestLimit {
      index -= 1
      let kv = store.history[index].kv
      let text = kv.key.text
      guard filter.isEmpty || filter.admits(text) else { continue }
      keys.append(
        KeyRow(
          id: "\(text)@\(kv.modRevision)", name: text, depth: 0,
          createRevision: kv.createRevision, modRevision: kv.modRevision, version: kv.version,
          size: kv.storedSize, lease: kv.lease, isDelete: kv.isTombstone))
    }
  }
}
