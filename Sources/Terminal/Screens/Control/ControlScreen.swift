import Inspection
import TerminalCore

/// The controllers' queues and caches, and the scheduler's queue and last cycle.
struct ControlScreen: Screen {
  package static let id: ScreenID = .control

  var rows: ControlPlaneStatus?
  /// Caches instead of controllers, when only one of them fits.
  private var showsCaches: Bool = false

  mutating func read(_ context: ScreenContext) {
    rows = context.cluster.controlPlane(context.masters, after: rows)
  }

  func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    let showsBoth = context.geometry.tables[.controllers] != nil && context.geometry.hasCaches
    return [
      ScreenKey(.nextReconcile, hint: "Next reconcile", priority: 7),
      ScreenKey(.arrange, hint: showsBoth ? nil : showsCaches ? "Controllers" : "Caches") {
        guard !showsBoth else { return [.say("this screen has room for controllers and caches")] }
        $0.showsCaches.toggle()
        return [.say($0.showsCaches ? "caches" : "controllers")]
      },
    ]
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    if let rows { ControlView(model: rows, showsCaches: showsCaches).render(&canvas, in: rect) }
  }
}

extension ScreenID {
  package static let control: ScreenID = ScreenID(
    "control", "Control plane", key: "6",
    panes: [.controllers, .queue, .verdicts],
    question: ["Who has work, and what was decided?", "Who decided what?"])
}

extension Pane {
  package static let controllers: Pane = Pane(title: "Controllers")
  package static let queue: Pane = Pane(title: "Scheduling queue")
  package static let verdicts: Pane = Pane(title: "Last scheduling cycle")
}
