import Engine
import KubeAPI
import TerminalCore
import Widgets

/// What the lanes and the shapes of the trace mean: in its title as far as there is room, and in
/// full in the help.
enum TraceLegend {
  /// The kinds of records, those first that a cluster at work makes.
  private static let kinds: [(kind: Note.Kind, word: String)] = [
    (.write, "write"), (.decision, "decision"), (.observation, "observation"),
    (.lifecycle, "lifecycle"), (.input, "input"), (.leadership, "leadership"),
    (.failure, "failure"),
  ]
  /// So many are explained in the title.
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

  /// What the title has room for: the shapes stay longest, then how many records are shown, then how
  /// many are not.
  static func text(shown: Int, folded: Int, columns: Int, _ glyphs: Glyphs) -> String {
    let shapes = kinds.prefix(main).map { "\(glyph($0.kind, glyphs)) \($0.word)" }
      .joined(separator: "  ")
    let count = "\(shown) shown"
    let rest = folded > 0 ? ", \(folded) heartbeats, leases and events folded" : ""
    return [shapes + "  " + count + rest, shapes + "  " + count, shapes]
      .first { TextWidth.of($0) <= columns } ?? count
  }

  /// The help's part about the view.
  static func bindings(_ glyphs: Glyphs) -> [KeyBinding] {
    let lanes = TraceLane.roles.map { role in
      let lane = TraceLane(role: role, host: "").label
      return KeyBinding(
        "lane-" + lane, role?.name ?? "you: kubectl, etcdctl and faults", group: "Trace lanes",
        keys: [],
        sign: lane)
    }
    let shapes = kinds.map { kind, word in
      KeyBinding(
        "record-" + word, kind == .write ? "write: request, then commit" : word,
        group: "Trace symbols", keys: [], sign: glyph(kind, glyphs))
    }
    return lanes + shapes
  }
}
