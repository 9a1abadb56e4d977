struct TopologyPresenter: ScreenPresenter {
  func read(_ state: inout AppState) -> any ViewModel {
    TopologyModel.of(state.timeline.world, after: state.model as? TopologyModel)
  }

  func handle(_ intent: Intent, _ state: inout AppState) -> Bool {
    guard let step: Int = intent.horizontalStep, let map = state.model as? TopologyModel,
      let selected: RowID = state.selectedRow,
      let beside: RowID = map.beside(selected, step),
      let index: Int = map.index(of: beside, in: .map)
    else { return false }
    state.select(.map, index: index)
    return true
  }

  func render(_ canvas: inout Canvas, layout: ScreenLayout) {
    guard let model = canvas.state.model as? TopologyModel else { return }
    TopologyScreen(model: model).render(&canvas, in: layout.main)
  }
}
