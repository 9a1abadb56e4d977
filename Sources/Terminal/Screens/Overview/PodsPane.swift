import Inspection
import TerminalCore
import Widgets

/// The table of pods, with the columns of `kubectl get pods -A -o wide`.
struct PodsPane {
  let pods: PodTable

  var counts: String {
    let system: Int = pods.count - pods.userCount
    guard pods.userCount > 0 else { return system == 0 ? "" : "\(system) system" }
    let done: Int = pods.userTally.entries.filter { $0.status == "Completed" }
      .reduce(0) { $0 + $1.count }
    let ready: String = "\(pods.readyCount) of \(pods.userCount - done) ready"
    return (done == pods.userCount ? "\(done) completed" : ready)
      + (system == 0 ? "" : " +\(system) system")
  }

  /// The order of the columns that `columns(width:)` returns.
  private static let shown: [PodColumn] = [
    .mark, .name, .status, .ready, .node, .restarts, .age, .ip, .namespace,
  ]

  /// Failure statuses are long, so STATUS takes priority over all columns except NAME and NODE.
  ///
  /// - Parameter width: the table's width. A wide table always reserves space for
  ///   `ContainerCreating`.
  func columns(width: Int) -> [Column] {
    let longest = pods.tally.entries.map(\.status.count).max() ?? 0
    // The mark, NAME, the gaps and a scroll bar need 18.
    let space = max(width - 18 - pods.nodeWidth, 9)
    let status = min(max(longest, width < 100 ? 7 : 17), space)
    // Names are cut only once every optional column is gone.
    let longestName: Int = pods.sample.map(\.key.name.count).max() ?? 0
    let name: Int = max(min(longestName, width - 6 - status - pods.nodeWidth), 12)
    return [
      Column(" ", width: 1, priority: 10),
      Column("NAME", width: name, weight: 4, priority: 9, cutsMiddle: true),
      Column("STATUS", width: status, priority: 8),
      Column("READY", width: 5, priority: 4),
      Column("NODE", width: pods.nodeWidth, priority: 7),
      Column("RESTARTS", width: 8, alignment: .right, priority: 3),
      Column("AGE", width: 5, alignment: .right, priority: 5),
      Column("IP", width: 13, priority: 2),
      Column("NAMESPACE", width: 11, weight: 1, priority: 1),
    ]
  }

  func cell(_ row: Int, _ column: Int, _ theme: Theme) -> TableCell {
    Self.cell(pods[row], Self.shown[column], theme)
  }

  static func cell(_ pod: Observation.Pod, _ column: PodColumn, _ theme: Theme) -> TableCell {
    switch column {
    case .mark: .text(glyph(pod.role, theme.glyphs), theme[pod.role])
    case .name: pod.key.isSystemComponent ? .text(pod.key.name, theme[.dim]) : .text(pod.key.name)
    case .status: .text(pod.summary.status, theme[pod.role])
    case .ready:
      .text("\(pod.summary.readyContainers)/\(pod.summary.totalContainers)", theme[.dim])
    case .node: .text(pod.node.isEmpty ? "-" : pod.node)
    case .restarts:
      .text(String(pod.summary.restarts), theme[pod.summary.restarts > 0 ? .warn : .dim])
    case .age: .text(pod.age.humanDuration, theme[.dim])
    case .ip: .text(pod.ip.isEmpty ? "-" : pod.ip, theme[.dim])
    case .owner: .forms(forms(ofOwner: pod.owner), theme[.dim])
    case .namespace: .text(pod.key.namespace, theme[.dim])
    }
  }

  /// The owner's kind goes before any of its name does.
  private static func forms(ofOwner owner: String) -> [String] {
    guard let name = owner.split(separator: " ").last else { return ["-"] }
    return [owner, String(name)]
  }

  static func glyph(_ role: Role, _ glyphs: Glyphs) -> String {
    switch role {
    case .ok: glyphs.ok
    case .terminating: glyphs.terminating
    case .pending: glyphs.pending
    case .dim: glyphs.check
    case .error: glyphs.error
    default: glyphs.warn
    }
  }
}

extension PodTable {
  /// The rows that decide the widths of columns: the user's pods, if there are any.
  var sample: Slice<PodTable> { self[0..<Swift.min(100, userCount > 0 ? userCount : count)] }

  /// The width of the NODE column, measured over the first 100 pods.
  var nodeWidth: Int { Swift.min(Swift.max(prefix(100).map(\.node.count).max() ?? 0, 8), 14) }
}
