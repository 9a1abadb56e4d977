import Basics
import Engine
import KubeAPI
import TerminalCore

/// What Enter shows of a key of etcd's.
extension AppState {
  func keyLines(_ id: String) -> [SheetLine] {
    // A row of the newest writes names the revision too.
    let parts = id.split(separator: "@", maxSplits: 1)
    let path = String(parts.first ?? "")
    let revision = parts.count > 1 ? Int64(parts[1]) : nil
    guard let store = timeline.world.store else {
      return [SheetLine("no etcd member is running", .error)]
    }
    let found = store.entry(named: path, at: revision)
    guard let kv = found, !kv.isTombstone else {
      return [
        SheetLine(
          revision.map { "Deleted at revision \($0), or compacted since." } ?? "No such key.", .dim)
      ]
    }
    let fields: [SheetLine] = [
      .field("Created", "at revision \(kv.createRevision)"),
      .field("Written", "at revision \(kv.modRevision)"),
      .field("Version", "\(kv.version): writes since it was created"),
      .field(
        "Lease", kv.lease == 0 ? "none" : String(UInt64(bitPattern: kv.lease), radix: 16)),
      .field("Size", "\(kv.storedSize) bytes with its key"),
    ]
    let object = World.object(storedAs: kv.value, revision: kv.modRevision)
    let text =
      object?.json().yaml ?? String(decoding: kv.value.encoded().prefix(4000), as: UTF8.self)
    return fields + [SheetLine(""), .heading("Value")] + SheetLine.block(text)
  }
}
