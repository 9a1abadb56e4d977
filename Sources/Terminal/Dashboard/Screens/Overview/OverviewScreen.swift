import Inspection
import TerminalCore

/// Nodes, pods, etcd, the control plane and controller actions on one screen.
struct OverviewScreen: Screen {
  static let id: ScreenID = .overview

  /// Its rows are all in the observation.
  var rows: NodeList?

  func read(_ context: ScreenContext) {}

  func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    guard context.focus == .control, case .control(let role, let host) = context.selectedRow,
      let index = context.masters.firstIndex(of: host)
    else { return [] }
    return ScreenKey.sideways { step in
      guard context.masters.indices.contains(index + step) else { return nil }
      var cursor = context.cursor(.control)
      cursor.id = .control(role, host: context.masters[index + step])
      return { _ in [.setCursor(.control, cursor)] }
    }
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    OverviewView(layout: TableLayout(canvas, in: rect)).render(&canvas)
  }
}

extension Pane {
  /// The screen that shows one of the overview's panes in full.
  var fullView: ScreenID {
    [.nodes: .nodes, .pods: .pods, .etcd: .etcd, .control: .control][self] ?? .trace
  }
}

extension ScreenID {
  public static let overview: ScreenID = ScreenID(
    "overview", "Overview", key: "1", panes: [.nodes, .pods, .etcd, .control, .actions])
}

extension Pane {
  static let control: Pane = Pane(title: "Control plane")
  static let actions: Pane = Pane(title: "Controller actions", followsNewest: true)
}
