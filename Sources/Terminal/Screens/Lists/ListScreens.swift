import KubeAPI
import TerminalCore

/// A screen that is one table of objects, with a side pane.
package protocol ListScreen: Screen where Rows == ObjectTable {
  var settings: ListSettings { get set }
}

extension ListScreen {
  package mutating func willRefresh() { rows = rows?.keptThroughRefresh }

  package mutating func read(_ context: ScreenContext) {
    rows = ObjectTable(settings, pane: Self.id.panes[0], context, after: rows)
  }

  package var showsEvents: Bool { settings.kind == .pod }

  package func keys(_ context: ScreenContext) -> [ScreenKey<Self>] { tableKeys(context) }

  fileprivate func tableKeys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    guard let rows else { return [] }
    var keys = TableKeys<Self>(table: rows, context: context, path: \.settings).all
    if case .group? = context.selectedRow, let fold = keys.first(where: { $0.intent == .fold }) {
      keys.append(ScreenKey(.open, perform: fold.perform))
    }
    if [.pod, .node].contains(settings.kind), !settings.isPrinted {
      keys.append(ScreenKey(HistoryScreen.toggle, hint: "History", priority: 7))
    }
    return keys
  }

  package func render(_ canvas: inout Canvas, in rect: Rect) {
    if let rows { ListView(table: rows).render(&canvas, in: rect) }
  }
}

struct NodesScreen: ListScreen {
  static let id: ScreenID = .nodes
  var rows: ObjectTable?
  var settings: ListSettings = ListSettings(.node)
}

struct PodsScreen: ListScreen {
  static let id: ScreenID = .pods
  static let bindings: [KeyMapEntry] = ListIntent.bindings
  var rows: ObjectTable?
  var settings: ListSettings = ListSettings(.pod)
}

/// A live list of any kind. It opens from the command line or from another list, and has no tab.
package struct ResourcesScreen: ListScreen {
  /// A list that Esc returns to.
  private struct Stop: Sendable {
    let settings: ListSettings
    let filter: String
    let cursor: PaneCursor
  }

  package static let id: ScreenID = .resources
  package var rows: ObjectTable?
  package var settings: ListSettings = ListSettings(.deployment)
  private var trail: [Stop] = []
  /// Where Esc returns to once the trail is empty.
  private var origin: ScreenID = .overview

  package init() {}

  /// - Parameter isDeeper: it lists what is inside a row of the open screen.
  package mutating func open(_ new: ListSettings, isDeeper: Bool, from context: ScreenContext) {
    let isOpen = context.screen == .resources
    let here = Stop(settings: settings, filter: context.filter, cursor: context.cursor(.resources))
    trail = isOpen && isDeeper ? trail + [here] : []
    if !isOpen { origin = context.screen }
    settings = new
    rows = nil
  }

  package func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    let back = ScreenKey<Self>(.back, hint: "Back", priority: 9) { screen in
      guard !context.hasSomethingToClose else { return [.passOn] }
      guard let stop = screen.trail.popLast() else { return [.show(screen.origin)] }
      screen.settings = stop.settings
      return [.setFilter(stop.filter), .setCursor(.resources, stop.cursor)]
    }
    return tableKeys(context) + [back]
  }
}

extension ScreenID {
  package static let nodes: ScreenID = ScreenID(
    "nodes", "Nodes", key: "3", panes: [.nodes],
    question: ["Which are ready, and how full?", "Which are ready?"])

  package static let pods: ScreenID = ScreenID(
    "pods", "Pods", key: "4", panes: [.pods],
    question: ["What runs where, and is it ready?", "What runs where?"])

  package static let resources: ScreenID = ScreenID(
    "resources", "Resources", key: "", panes: [.resources])
}

extension Pane {
  package static let nodes: Pane = Pane(title: "Nodes", isFilterable: true)
  package static let pods: Pane = Pane(title: "Pods", isFilterable: true)
  package static let resources: Pane = Pane(title: "Resources", isFilterable: true)
}
