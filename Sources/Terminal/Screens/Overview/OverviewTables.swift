import Inspection
import KubeAPI

/// The overview's tables of nodes and pods. Its other tables have their rows in the observation.
struct OverviewTables: RowSource {
  var nodes: ObjectTable?
  var pods: ObjectTable?
  var nodeSettings: ListSettings = ListSettings(.node)
  var podSettings: ListSettings = ListSettings(.pod)

  init() {
    nodeSettings.columnSet = NodeKind.ColumnSet.power.rawValue
    podSettings.showsOthers = true
  }

  mutating func read(_ context: ScreenContext) {
    nodes = ObjectTable(nodeSettings, pane: .nodes, context, after: nodes)
    pods = ObjectTable(podSettings, pane: .pods, context, after: pods)
  }

  mutating func dropRows() {
    nodes = nil
    pods = nil
  }

  subscript(pane: Pane) -> ObjectTable? { pane == .nodes ? nodes : pane == .pods ? pods : nil }

  func count(_ pane: Pane) -> Int? { self[pane]?.count(pane) }
  func row(_ pane: Pane, _ index: Int) -> RowID? { self[pane]?.row(pane, index) }
  func index(of id: RowID, in pane: Pane) -> Int? { self[pane]?.index(of: id, in: pane) }
}
