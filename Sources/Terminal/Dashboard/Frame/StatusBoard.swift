import Inspection
import TerminalCore

/// The cluster's health as four large figures, for projector mode.
struct StatusBoard {
  let observation: Observation
  /// No status can be written, so the counts of nodes and pods are out of date.
  let isFrozen: Bool

  static let rows: Int = 3

  private struct Tile {
    let name: String
    var status: String
    let good: Int
    let all: Int
    var alert: Role?

    var figure: String { "\(good)/\(all)" }
    var role: Role { alert ?? (good == all ? .ok : good == 0 ? .error : .warn) }
  }

  private var tiles: [Tile] {
    let servers: (ready: Int, all: Int) = observation.apiServerCounts
    let hasLostQuorum: Bool = !observation.hasQuorum && !observation.isEtcdStarting
    let (status, alert): (String, Role?) = isFrozen ? ("frozen", .warn) : ("ready", nil)
    return [
      Tile(
        name: "nodes", status: status, good: observation.nodes.readyCount,
        all: observation.nodes.count, alert: alert),
      Tile(
        name: "pods", status: status, good: observation.pods.readyCount,
        all: observation.pods.userCount, alert: alert),
      Tile(name: "API", status: "ready", good: servers.ready, all: servers.all),
      Tile(
        name: "etcd", status: hasLostQuorum ? "no quorum" : "healthy",
        good: observation.healthyMembers,
        all: observation.voters, alert: hasLostQuorum ? .error : nil),
    ]
  }

  func render(into buffer: inout CellBuffer, in rect: Rect, theme: Theme) {
    guard !rect.isEmpty else { return }
    buffer.fill(rect, theme.base)
    let tiles: [Tile] = tiles
    let width: Int = rect.width / tiles.count
    let isLarge: Bool =
      rect.height >= Self.rows && theme.glyphs.alphabet != .ascii
      && tiles.allSatisfy { $0.figure.count * 4 + $0.status.count + 3 <= width }
    for (index, tile) in tiles.enumerated() {
      let place: Rect = Rect(
        x: rect.x + index * width, y: rect.y, width: width - 1, height: rect.height)
      let style: Style = theme[tile.role].adding(.bold)
      guard isLarge else {
        let short: String = "\(tile.name) \(tile.figure)"
        let long: String = "\(short) \(tile.status)"
        buffer.fill(place, style.adding(.reverse))
        buffer.line(
          long.count <= place.width ? long : short, in: place, row: place.height / 2,
          style: style.adding(.reverse), align: .center, ellipsis: theme.glyphs.ellipsis)
        continue
      }
      for row in 0..<Self.rows {
        let line: String = tile.figure.compactMap { Self.font[$0]?[row] }.joined(separator: " ")
        buffer.line(" " + line, in: place, row: row, style: style)
      }
      let words: Rect = place.cut(left: tile.figure.count * 4 + 2).rest
      buffer.line(tile.name, in: words, style: theme[.text].adding(.bold))
      buffer.line(tile.status, in: words, row: 1, style: style)
    }
  }

  private static let font: [Character: [String]] = [
    "0": ["█▀█", "█ █", "▀▀▀"], "1": ["▄█ ", " █ ", "▀▀▀"], "2": ["▀▀█", "█▀▀", "▀▀▀"],
    "3": ["▀▀█", "▀▀█", "▀▀▀"], "4": ["█ █", "▀▀█", "  ▀"], "5": ["█▀▀", "▀▀█", "▀▀▀"],
    "6": ["█▀▀", "█▀█", "▀▀▀"], "7": ["▀▀█", "  █", "  ▀"], "8": ["█▀█", "█▀█", "▀▀▀"],
    "9": ["█▀█", "▀▀█", "▀▀▀"], "/": ["  █", "▄▀ ", "▀  "],
  ]
}
