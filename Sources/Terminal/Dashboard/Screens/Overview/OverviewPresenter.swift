struct OverviewPresenter: ScreenPresenter {
  func read(_ state: inout AppState) -> any ViewModel {
    PlainModel()
  }

  func handle(_ intent: Intent, _ state: inout AppState) -> Bool {
    guard state.focus == .control, let step: Int = intent.horizontalStep else { return false }
    return state.moveMaster(step)
  }

  func render(_ canvas: inout Canvas, layout: ScreenLayout) {
    OverviewScreen(layout: layout).render(&canvas)
  }
}

extension AppState {
  /// Moves to the adjacent master's column. Returns false at the edge.
  fileprivate mutating func moveMaster(_ step: Int) -> Bool {
    guard case .control(let role, let host) = selectedRow(in: .control),
      let index = masters.firstIndex(of: host), masters.indices.contains(index + step)
    else { return false }
    cursors[Pane.control.rawValue].id = .control(role, host: masters[index + step])
    return true
  }
}
