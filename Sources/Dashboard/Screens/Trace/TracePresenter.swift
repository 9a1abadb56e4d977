import Engine

struct TraceSettings: Sendable {
  var scope: TraceScope = .all
  /// Include heartbeats, leases and events.
  var showsRoutine: Bool = false
}

struct TracePresenter: ScreenPresenter {
  func read(_ state: inout AppState) -> any ViewModel {
    let settings: TraceSettings = state.views.trace
    var model: TraceModel = TraceModel(
      settings.scope, showsRoutine: settings.showsRoutine, filter: state.filter)
    // The trace only grows, so rows that were already read stay valid.
    if let old = state.model as? TraceModel, old.scope == model.scope,
      old.showsRoutine == model.showsRoutine, old.filter == model.filter
    {
      model = old
    }
    model.read(state.timeline.world)
    return model
  }

  func handle(_ intent: Intent, _ state: inout AppState) -> Bool {
    switch intent {
    case .arrange:
      state.views.trace.scope = state.nextScope
      state.cursors[Pane.trace.rawValue] = PaneCursor()
    case .fold:
      state.views.trace.showsRoutine.toggle()
      state.say(
        state.views.trace.showsRoutine ? "heartbeats are shown" : "heartbeats are folded away")
    default: return false
    }
    state.readModel()
    return true
  }

  func hint(for intent: Intent, _ state: AppState) -> String? {
    switch intent {
    case .arrange: "Narrow"
    case .fold: state.views.trace.showsRoutine ? "Fold heartbeats" : "All heartbeats"
    default: nil
    }
  }

  func render(_ canvas: inout Canvas, layout: ScreenLayout) {
    guard let model = canvas.state.model as? TraceModel else { return }
    TraceScreen(model: model).render(&canvas, in: layout.main)
  }
}

extension AppState {
  /// All records, those of the selected one's component, of its object, its causes and effects,
  /// the API's events.
  fileprivate var nextScope: TraceScope {
    let entry: Trace.Entry? =
      if case .action(let id)? = selectedRow { timeline.world.trace[id] } else { nil }
    let role = entry?.record.process.map { timeline.world.processes[$0].role }
    let object = entry?.record.note.subject
    switch views.trace.scope {
    case .all:
      return role.map { .component($0) } ?? object.map { .object($0) } ?? .events
    case .component: return object.map { .object($0) } ?? entry.map { .causes($0.id) } ?? .events
    case .object: return entry.map { .causes($0.id) } ?? .events
    case .causes: return .events
    case .events: return .all
    }
  }
}
