import Basics
import Inspection
import TerminalCore
import Widgets

/// The table of nodes, with each machine's real power state and its status in the API.
struct NodesPane {
  let nodes: [Observation.Node]
  /// Nothing can be written, so a status may be out of date.
  let isFrozen: Bool
  var critical: Set<String> = []

  var counts: String { "\(nodes.readyCount) of \(nodes.count) Ready" }

  /// A line that names the nodes that are off or not Ready, for a table too long to show them all.
  func unhealthy(_ theme: Theme) -> [Span]? {
    let found = nodes.indices.filter { nodes[$0].health == .error }
    guard !found.isEmpty else { return nil }
    let names = found.prefix(8).map {
      nodes[$0].name + (nodes[$0].isPowered ? " NotReady" : " OFF")
    }
    let count = found.count > 1 ? "\(found.count) down: " : ""
    return [Span(" \(theme.glyphs.error) " + count + names.joined(separator: ", "), theme[.error])]
  }

  /// Widens STATUS to fit `Ready,SchedulingDisabled` if that displaces no essential column.
  func columns(width: Int) -> [Column] {
    let widest = max(nodes.widestStatus, critical.isEmpty ? 8 : 10)
    // The mark, NAME, POWER, PODS and LEASE need 23 cells, and the gaps need 5.
    let space = max(width - 28, 8)
    let name: Int = min(max(nodes.prefix(100).map(\.name.count).max() ?? 0, 8), width / 2)
    // A node's heartbeat is the renewal of its Lease.
    let heartbeat: String = width >= 25 + name + widest ? "HEARTBEAT" : "LEASE"
    return [
      Column(" ", width: 1, priority: 10),
      Column("NAME", width: name, weight: 2, priority: 9),
      Column("STATUS", width: min(widest, 24, space), weight: 2, priority: 8),
      Column("POWER", width: 5, priority: 7),
      Column("PODS", width: 4, alignment: .right, priority: 6),
      Column(heartbeat, width: heartbeat.count, alignment: .right, priority: 5),
      Column("READY", width: 7, priority: 3),
      Column("CPU", width: 7, alignment: .right, priority: 2),
      Column("MEMORY", width: 12, alignment: .right, priority: 1),
      Column("AGE", width: 5, alignment: .right, priority: 4),
      Column("ZONE", width: 7, priority: 0),
    ]
  }

  func cell(_ row: Int, _ column: Int, _ theme: Theme) -> TableCell {
    let node = nodes[row]
    switch column {
    case 0:
      let (glyph, role) = Self.mark(node, theme.glyphs)
      return .text(glyph, theme[role])
    case 1: return .text(node.name)
    case 2 where node.status == "Ready" && critical.contains(node.name):
      return .text("Ready RISK", theme[.warn])
    case 2 where isFrozen && !node.isPowered: return .text(node.status + "?", theme[.warn])
    case 2: return .text(node.status, theme[isFrozen ? .dim : Self.statusRole(node)])
    case 3:
      if !node.isPowered { return .text("OFF", theme[.error]) }
      return .text("on", theme[.dim])
    case 4: return .text(String(node.pods))
    case 5:
      guard let age = node.heartbeatAge else { return .text("-", theme[.dim]) }
      return .text(age.humanDuration, theme[Self.heartbeatRole(age)])
    case 6: return .text(node.ready.isEmpty ? "-" : node.ready, theme[Self.statusRole(node)])
    case 7:
      return .text("\(coresText(node.cpuRequested))/\(coresText(node.cpuAllocatable))", theme[.dim])
    case 8:
      return .text(
        "\(bytesText(node.memoryRequested))/\(bytesText(node.memoryAllocatable))", theme[.dim])
    case 9: return .text(node.age?.humanDuration ?? "-", theme[.dim])
    default: return .text(node.zone, theme[.dim])
    }
  }

  /// The lease is renewed every 10 s. After 50 s without a renewal, the node is marked unreachable.
  static func heartbeatRole(_ age: TimeSpan) -> Role {
    age > .seconds(40) ? .error : age > .seconds(15) ? .warn : .dim
  }

  static func statusRole(_ node: Observation.Node) -> Role {
    if node.isJoining { return .pending }
    return node.ready == "True" ? (node.status == "Ready" && node.isPowered ? .ok : .warn) : .error
  }

  /// The glyph and the role for a node's `health`.
  static func mark(_ node: Observation.Node, _ glyphs: Glyphs) -> (String, Role) {
    (PodsPane.glyph(node.health, glyphs), node.health)
  }
}

extension Observation.Node {
  /// Not registered yet, or newly registered and not Ready yet.
  var isJoining: Bool {
    isPowered
      && (ready.isEmpty || ready == "False" && faults.isEmpty && age ?? .zero < .seconds(30))
  }

  /// The worse of the node's real state and its API status. Inlined to avoid copying each of
  /// thousands of rows.
  @inline(__always) var health: Role {
    if !isPowered { return .error }
    if ready != "True" { return isJoining ? .pending : .error }
    let isLate = (heartbeatAge ?? .zero) > .seconds(15)
    return status != "Ready" || !faults.isEmpty || isLate ? .warn : .ok
  }
}
