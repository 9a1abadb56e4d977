import Inspection
import TerminalCore
import Widgets

/// The legend for the picture's marks. A pane's edge shows as much as fits, and the help shows all
/// of it.
enum TileLegend {
  private struct Entry {
    let state: ClusterPicture.Tile.State
    var isOld: Bool = false
    let word: String
    let meaning: String
  }

  private static let entries: [Entry] = [
    Entry(state: .ready, word: "ready", meaning: "ready pod (a solid tile)"),
    Entry(state: .ready, isOld: true, word: "old", meaning: "ready pod of an older version"),
    Entry(state: .starting, word: "starting", meaning: "starting, or has no node yet"),
    Entry(state: .terminating, word: "stopping", meaning: "deleted, and stopping"),
    Entry(state: .dead, word: "dead", meaning: "dead: its machine is off"),
    Entry(state: .notReady, word: "not ready", meaning: "running, but not ready"),
    Entry(state: .failing, word: "failing", meaning: "failing"),
    Entry(state: .completed, word: "done", meaning: "completed"),
    Entry(state: .ghost, word: "deleted", meaning: "deleted, but still runs: [web]"),
  ]

  /// The marks that the picture has now. The plain ready pod is the first to be left out.
  static func current(_ picture: ClusterPicture, columns: Int, _ canvas: borrowing Canvas) -> [Span]
  {
    let tiles = Tiles(picture: picture)
    let glyphs = canvas.glyphs
    let signs = Set(picture.workloads.flatMap(\.tiles).map { tiles.mark(of: $0, glyphs) })
    var items: [[Span]] = []
    for entry in entries where signs.contains(Tiles.mark(entry.state, isOld: entry.isOld, glyphs)) {
      items.append(item(entry, canvas))
    }
    while joined(items).width > columns, !items.isEmpty { items.removeFirst() }
    return joined(items)
  }

  /// Every mark and then the other explanations, as far as they fit.
  static func line(columns: Int, _ canvas: borrowing Canvas) -> [Span] {
    var items: [[Span]] = []
    for entry in entries.prefix(7) { items.append(item(entry, canvas)) }
    items[0].insert(canvas.span("pods: ", .dim), at: 0)
    items += [
      [canvas.span("colour: workload and version", .dim)],
      [canvas.span(canvas.glyphs.leader, .leader), canvas.span(" leader", .dim)],
      [canvas.span("requests: the share that succeed, at the worst entrance", .dim)],
    ]
    while joined(items).width > columns, !items.isEmpty { items.removeLast() }
    return joined(items)
  }

  /// The help entries for the overview.
  static func bindings(_ glyphs: Glyphs) -> [KeyBinding] {
    let marks = entries.map { (Tiles.mark($0.state, isOld: $0.isOld, glyphs), $0.meaning) }
    let others = [
      (glyphs.alphabet == .ascii ? "." : "·", "wanted, but there is no pod"),
      ("colour", "one per workload and version"),
      ("v2", "version of the pod template"),
      ("requests", "% of user requests that work"),
    ]
    return (marks + others).map { sign, meaning in
      KeyBinding(meaning, group: "Overview legend", keys: [], sign: sign)
    }
  }

  private static func item(_ entry: Entry, _ canvas: borrowing Canvas) -> [Span] {
    [
      Span(
        Tiles.mark(entry.state, isOld: entry.isOld, canvas.glyphs),
        canvas.colour(Tiles.role(of: entry.state) ?? .text)),
      canvas.span(" " + entry.word, .dim),
    ]
  }

  private static func joined(_ items: [[Span]]) -> [Span] {
    Array(items.joined(separator: [Span("  ")]))
  }
}
