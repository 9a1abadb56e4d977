import Inspection
import TerminalCore

/// Every node, as a table or by zone.
struct NodesScreen: Screen {
  package static let id: ScreenID = .nodes

  var rows: NodeList?
  private var arrangement: NodeArrangement = .table

  mutating func willRefresh() { rows = nil }

  mutating func read(_ context: ScreenContext) {
    rows = NodeList(context.observation, arrangement, RowFilter(context.filter))
  }

  func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    let isTable = arrangement == .table
    return [
      ScreenKey(HistoryScreen.toggle, hint: "History", priority: 7),
      ScreenKey(.arrange, hint: isTable ? "By zone" : "Table") {
        $0.arrangement = isTable ? .zones : .table
        return [.say(isTable ? "nodes by zone" : "nodes as a table")]
      },
    ]
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    if let rows { NodesView(list: rows, arrangement: arrangement).render(&canvas, in: rect) }
  }
}

extension ScreenID {
  package static let nodes: ScreenID = ScreenID(
    "nodes", "Nodes", key: "3", panes: [.nodes],
    question: ["Which are ready, and how full?", "Which are ready?"])
}

extension Pane {
  package static let nodes: Pane = Pane(title: "Nodes", isFilterable: true)
}
