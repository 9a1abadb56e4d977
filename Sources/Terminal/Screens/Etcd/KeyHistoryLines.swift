import Basics
import Inspection
import TerminalCore

extension KeyHistory {
  /// At most `limit` lines: the newest revisions, and then the compaction line.
  package func lines(limit: Int) -> [SheetLine] {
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
