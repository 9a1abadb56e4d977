import Inspection
import TerminalCore

/// The history that etcd keeps, of the whole store and of one key.
extension EtcdPanes {
  /// The store's revisions as a bar, split at the compaction.
  func renderRevisionBar(_ canvas: inout Canvas, in rect: Rect) {
    let isAscii: Bool = canvas.glyphs.alphabet == .ascii
    let left: String =
      model.compactRevision > 0 ? " compacted up to \(model.compactRevision) " : " not compacted "
    let right: String = " revision \(model.revision)"
    let width: Int = max(rect.width - left.count - right.count - 8, 0)
    let gone: Int = min(
      Int(Double(width) * Double(model.compactRevision) / Double(max(model.revision, 1))), width)
    canvas.line(
      [
        canvas.span(" Store ", .title),
        canvas.span(String(repeating: isAscii ? "." : "░", count: gone), .dim),
        canvas.span(left, model.compactRevision > 0 ? .warn : .dim),
        canvas.span(String(repeating: isAscii ? "#" : "━", count: width - gone), .ok),
        canvas.span(right),
      ], in: rect)
  }

  /// The keys, and below them the revisions of the selected one.
  func renderKeysAndRevisions(_ canvas: inout Canvas, in rect: Rect) {
    let frame: Int = 1
    let share: Int = rect.height - min(max(rect.height * 2 / 5, 7), 14)
    let (keys, rest): (Rect, Rect) = rect.cut(
      top: max(min(model.keys.count + frame + 1, share), frame + 2))
    renderKeys(&canvas, in: keys)
    guard case .key(let row)? = canvas.context.selectedRow(in: .keys),
      let history: KeyHistory = canvas.context.cluster.history(ofKey: row),
      !history.revisions.isEmpty
    else {
      let inner: Rect = canvas.framed("Revisions", in: rest)
      return canvas.line("  Select a key to see its revisions.", .dim, in: inner)
    }
    let inner: Rect = canvas.framed(
      "Revisions of \(history.key)", in: rest,
      subtitle: [canvas.span("\(history.revisions.count) kept", .dim)])
    canvas.lines(history.lines(limit: inner.height), in: inner, wraps: false)
  }
}
