import Basics
import Inspection
import TerminalCore

/// The Pods or the Nodes view along the time axis, with a point to rewind to and ask about.
package struct HistoryScreen: Screen {
  package static let id: ScreenID = .history
  package static let toggle: Intent = .screenKey("history")
  package static let bindings: [KeyMapEntry] = [
    KeyMapEntry(screenKey: "history", "History of pods and nodes", .view, .char("Y"))
  ]

  package var rows: HistoryRows?
  /// The view whose layout this is.
  package private(set) var origin: ScreenID = .pods
  private var isWhole: Bool = false
  /// Nil follows the clock.
  private var point: Tick?

  package init() {}

  package mutating func willOpen(_ context: ScreenContext) -> [ScreenAction] {
    let isFromNodes =
      context.screen == .nodes || context.screen == .resources && context.selectedMachine != nil
    (origin, point) = (isFromNodes ? .nodes : .pods, nil)
    return [.setCursor(.history, PaneCursor())]
  }

  package mutating func read(_ context: ScreenContext) {
    let new = HistoryRows(context, origin: origin, isWhole: isWhole, after: rows)
    if let at = point, at < new.stops[0] || at > new.stops[new.stops.count - 1] { point = nil }
    rows = new
  }

  package func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    let at = point ?? context.cluster.now
    return [
      ScreenKey(Self.toggle, hint: "Table", priority: 7) { [.show($0.origin)] },
      ScreenKey(.back) { [context.hasSomethingToClose ? .passOn : .show($0.origin)] },
      ScreenKey(.arrange, hint: isWhole ? "Recent" : "Whole run") {
        $0.isWhole.toggle()
        return []
      },
      ScreenKey(.open, hint: at > context.cluster.now ? "Go there" : "Rewind", priority: 9) {
        guard at != context.cluster.now else { return [.say("Press h or l to move the point")] }
        $0.point = nil
        return [.jump(at)]
      },
      ScreenKey(.why) { $0.askWhy(at: at, context) },
    ]
      + ScreenKey.sideways { step in
        { screen in
          let stops = screen.rows?.stops ?? []
          let next = step < 0 ? stops.last { $0 < at } : stops.first { $0 > at }
          if let next { screen.point = next == context.cluster.now ? nil : next }
          return []
        }
      }
  }

  /// A pod that does not exist at the point is asked about at the nearest change at which it did.
  private mutating func askWhy(at tick: Tick, _ context: ScreenContext) -> [ScreenAction] {
    let index = context.cursor(.history).index
    guard let lanes = rows?.lanes, lanes.indices.contains(index),
      let row = lanes[index].row(at: tick)
    else { return [.passOn] }
    var tick = tick
    if case .pod = row, lanes[index].change(at: tick)?.state.uid == nil {
      tick = lanes[index].existence(near: tick)?.at ?? tick
    }
    point = nil
    return [.why(row, at: tick)]
  }

  package func render(_ canvas: inout Canvas, in rect: Rect) {
    guard let rows else { return }
    HistoryView(rows: rows, point: point ?? canvas.context.cluster.now).render(&canvas, in: rect)
  }
}

extension ScreenID {
  package static let history: ScreenID = ScreenID(
    "history", "History", key: "", panes: [.history], purpose: "What changed, and when?")
}

extension Pane {
  package static let history: Pane = Pane(title: "History", isFilterable: true)
}
