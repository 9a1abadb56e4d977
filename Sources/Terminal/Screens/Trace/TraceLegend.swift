import KubeAPI
import TerminalCore
import Widgets

/// The legend for the trace's symbols. The view shows the common ones, and the help all.
package enum TraceLegend {
  /// The kinds of records, with those of normal operation first.
  private static let kinds: [(kind: Note.Kind, word: String)] = [
    (.write, "write"), (.decision, "decision"), (.observation, "observation"),
    (.lifecycle, "lifecycle"), (.input, "input"), (.leadership, "leadership"),
    (.failure, "failure"),
  ]
  /// How many kinds the view explains.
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

  /// The shapes of normal operation.
  static func text(_ glyphs: Glyphs) -> String {
    kinds.prefix(main).map { "\(glyph($0.kind, glyphs)) \($0.word)" }.joined(separator: "  ")
  }

  /// The help entries for the Trace view.
  package static func bindings(_ glyphs: Glyphs) -> [KeyBinding] {
    let shapes = kinds.map { kind, word in
      KeyBinding(
        kind == .write ? "write: request, then commit" : word,
        group: "Trace symbols", keys: [], sign: glyph(kind, glyphs))
    }
    return shapes
  }
}
