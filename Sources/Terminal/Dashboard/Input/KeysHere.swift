import KubeAPI
import Screens
import TerminalCore

/// What keys do in the open view, and to what is selected in it.
struct KeysHere {
  struct Section {
    let title: String
    let rows: [(key: String, text: String)]
  }

  let view: Section
  let selection: Section
  let everywhere: Section

  init(_ state: AppState) {
    let context = state.layerContext
    func section(_ title: String, _ rows: [([Intent], String)?]) -> Section {
      let usable = rows.compactMap(\.self).filter { !$0.0.contains(where: context.isHidden) }
      return Section(
        title: title,
        rows: usable.compactMap { intents, text in
          let labels = intents.compactMap { state.keys.keys(for: $0).first?.label(.ascii) }
          return labels.isEmpty ? nil : (labels.joined(separator: " "), text)
        })
    }
    let own = state.openScreen.help(ScreenContext(state))
    let name = state.screen == .resources ? "this list" : "the \(state.screen.title) view"
    let inView = section("In " + name, Self.viewRows(own, state))
    let arrows = state.showsPicture ? "Select a machine or a pod" : "Select a row"
    view = Section(title: inView.title, rows: [("arrows", arrows)] + inView.rows)
    let selected = state.selectedRow.map { DetailLines(context: context).title(of: $0) }
    selection = section(
      selected.map { "For " + $0 } ?? "Nothing is selected",
      selected == nil ? [] : Self.selectionRows(own, state, context))
    everywhere = section(
      "Everywhere",
      [
        ([.toggleRun], "Let time run, or pause it"),
        ([.nextMoment, .changeBefore], "Next step, step back"),
        ([.undo], "Undo your last action"), ([.nextReconcile], "Go to the next reconcile"),
        ([.prompt], "Type a command: get pods"), ([.views], "List the views, such as Pods"),
        ([.back], "Close a window, or go back"), ([.quit], "Quit"),
      ])
  }

  private typealias Rows = [([Intent], String)?]

  private static func viewRows(_ own: [(intent: Intent, text: String)], _ state: AppState) -> Rows {
    let general: [Intent] = [.back, .nextReconcile, ListIntent.yaml]
    let isFilterable = state.screen.isFilterable || state.screen == .overview
    let filter =
      state.openScreen is any ListScreen ? "Filter: a|b, !word, app=web" : "Filter the list"
    return own.filter { !general.contains($0.intent) }.map { ([$0.intent], $0.text) } + [
      isFilterable && !state.showsPicture ? ([.filter], filter) : nil,
      state.screen.panes.count > 1 ? ([.focusNext], "Go to the next pane") : nil,
    ]
  }

  private static func selectionRows(
    _ own: [(intent: Intent, text: String)], _ state: AppState, _ context: LayerContext
  ) -> Rows {
    let commands = ObjectCommands(context: context)
    let isObject = commands.object != nil
    let hasLogs =
      commands.hasLogs
      && (state.meansLogs
        || state.screen.panes.count == 1
          && !state.openScreen.uses(.move(.right), ScreenContext(state)))
    let takes = Set(own.map(\.intent))
    let canScale = ScaleKeys(context: context).target != nil && commands.object?.kind != .node
    let rows: Rows = [
      ([.open], "Show the details"), ([.why], "Ask why it is in this state"),
      FaultActions(context: context).target == nil
        ? nil : ([.failOrHeal], "Break it, or repair it"),
      FaultMenu(context: context).subject == nil
        ? nil : ([.faultMenu], faultMenuText(commands.object?.kind)),
      isObject && state.screen != .next ? ([.describe], "Describe it") : nil,
      hasLogs ? ([.logs], "Show its log") : nil,
      isObject
        ? (takes.contains(ListIntent.yaml)
          ? ([ListIntent.yaml, .edit], "Show its YAML, edit it") : ([.edit], "Edit it as YAML"))
        : nil,
      ShellTarget(context) == nil ? nil : ([.podShell], "Open a shell in it"),
      canScale || state.showsPicture
        ? ([.scale(by: -1), .scale(by: 1)], "Scale the workload down, up") : nil,
    ]
    // The view has given these keys a meaning of its own.
    return rows.filter { $0.map { $0.0.count > 1 || !takes.contains($0.0[0]) } ?? false }
  }

  private static func faultMenuText(_ kind: ResourceKind?) -> String {
    switch kind {
    case .node?: "Drain, cordon, other faults"
    case .pod?: "Delete it, or other faults"
    case let kind? where ListIntent.scalableKinds.contains(kind): "Scale, restart or delete it"
    case nil: "Choose from all faults"
    default: "Delete it, or other actions"
    }
  }
}
