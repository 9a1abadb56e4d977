import Inspection

struct NetworkPresenter: ScreenPresenter {
  func read(_ state: inout AppState) -> any ViewModel {
    NetworkStatus(state.timeline.world, RowFilter(state.filter), withIngresses: true)
  }

  func render(_ canvas: inout Canvas, layout: ScreenLayout) {
    guard let model = canvas.state.model as? NetworkStatus else { return }
    NetworkScreen(model: model).render(&canvas, in: layout.main)
  }
}
