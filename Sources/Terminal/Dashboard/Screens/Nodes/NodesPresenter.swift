import Inspection

struct NodesPresenter: ScreenPresenter {
  func read(_ state: inout AppState) -> any ViewModel {
    NodeList(state.observation, state.views.nodes, RowFilter(state.filter))
  }

  func handle(_ intent: Intent, _ state: inout AppState) -> Bool {
    switch intent {
    case .arrange:
      state.views.nodes = state.views.nodes == .table ? .zones : .table
      state.say(state.views.nodes == .table ? "nodes as a table" : "nodes by zone")
    default: return false
    }
    state.readModel()
    return true
  }

  func hint(for intent: Intent, _ state: AppState) -> String? {
    guard intent == .arrange else { return nil }
    return state.views.nodes == .table ? "By zone" : "Table"
  }

  func render(_ canvas: inout Canvas, layout: ScreenLayout) {
    guard let model = canvas.state.model as? NodeList else { return }
    NodesScreen(list: model).render(&canvas, in: layout.main)
  }
}
