import Inspection

struct EtcdSettings: Sendable {
  var arrangement: EtcdContents.Arrangement = .tree
  var openDirectories: Set<String> = ["/registry/"]
}

struct EtcdPresenter: ScreenPresenter {
  func read(_ state: inout AppState) -> any ViewModel {
    EtcdContents(
      state.timeline.world, arrangement: state.views.etcd.arrangement,
      open: state.views.etcd.openDirectories, state.filter)
  }

  func handle(_ intent: Intent, _ state: inout AppState) -> Bool {
    switch intent {
    case .arrange:
      let wasTree: Bool = state.views.etcd.arrangement == .tree
      state.views.etcd.arrangement = wasTree ? .newest : .tree
      state.focus = .keys
      state.cursors[Pane.keys.rawValue] = PaneCursor()
      state.say(wasTree ? "newest writes first" : "keys as a tree")
    case .filter:
      state.focus = .keys
      return false
    case .fold, .open:
      guard case .key(let key)? = state.selectedRow, key.hasSuffix("/") else { return false }
      state.views.etcd.openDirectories.formSymmetricDifference([key])
    case .move:
      guard state.focus == .etcd, let step: Int = intent.horizontalStep else { return false }
      let index: Int = state.cursor(.etcd).index + step
      guard state.row(.etcd, index) != nil else { return false }
      state.select(.etcd, index: index)
    default: return false
    }
    state.readModel()
    return true
  }

  func hint(for intent: Intent, _ state: AppState) -> String? {
    switch (intent, state.selectedRow) {
    case (.arrange, _): state.views.etcd.arrangement == .tree ? "Newest writes" : "Tree"
    case (.fold, .key(let key)?) where key.hasSuffix("/"):
      state.views.etcd.openDirectories.contains(key) ? "Close" : "Open"
    default: nil
    }
  }

  func render(_ canvas: inout Canvas, layout: ScreenLayout) {
    guard let model = canvas.state.model as? EtcdContents else { return }
    EtcdScreen(model: model).render(&canvas, in: layout.main)
  }
}
