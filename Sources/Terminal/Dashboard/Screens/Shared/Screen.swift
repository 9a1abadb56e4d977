import Engine
import Inspection
import TerminalCore

/// The ten views, in the order of their keys: `1` to `9`, then `0`.
public enum Screen: Int, Sendable, Hashable, CaseIterable {
  case overview, topology, nodes, pods, etcd, control, network, trace, next, beliefs
  /// A live list of one kind. It opens from the command line and has no tab.
  case resources

  public static let allCases: [Screen] = [
    .overview, .topology, .nodes, .pods, .etcd, .control, .network, .trace, .next, .beliefs,
  ]

  /// The label of the key that opens the view: `1` to `9`, or `0`.
  var key: String { String((rawValue + 1) % 10) }

  /// The key that opens it.
  public var keyStroke: Key { .char(Unicode.Scalar(UInt8(48 + (rawValue + 1) % 10))) }

  var title: String {
    switch self {
    case .overview: "Overview"
    case .topology: "Topology"
    case .nodes: "Nodes"
    case .pods: "Pods"
    case .etcd: "etcd"
    case .control: "Control plane"
    case .network: "Network"
    case .trace: "Trace"
    case .next: "Next"
    case .beliefs: "Beliefs"
    case .resources: "Resources"
    }
  }

  /// The tab title for narrow screens.
  var shortTitle: String {
    switch self {
    case .topology: "Map"
    case .control: "Control"
    case .network: "Net"
    default: title
    }
  }

  /// The view's panes in Tab order. The first one has the focus initially.
  var panes: [Pane] {
    switch self {
    case .overview: [.nodes, .pods, .etcd, .control, .actions]
    case .topology: [.map]
    case .nodes: [.nodes]
    case .pods: [.pods]
    case .etcd: [.etcd, .keys]
    case .control: [.controllers, .queue, .verdicts]
    case .network: [.services, .proxies]
    case .trace: [.trace]
    case .next: [.next]
    case .beliefs: [.beliefs]
    case .resources: [.resources]
    }
  }
}

/// The row of view tabs.
struct TabRow {
  let active: Screen

  /// Draws the tabs with the longest titles that fit. Returns the area of each tab.
  func render(into buffer: inout CellBuffer, in rect: Rect, theme: Theme) -> [Screen: Rect] {
    var places: [Screen: Rect] = [:]
    let style = fittingStyle(rect.width)
    var x = rect.x
    for screen in Screen.allCases {
      let isActive = screen == active
      let title =
        style == .bare && !isActive ? "" : style == .full ? screen.title : screen.shortTitle
      let pad = style == .full ? " " : ""
      let start = x
      let ground = theme[isActive ? .tabActive : .tab]
      x += buffer.text(
        pad + screen.key, x: x, y: rect.y,
        style: isActive ? ground : theme[.hintKey].on(ground.background), clip: rect)
      if !title.isEmpty {
        x += buffer.text(" " + title + pad, x: x, y: rect.y, style: ground, clip: rect)
      }
      places[screen] = Rect(x: start, y: rect.y, width: x - start, height: 1)
      x += 1
    }
    return places
  }

  private enum Style { case full, short, bare }

  private func fittingStyle(_ width: Int) -> Style {
    func needed(_ title: (Screen) -> Int, pad: Int) -> Int {
      Screen.allCases.reduce(-1) { $0 + 2 + title($1) + 2 * pad + 1 }
    }
    if needed({ TextWidth.of($0.title) }, pad: 1) <= width { return .full }
    return needed({ TextWidth.of($0.shortTitle) }, pad: 0) <= width ? .short : .bare
  }
}
