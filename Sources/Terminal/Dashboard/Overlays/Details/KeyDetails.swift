import Basics
import Engine
import Inspection
import KubeAPI
import Screens
import TerminalCore

extension DetailLines {
  func history(ofKey row: String) -> KeyHistory? {
    timeline.world.store.map { KeyHistory(row: row, in: $0) }
  }

  /// The details of an etcd key: its revisions, and the value of the selected one.
  func keyLines(_ row: String) -> [SheetLine] {
    guard let history: KeyHistory = history(ofKey: row) else {
      return [SheetLine("No member is running.", .error)]
    }
    let revisions: [SheetLine] = [.heading("Revisions, newest first")] + history.lines(limit: 50)
    guard let kv = history.selected, !kv.isTombstone else { return revisions }
    let fields: [SheetLine] = [
      .field("Created", "at revision \(kv.createRevision)"),
      .field("Written", "at revision \(kv.modRevision)"),
      .field("Version", "\(kv.version) (writes since it was created)"),
      .field("Lease", kv.lease == 0 ? "none" : String(UInt64(bitPattern: kv.lease), radix: 16)),
      .field("Size", "\(kv.storedSize) bytes, including the key"),
      SheetLine(""),
    ]
    let text: String =
      World.object(storedAs: kv.value, revision: kv.modRevision)?.json().yaml
      ?? String(decoding: kv.value.encoded().prefix(4000), as: UTF8.self)
    return fields + revisions + [SheetLine(""), .heading("Value")] + SheetLine.block(text)
  }
}
