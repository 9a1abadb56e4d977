import TerminalCore

/// The cluster as an architecture diagram.
struct TopologyScreen: Screen {
  package static let id: ScreenID = .topology

  var rows: TopologyModel?
  private var machines: MachineRows?

  mutating func read(_ context: ScreenContext) {
    machines = MachineRows(context, hasVerdicts: false, after: rows == nil ? nil : machines)
    rows = .of(context.cluster, after: rows)
  }

  func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    [ScreenKey(.nextEvent, hint: "Next event", priority: 6)]
      + ScreenKey.sideways { step in
        context.selectedRow.flatMap { rows?.beside($0, step) }
          .flatMap { rows?.index(of: $0, in: .map) }.map { index in
            { _ in [.select(.map, index: index)] }
          }
      }
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    if let machines { TopologyView(rows: machines).render(&canvas, in: rect) }
  }
}

extension ScreenID {
  package static let topology: ScreenID = ScreenID(
    "topology", "Map", key: "2", panes: [.map],
    question: ["Which component talks to which?", "Who talks to whom?"])
}

extension Pane {
  package static let map: Pane = Pane(title: "Map")
}
