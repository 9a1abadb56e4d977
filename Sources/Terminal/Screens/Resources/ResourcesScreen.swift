import Inspection
import KubeAPI
import TerminalCore

package struct ResourceSettings: Sendable {
  var kind: ResourceKind
  package var namespace: String
  package var showsAllNamespaces: Bool = false
  var isWide: Bool = false
  var skippedColumns: Int = 0
  /// Where Esc returns to.
  package var previous: ScreenID = .overview

  package init(kind: ResourceKind = .deployment, namespace: String = "default") {
    self.kind = kind
    self.namespace = namespace
  }

  var title: String {
    kind.isNamespaced
      ? "\(kind.plural) in \(showsAllNamespaces ? "all namespaces" : namespace)" : kind.plural
  }

  /// The kubectl command that prints the same list.
  package var command: String {
    "get \(kind.plural) " + (showsAllNamespaces ? "-A" : "-n " + namespace)
  }

  var columnCount: Int { ResourceTable(kind, [], isWide: isWide, now: .powerOn).headings.count }
}

/// A live list of one kind. It opens from the command line and has no tab.
package struct ResourcesScreen: Screen {
  package static let id: ScreenID = .resources

  package var rows: ResourceList?
  package var settings: ResourceSettings = ResourceSettings()

  package init() {}

  package mutating func read(_ context: ScreenContext) {
    rows = ResourceList(context.cluster, settings, RowFilter(context.filter))
  }

  package func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    let scope = settings.showsAllNamespaces ? "One namespace" : "All namespaces"
    return [
      ScreenKey(.arrange, hint: settings.kind.isNamespaced ? scope : nil) {
        $0.settings.showsAllNamespaces.toggle()
        return []
      },
      ScreenKey(.columns, hint: settings.isWide ? "Narrow" : "Wide") {
        $0.settings.isWide.toggle()
        $0.settings.skippedColumns = 0
        return []
      },
      ScreenKey(.back, hint: "Back", priority: 9) {
        [context.hasSomethingToClose ? .passOn : .show($0.settings.previous)]
      },
    ]
      + ScreenKey.sideways { step in
        { screen in
          let last = screen.settings.columnCount - 2
          screen.settings.skippedColumns = max(min(screen.settings.skippedColumns + step, last), 0)
          return []
        }
      }
  }

  package func render(_ canvas: inout Canvas, in rect: Rect) {
    if let rows { ResourcesView(list: rows, settings: settings).render(&canvas, in: rect) }
  }
}

extension ScreenID {
  package static let resources: ScreenID = ScreenID(
    "resources", "Resources", key: "", panes: [.resources])
}

extension Pane {
  package static let resources: Pane = Pane(title: "Resources", isFilterable: true)
}
