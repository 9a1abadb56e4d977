import Engine
import KubeAPI
import TerminalCore
import Widgets

/// The user's settings for each view. They are kept while another view is open.
struct ViewState: Sendable {
  /// The list that had the focus in each view.
  var focus: [Screen: Pane] = [:]
  /// Each view's filter text; see `RowFilter`.
  var filters: [Screen: String] = [:]
  var pods = PodArrangement()
  var nodes = NodeArrangement.table
  var etcd: EtcdSettings = EtcdSettings()
  var control: ControlSettings = ControlSettings()
  var trace: TraceSettings = TraceSettings()
  var next: NextSettings = NextSettings()
  var beliefs: BeliefsSettings = BeliefsSettings()
  var resources: ResourceSettings = ResourceSettings()
}

extension AppState {
  /// Opens a view.
  mutating func show(_ new: Screen) {
    guard new != screen else { return }
    new.presenter.willOpen(&self)
    let selected = selectedRow
    let usesMap = new == .topology || screen == .topology
    views.focus[screen] = focus
    screen = new
    focus = views.focus[new] ?? new.panes[0]
    isZoomed = false
    readModel()
    if usesMap { carry(selected) }
    settleCursors()
  }

  /// Carries the selection between a list and the topology map, so that keys act on the same item.
  private mutating func carry(_ selected: RowID?) {
    guard var row = selected else { return }
    // The map does not show individual pods, so select the pod's node.
    if case .pod(let uid) = row, let pod = observation.pods[uid] { row = .node(pod.node) }
    guard let index = index(of: row, in: focus) else { return }
    let before = cursors[focus.rawValue]
    cursors[focus.rawValue].id = row
    cursors[focus.rawValue].index = index
    // The index may belong to a different kind of row. If so, keep the previous selection.
    if self.row(focus, index) != row { cursors[focus.rawValue] = before }
  }

  /// The open view's filter text. Empty shows all rows.
  var filter: String {
    get { views.filters[screen] ?? "" }
    set {
      // The Overview cannot be filtered, so open the focused pane's full view.
      if screen == .overview, !newValue.isEmpty { show(focus.home) }
      views.filters[screen] = newValue.isEmpty ? nil : newValue
      readModel()
      settleCursors()
    }
  }

  /// Reads the open screen's rows from the world.
  mutating func readModel() { model = screen.presenter.read(&self) }

}
