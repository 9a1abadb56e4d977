import Inspection
import TerminalCore

/// The cluster's health as large figures, for projector mode.
struct StatusBoard {
  let observation: Observation
  /// No status can be written, so the counts of nodes and pods are out of date.
  let isFrozen: Bool

  /// The percentage of users' requests that succeed.
  let requests: Int?

  static let rows: Int = 3

  private struct Tile {
    let name: String
    var status: String
    let good: Int
    let all: Int
    var alert: Role?

    var isPercentage: Bool = false

    var figure: String { isPercentage ? "\(good)%" : "\(good)/\(all)" }
    var text: String { "\(name) \(figure)" + (isPercentage ? "" : " \(status)") }
    var role: Role { alert ?? (good == all ? .ok : good == 0 ? .error : .warn) }
  }

  private var tiles: [Tile] {
    let servers: (ready: Int, all: Int) = observation.apiServerCounts
    let hasLostQuorum: Bool = !observation.hasQuorum && !observation.isEtcdStarting
    let (status, alert): (String, Role?) = isFrozen ? ("frozen", .warn) : ("ready", nil)
    // The board shows what is true: a machine that is off is not alive, even while it is marked Ready.
    let dark = observation.nodes.filter { !$0.isPowered }
    let deadPods = dark.flatMap { observation.pods.pods(on: $0.name) }.count {
      $0.isReady && !$0.isTerminating && !$0.key.isSystemComponent
    }
    let leaving = observation.pods.userTally.entries.filter {
      $0.status == .terminating || $0.status == .completed
    }
    // A pod that is stopping stays ready for a moment, and counts on neither side.
    let ready = leaving.reduce(observation.pods.readyCount) {
      $0 - ($1.state.isReady ? $1.count : 0)
    }
    let deadNodes = dark.count { $0.isReady }
    func word(lessDead dead: Int) -> String { dead > 0 && !isFrozen ? "alive" : status }
    let users = requests.map {
      Tile(
        name: "requests", status: "succeed", good: $0, all: 100, alert: $0 < 100 ? .error : nil,
        isPercentage: true)
    }
    return (users.map { [$0] } ?? []) + [
      Tile(
        name: "nodes", status: word(lessDead: deadNodes),
        good: observation.nodes.readyCount - deadNodes,
        all: observation.nodes.count, alert: alert),
      Tile(
        name: "pods", status: word(lessDead: deadPods), good: max(ready - deadPods, 0),
        all: leaving.reduce(observation.pods.userCount) { $0 - $1.count }, alert: alert),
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
    // Each figure gets the columns that it needs, and an equal share of the rest.
    let needs = tiles.map { $0.figure.count * 4 + $0.name.count + 2 }
    let spare = (rect.width - needs.reduce(0, +)) / tiles.count
    let isLarge: Bool =
      rect.height >= Self.rows && theme.glyphs.alphabet != .ascii
      && spare >= 0
    let texts = tiles.map { $0.text.count + 1 }
    let margin = (rect.width - texts.reduce(0, +)) / tiles.count
    let widths =
      isLarge
      ? needs.map { $0 + spare } : texts.map { margin < 0 ? rect.width / tiles.count : $0 + margin }
    for (index, tile) in tiles.enumerated() {
      let place: Rect = Rect(
        x: widths[..<index].reduce(rect.x, +), y: rect.y, width: widths[index] - 1,
        height: rect.height)
      let style: Style = theme[tile.role].over(theme.base).adding(.bold)
      guard isLarge else {
        let short: String = "\(tile.name) \(tile.figure)"
        buffer.fill(place, style.adding(.reverse))
        buffer.line(
          tile.text.count <= place.width ? tile.text : short, in: place, row: place.height / 2,
          style: style.adding(.reverse), align: .center, ellipsis: theme.glyphs.ellipsis)
        continue
      }
      for row in 0..<Self.rows {
        let line: String = tile.figure.compactMap { Self.font[$0]?[row] }.joined(separator: " ")
        buffer.line(" " + line, in: place, row: row, style: style)
      }
      let words: Rect = place.cut(left: tile.figure.count * 4 + (spare > 0 ? 2 : 1)).rest
      buffer.line(tile.name, in: words, style: theme[.text].adding(.bold))
      if tile.status.count <= words.width {
        buffer.line(tile.status, in: words, row: 1, style: style)
      }
    }
  }

  private static let font: [Character: [String]] = [
    "0": ["█▀█", "█ █", "▀▀▀"], "1": ["▄█ ", " █ ", "▀▀▀"], "2": ["▀▀█", "█▀▀", "▀▀▀"],
    "3": ["▀▀█", "▀▀█", "▀▀▀"], "4": ["█ █", "▀▀█", "  ▀"], "5": ["█▀▀", "▀▀█", "▀▀▀"],
    "6": ["█▀▀", "█▀█", "▀▀▀"], "7": ["▀▀█", "  █", "  ▀"], "8": ["█▀█", "█▀█", "▀▀▀"],
    "9": ["█▀█", "▀▀█", "▀▀▀"], "%": ["▀ █", "▄▀ ", "▀ ▀"], "/": ["  █", "▄▀ ", "▀  "],
  ]
}
