import Basics
import Engine

struct TraceSettings: Sendable {
  var scope: TraceScope = .all
  /// Include heartbeats, leases and events.
  var showsRoutine: Bool = false
  /// The request being stepped through, which replaces the trace while it is set.
  var request: TraceID?
}

struct TracePresenter: ScreenPresenter {
  func willOpen(_ state: inout AppState) { closeRequest(&state) }

  private func closeRequest(_ state: inout AppState) {
    guard let record: TraceID = state.views.trace.request.take() else { return }
    state.cursors[Pane.trace.rawValue] = PaneCursor(id: .action(record))
  }

  func read(_ state: inout AppState) -> any ViewModel {
    if let record: TraceID = state.views.trace.request,
      let model = RequestModel(of: record, in: state.timeline, after: state.model as? RequestModel)
    {
      return model
    }
    closeRequest(&state)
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
    if state.model is RequestModel { return handleStep(intent, &state) }
    switch intent {
    case .open:
      guard let record: TraceID = state.selectedRequest else { return false }
      state.showRequest(record)
      return true
    case .arrange:
      state.views.trace.scope = state.nextScope
      state.cursors[Pane.trace.rawValue] = PaneCursor()
    case .fold:
      state.views.trace.showsRoutine.toggle()
      state.say(
        state.views.trace.showsRoutine ? "heartbeats are shown" : "heartbeats are hidden")
    default: return false
    }
    state.readModel()
    return true
  }

  private func handleStep(_ intent: Intent, _ state: inout AppState) -> Bool {
    switch intent {
    case .open, .move(.left), .move(.right):
      state.select(.trace, index: state.cursor(.trace).index + (intent.horizontalStep ?? 1))
      return true
    case .back, .view(.trace), .why, .filter:
      closeRequest(&state)
      state.readModel()
      return intent == .back
    default: return false
    }
  }

  func hint(for intent: Intent, _ state: AppState) -> String? {
    switch intent {
    case .open where state.model is RequestModel: "Next step"
    case _ where state.model is RequestModel: nil
    case .open where state.selectedRequest != nil: "Step through"
    case .arrange: "Scope"
    case .fold: state.views.trace.showsRoutine ? "Hide heartbeats" : "Show heartbeats"
    default: nil
    }
  }

  func render(_ canvas: inout Canvas, layout: ScreenLayout) {
    if let request = canvas.state.model as? RequestModel {
      return RequestScreen(model: request).render(&canvas, in: layout.main)
    }
    guard let model = canvas.state.model as? TraceModel else { return }
    TraceScreen(model: model).render(&canvas, in: layout.main)
  }
}

extension AppState {
  /// The next scope in the cycle: all records, the selected record's component, its object, its
  /// causes and effects, and then Events.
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
