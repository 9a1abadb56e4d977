import Basics
import Inspection
import KubeAPI
import TerminalCore

/// The timers and messages that are pending, soonest first.
package struct NextScreen: Screen {
  package static let id: ScreenID = .next
  package static let bindings: [KeyMapEntry] = [
    KeyMapEntry(screenKey: "deliver", "Deliver the message", .cluster, .char("d")),
    KeyMapEntry(screenKey: "hold", "Hold the message", .cluster, .char("b")),
    KeyMapEntry(screenKey: "drop", "Drop the message", .cluster, .char("D")),
  ]

  package var rows: NextModel?
  /// Include heartbeats, leases and events.
  private var showsRoutine: Bool = false

  package init() {}

  package mutating func read(_ context: ScreenContext) {
    rows = NextModel(context.cluster, showsRoutine: showsRoutine, filter: RowFilter(context.filter))
  }

  package func subject(of row: RowID) -> ObjectReference? { rows?.item(row)?.subject }

  package func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    let item = rows?.item(context.selectedRow)
    var keys: [ScreenKey<Self>] = [
      ScreenKey(.nextEvent, hint: "Next event", priority: 7),
      ScreenKey(.fold, hint: showsRoutine ? "Hide heartbeats" : "Show heartbeats") {
        $0.showsRoutine.toggle()
        return [.say($0.showsRoutine ? "heartbeats are shown" : "heartbeats are hidden")]
      },
    ]
    if let item {
      keys.append(ScreenKey(.open, hint: "Go there") { _ in Self.go(to: item, context) })
    }
    // Messages pass through the selected row all the time, and their hints would come and go.
    let hasHints = item?.kind == .held
    return keys
      + Self.bindings.map { binding in
        ScreenKey(binding.intent, hint: hasHints ? binding.title : nil, priority: 6) { _ in
          [Self.act(binding.id, on: item)]
        }
      }
  }

  private static func act(_ verb: String, on item: PendingItem?) -> ScreenAction {
    guard let item, item.kind == .message || item.kind == .held, let id = item.id else {
      return .say("only a message can be delivered, held or dropped", .warn)
    }
    return switch verb {
    case "deliver": .apply(.deliver(id), notice: "delivered: \(item.words)")
    case "hold": .apply(.hold(id), notice: "held back: \(item.words)")
    default: .apply(.drop(id), notice: "dropped: \(item.words)")
    }
  }

  /// Lets time pass until the item happens.
  private static func go(to item: PendingItem, _ context: ScreenContext) -> [ScreenAction] {
    guard item.kind != .held else {
      return [.say("this message is held; press d to deliver it", .warn)]
    }
    let now = context.cluster.now
    return [
      .jump(max(item.due, now)),
      .say("\(item.words), in \(NextView.countdown(item.due - now))"),
    ]
  }

  package func render(_ canvas: inout Canvas, in rect: Rect) {
    if let rows { NextView(model: rows).render(&canvas, in: rect) }
  }
}

extension ScreenID {
  package static let next: ScreenID = ScreenID(
    "next", "Next", key: "9", panes: [.next],
    question: ["What is everyone waiting for?", "Who waits for what?"])
}

extension Pane {
  package static let next: Pane = Pane(title: "Next", isFilterable: true)
}
