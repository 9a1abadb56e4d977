import Engine
import KubeAPI
import TerminalCore
import Widgets

/// How a person has arranged the views; kept while another one is open.
struct ViewState: Sendable {
  /// The list that had the focus in each view.
  var focus: [Screen: Pane] = [:]
  /// What the rows of each view are narrowed to; see `RowFilter`.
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

  /// What was selected in a list is selected on the map, and back: keys act on what one has chosen.
  private mutating func carry(_ selected: RowID?) {
    guard var row = selected else { return }
    // A pod has no box of its own: its machine has.
    if case .pod(let uid) = row, let pod = observation.pods[uid] { row = .node(pod.node) }
    guard let index = index(of: row, in: focus) else { return }
    let before = cursors[focus.rawValue]
    cursors[focus.rawValue].id = row
    cursors[focus.rawValue].index = index
    // Another kind of row may have its place there: then the list has none of this one.
    if self.row(focus, index) != row { cursors[focus.rawValue] = before }
  }

  /// What narrows the rows of the open view; empty for all.
  var filter: String {
    get { views.filters[screen] ?? "" }
    set {
      // The overview shows all there is: what is narrowed has a view of its own.
      if screen == .overview, !newValue.isEmpty { show(focus.home) }
      views.filters[screen] = newValue.isEmpty ? nil : newValue
      readModel()
      settleCursors()
    }
  }

  /// Reads the open screen's rows from the world.
  mutating func readModel() { model = screen.presenter.read(&self) }

}
