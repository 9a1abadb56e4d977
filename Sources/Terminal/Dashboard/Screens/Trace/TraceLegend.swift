import KubeAPI
import TerminalCore
import Widgets

/// The legend for the trace's lanes and symbols. The title shows as much as fits, and the help
/// shows all of it.
enum TraceLegend {
  /// The kinds of records, with those of normal operation first.
  private static let kinds: [(kind: Note.Kind, word: String)] = [
    (.write, "write"), (.decision, "decision"), (.observation, "observation"),
    (.lifecycle, "lifecycle"), (.input, "input"), (.leadership, "leadership"),
    (.failure, "failure"),
  ]
  /// How many kinds the title explains.
  private static let main = 5

  /// A shape for each kind of record.
  static func glyph(_ kind: Note.Kind, _ glyphs: Glyphs) -> String {
    switch kind {
    case .decision: glyphs.info
    case .observation: glyphs.follower
    case .leadership: glyphs.leader
    case .lifecycle: glyphs.ok
    case .failure: glyphs.error
    case .write: glyphs.bullet
    case .input: glyphs.warn
    }
  }

  /// The longest legend that fits. The folded count is dropped first, then the shown count.
  static func text(shown: Int, folded: Int, columns: Int, _ glyphs: Glyphs) -> String {
    let shapes = kinds.prefix(main).map { "\(glyph($0.kind, glyphs)) \($0.word)" }
      .joined(separator: "  ")
    let count = "\(shown) shown"
    let rest = folded > 0 ? ", \(folded) heartbeats, leases and events folded" : ""
    return [shapes + "  " + count + rest, shapes + "  " + count, shapes]
      .first { TextWidth.of($0) <= columns } ?? count
  }

  /// The help entries for the Trace view.
  static func bindings(_ glyphs: Glyphs) -> [KeyBinding] {
    let lanes = TraceLane.roles.map { role in
      let lane = TraceLane(role: role, host: "").label
      return KeyBinding(
        role?.name ?? "you: kubectl, etcdctl and faults", group: "Trace lanes",
        keys: [], sign: lane)
    }
    let shapes = kinds.map { kind, word in
      KeyBinding(
        kind == .write ? "write: request, then commit" : word,
        group: "Trace symbols", keys: [], sign: glyph(kind, glyphs))
    }
    return lanes + shapes
  }
}
