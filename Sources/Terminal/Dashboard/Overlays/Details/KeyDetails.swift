import Basics
import Engine
import Inspection
import KubeAPI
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

extension KeyHistory {
  /// At most `limit` lines: the newest revisions, and then the compaction line.
  func lines(limit: Int) -> [SheetLine] {
    let shown: Int = revisions.count < limit ? revisions.count : max(limit - 2, 0)
    let digits: Int = "\(revisions.first?.modRevision ?? 0)".count
    var lines: [SheetLine] = (0..<shown).map { index in
      let isTombstone: Bool = revisions[index].isTombstone
      return SheetLine([
        TextRun("  rev " + padded("\(revisions[index].modRevision)", digits + 2), .title),
        TextRun(
          padded(isTombstone ? "tombstone" : "version \(revisions[index].version) ", 12),
          isTombstone ? .error : .ok),
        TextRun(summary(at: index)),
      ])
    }
    if shown < revisions.count {
      lines.append(SheetLine("  and " + counted(revisions.count - shown, "older revision"), .dim))
    }
    let line: SheetLine =
      compactRevision > 0
      ? SheetLine(
        "  ---- compacted at revision \(compactRevision): older versions are gone ----", .warn)
      : SheetLine("  ---- not compacted yet: every revision is kept ----", .dim)
    return lines + [line]
  }
}
