import Inspection
import KubeAPI
import TerminalCore

/// The keys of the table of objects, wherever it is shown.
struct TableKeys<Owner: Screen> {
  let table: ObjectTable
  let context: ScreenContext
  /// Where the screen keeps the table's settings.
  let path: WritableKeyPath<Owner, ListSettings>

  private var settings: ListSettings { table.list.settings }

  /// For a table that shares the screen, whose layout and arrows are not its own.
  var shared: [ScreenKey<Owner>] { [sort, reverse, columns, yaml, unfold] }

  var all: [ScreenKey<Owner>] { shared + [group] + sideways }

  private func key(
    _ intent: Intent, hint: String? = nil, priority: Int? = nil, help: String,
    _ change: @escaping (inout ListSettings) -> String?
  ) -> ScreenKey<Owner> {
    ScreenKey(intent, hint: hint, priority: priority, help: help) { [path] screen in
      change(&screen[keyPath: path]).map { [.say($0)] } ?? []
    }
  }

  private var selected: APIObject? {
    context.selectedObject().flatMap { context.cluster.object($0.kind, $0.key) }
  }

  // MARK: Arranging

  private var sort: ScreenKey<Owner> {
    let sorts = table.list.sorts
    let next = sorts[((sorts.firstIndex { $0.name == settings.sort } ?? -1) + 1) % sorts.count]
    // In k9s, this key scales a workload and opens a shell in a pod.
    var otherMeaning = settings.kind == .pod ? "; press i for a shell" : ""
    if ListIntent.scalableKinds.contains(settings.kind) { otherMeaning = "; press F to scale" }
    return key(
      ListIntent.sort, hint: "Sort", priority: context.screen == .overview ? nil : 8,
      help: "Sort by the next column"
    ) {
      $0.sort = next.name
      $0.isDescending = next.startsDescending
      return "\($0.kind.plural) by \(next.name.lowercased())" + otherMeaning
    }
  }

  private var reverse: ScreenKey<Owner> {
    key(ListIntent.reverse, help: "Reverse the sort") {
      $0.isDescending.toggle()
      return nil
    }
  }

  private var columns: ScreenKey<Owner> {
    let sets = table.list.columnSets
    return key(.columns, hint: "Columns", help: "Show other columns") {
      $0.columnSet = ($0.columnSet + 1) % sets.count
      $0.skippedColumns = 0
      return "columns: " + sets[$0.columnSet]
    }
  }

  private var group: ScreenKey<Owner> {
    let groups = table.list.groups
    let next = groups.dropFirst(groups.firstIndex { $0 == settings.group }.map { $0 + 1 } ?? 0)
      .first
    guard !groups.isEmpty else {
      return ScreenKey(.arrange) { [kind = settings.kind] _ in
        [.say("\(kind.plural) cannot be grouped")]
      }
    }
    let hint =
      switch groups {
      case [.zone]: next == nil ? "Table" : "By zone"
      case [.namespace]: next == nil ? "Ungroup" : "All namespaces"
      default: "Group"
      }
    let help = next.map { "Group by \($0.rawValue)" } ?? "Ungroup"
    return key(.arrange, hint: hint, help: help) {
      $0.group = next
      return $0.kind.plural + (next.map { " by \($0.rawValue)" } ?? " ungrouped")
    }
  }

  private var sideways: [ScreenKey<Owner>] {
    let isCut = context.geometry.hasHiddenColumns
    return ScreenKey.sideways { [path] step in
      { screen in
        let skipped = screen[keyPath: path].skippedColumns
        guard step > 0 ? isCut : skipped > 0 else {
          return [.say("there are no more columns that way")]
        }
        screen[keyPath: path].skippedColumns += step
        return []
      }
    }
  }

  // MARK: The selection

  private var yaml: ScreenKey<Owner> {
    let object = context.selectedObject()
    return ScreenKey(
      ListIntent.yaml, hint: object == nil ? nil : "YAML",
      priority: context.screen == .overview ? 5 : 9, help: "Show it as YAML"
    ) { _ in [.showYAML] }
  }

  /// Shows what is inside the row: a group's members, or a workload's pods. For any other row, it
  /// shows the rows that the table leaves out.
  private var unfold: ScreenKey<Owner> {
    if case .group(let name)? = context.selectedRow {
      let hint = settings.folded.contains(name) ? "Unfold" : "Fold"
      return key(.fold, hint: hint, help: hint + " the group") {
        $0.folded.formSymmetricDifference([name])
        return nil
      }
    }
    if let inner = selected.flatMap(ListSettings.init(under:)) {
      let hint = inner.kind == .pod ? "Pods" : "Jobs"
      return ScreenKey(
        .fold, hint: hint, priority: context.screen == .overview ? 5 : 10,
        help: "List its " + hint.lowercased()
      ) {
        _ in
        [.openList(inner)]
      }
    }
    guard settings.parent == nil, settings.namespace != nil || settings.kind == .pod else {
      let isService = settings.kind == .service
      return ScreenKey(.fold) { _ in
        [isService ? .say("this Service selects no pods") : .passOn]
      }
    }
    var hint = "System pods"
    if settings.namespace != nil {
      hint = settings.showsOthers ? "One namespace" : "All namespaces"
    }
    let help =
      settings.namespace == nil ? "Show or hide the system pods" : "Show " + hint.lowercased()
    return key(.fold, hint: hint, priority: settings.namespace == nil ? nil : 7, help: help) {
      $0.showsOthers.toggle()
      return nil
    }
  }
}

/// The intents that only the table of objects has.
package enum ListIntent {
  package static let sort: Intent = .screenKey("sort")
  package static let reverse: Intent = .screenKey("reverse")
  package static let yaml: Intent = .screenKey("yaml")

  package static let scalableKinds: [ResourceKind] = [
    .deployment, .statefulSet, .replicaSet, .replicationController,
  ]

  static let bindings: [KeyMapEntry] = [
    KeyMapEntry(screenKey: "sort", "Sort by the next column", .view, .char("s"), priority: 4),
    KeyMapEntry(screenKey: "reverse", "Reverse the sort", .view, .char("S")),
    KeyMapEntry(screenKey: "yaml", "Show as YAML", .view, .char("E")),
  ]
}
