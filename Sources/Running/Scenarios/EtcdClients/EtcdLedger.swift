import Basics
import Engine
import MVCC

/// The store's contents at every revision, used as the reference for checking historical reads and
/// watches. Each revision is copied once, from the first member that applies it.
struct EtcdLedger: Sendable {
  struct Line: Sendable, Equatable {
    let revision: Int64
    let key: String
    /// Nil if the key was deleted.
    let value: String?
  }

  /// Sorted by revision.
  private(set) var lines: [Line] = []
  private(set) var revision: Int64 = 1

  /// Appends the revisions applied since the last call.
  mutating func read(_ world: World) {
    guard world.monitor.appliedRevision > revision, let store = world.store else { return }
    var position = store.firstPosition(atOrAfter: revision + 1)
    while position < store.history.endIndex {
      let kv = store.history[position].kv
      let value = kv.isTombstone ? nil : String(decoding: kv.value.encoded(), as: UTF8.self)
      lines.append(Line(revision: kv.modRevision, key: kv.key.text, value: value))
      position += 1
    }
    revision = store.revision
  }

  /// The index of the first line at or after `revision`.
  func position(atOrAfter revision: Int64) -> Int {
    lines.partitioningIndex { $0.revision >= revision }
  }

  /// The keys that existed at `revision`, in order, with their values.
  func state(at revision: Int64) -> [Line] {
    var state: [Line] = []
    for line in lines.prefix(position(atOrAfter: revision + 1)) {
      state.removeAll { $0.key == line.key }
      if line.value != nil { state.append(line) }
    }
    return state.sorted { $0.key < $1.key }
  }
}
