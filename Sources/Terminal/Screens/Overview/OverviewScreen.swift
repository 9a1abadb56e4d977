import Basics
import TerminalCore

/// The whole cluster on one screen: its machines or its application as a picture, or tables.
package struct OverviewScreen: Screen {
  package static let id: ScreenID = .overview
  package static let bindings: [KeyMapEntry] = [
    KeyMapEntry(screenKey: "application", "Application or machines", .view, .char("p"))
  ]
  package static var toggle: Intent { bindings[0].intent }

  /// Nil for the tables.
  @Shared package var rows: PictureRows? = nil
  private var tables: OverviewTables = OverviewTables()
  package var layout: OverviewLayout = .picture
  /// The user's step whose subject Esc has given up.
  private var dismissed: TraceID?

  /// The loop whose decision covers the words.
  private var opened: RowID?
  /// Whether the user has opened the chart over the panes.
  package var isChartOpen: Bool = false

  package init() {}

  package mutating func read(_ context: ScreenContext) {
    rows =
      layout == .tables
      ? nil
      : PictureRows(context, layout: layout, dismissed: dismissed, opened: opened, after: rows)
    if layout == .tables { tables.read(context) } else { tables.dropRows() }
  }

  package var source: (any RowSource)? { layout == .tables ? tables : rows }

  package mutating func willRefresh() { tables.nodes = nil }

  package mutating func dropRows() {
    rows = nil
    tables.dropRows()
  }

  /// Makes the whole cluster the subject again.
  package mutating func dismissSubject() { dismissed = rows?.machines.subject?.id ?? dismissed }

  package func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    guard context.parts.stage == nil else {
      let advice = "The lesson chooses what is drawn here. Ctrl-T shows the whole dashboard."
      return [.arrange, .zoom, Self.toggle].map { ScreenKey($0) { _ in [.say(advice)] } }
    }
    let isApplication = layout == .application
    let layouts =
      chartKeys(context) + [
        ScreenKey<Self>(
          .arrange, hint: layout == .tables ? "Picture" : "Tables", priority: 4,
          help: "Show tables, or the picture"
        ) {
          $0.layout = layout == .tables ? .picture : .tables
          return []
        },
        ScreenKey<Self>(
          Self.toggle, hint: isApplication ? "Machines" : "App",
          priority: layout == .tables ? 3 : isApplication ? 9 : 7,
          help: isApplication ? "Show the machines" : "Show the application"
        ) {
          $0.layout = isApplication ? .picture : .application
          return [.focus(isApplication ? .nodes : .pods)]
        },
      ]
    if isApplication {
      return layouts
        + [.focusNext, .focusPrevious].map {
          ScreenKey($0) { _ in [.focus(context.focus == .pods ? .actions : .pods)] }
        }
    }
    if context.focus == .loops { return layouts + loopKeys(context) }
    if let table = tables[context.focus] {
      let path: WritableKeyPath<Self, ListSettings> =
        context.focus == .nodes ? \.tables.nodeSettings : \.tables.podSettings
      return layouts + TableKeys(table: table, context: context, path: path).shared
    }
    guard layout == .picture, context.focus == .nodes else { return layouts + masterKeys(context) }
    // Cards stand side by side.
    return layouts
      + ScreenKey.sideways { step in
        { _ in [.select(.nodes, index: context.cursor(.nodes).index + step)] }
      }
  }

  private func chartKeys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    guard isChartOpen, context.geometry.isChartOverPanes else { return [] }
    let close = ScreenKey<Self>(.back) {
      $0.isChartOpen = false
      return []
    }
    return [close]
  }

  private func loopKeys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    let isOpen = rows?.openedLoop != nil
    let actor = rows?.board?.rows.first { $0.id == context.selectedRow }?.actor
    let toggle = ScreenKey<Self>(.open, hint: isOpen ? "Close" : "Decision", priority: 7) {
      guard $0.rows?.actions.contains(where: { $0.step.actor == actor }) == true else {
        return [.say("this loop has decided nothing yet")]
      }
      $0.opened = isOpen ? nil : context.selectedRow
      return []
    }
    let close = ScreenKey<Self>(.back) {
      $0.opened = nil
      return isOpen ? [] : [.focus(.nodes)]
    }
    return [toggle, close]
  }

  private func masterKeys(_ context: ScreenContext) -> [ScreenKey<Self>] {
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

  package func render(_ canvas: inout Canvas, in rect: Rect) {
    if let rows, let stage = canvas.context.parts.stage {
      return StageView(rows: rows, stage: stage).render(&canvas, in: rect)
    }
    if let rows {
      return PictureView(rows: rows, isChartOpen: isChartOpen).render(&canvas, in: rect)
    }
    OverviewView(layout: TableLayout(canvas, in: rect), tables: tables).render(&canvas)
  }
}

package enum OverviewLayout: String, Sendable { case picture, tables, application }

extension Pane {
  /// The screen that shows one of the overview's panes in full.
  package var fullView: ScreenID {
    [.nodes: .nodes, .pods: .pods, .etcd: .etcd, .control: .control, .loops: .control][self]
      ?? .trace
  }
}

extension ScreenID {
  package static let overview: ScreenID = ScreenID(
    "overview", "Overview", key: "1", panes: [.nodes, .pods, .etcd, .control, .actions, .loops],
    purpose: "How is the whole cluster?")
}

extension Pane {
  package static let control: Pane = Pane(title: "Control plane")
  package static let actions: Pane = Pane(title: "Controller actions", followsNewest: true)
}
