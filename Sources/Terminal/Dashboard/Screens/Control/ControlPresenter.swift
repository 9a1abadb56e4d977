import Inspection

struct ControlSettings: Sendable {
  /// Caches instead of controllers, when only one of them fits.
  var showsCaches: Bool = false
}

struct ControlPresenter: ScreenPresenter {
  func read(_ state: inout AppState) -> any ViewModel {
    ControlPlaneStatus(
      state.timeline.world, state.masters, after: state.model as? ControlPlaneStatus)
  }

  func handle(_ intent: Intent, _ state: inout AppState) -> Bool {
    switch intent {
    case .arrange:
      state.views.control.showsCaches.toggle()
      state.say(state.views.control.showsCaches ? "caches" : "controllers")
    default: return false
    }
    state.readModel()
    return true
  }

  func hint(for intent: Intent, _ state: AppState) -> String? {
    let showsBoth: Bool = state.geometry.tables[.controllers] != nil && state.geometry.hasCaches
    guard intent == .arrange, !showsBoth else { return nil }
    return state.views.control.showsCaches ? "Controllers" : "Caches"
  }

  func render(_ canvas: inout Canvas, layout: ScreenLayout) {
    guard let model = canvas.state.model as? ControlPlaneStatus else { return }
    ControlScreen(model: model).render(&canvas, in: layout.main)
  }
}
