import Basics
import Inspection

struct NextSettings: Sendable {
  /// Include heartbeats, leases and events.
  var showsRoutine: Bool = false
}

struct NextPresenter: ScreenPresenter {
  func read(_ state: inout AppState) -> any ViewModel {
    NextModel(
      state.timeline.world, showsRoutine: state.views.next.showsRoutine,
      filter: RowFilter(state.filter))
  }

  func handle(_ intent: Intent, _ state: inout AppState) -> Bool {
    switch intent {
    case .message(let action): state.doMessage(action)
    case .open where state.selectedRow != nil: state.goToNext()
    case .fold:
      state.views.next.showsRoutine.toggle()
      state.say(
        state.views.next.showsRoutine ? "heartbeats are shown" : "heartbeats are hidden")
    default: return false
    }
    state.readModel()
    return true
  }

  func hint(for intent: Intent, _ state: AppState) -> String? {
    guard intent == .fold else { return nil }
    return state.views.next.showsRoutine ? "Hide heartbeats" : "Show heartbeats"
  }

  func render(_ canvas: inout Canvas, layout: ScreenLayout) {
    guard let model = canvas.state.model as? NextModel else { return }
    NextScreen(model: model).render(&canvas, in: layout.main)
  }
}

extension AppState {
  fileprivate mutating func doMessage(_ action: Intent.MessageAction) {
    guard let item: PendingItem = selectedMessage, let id = item.id else {
      return say("only a message can be delivered, held or dropped", .warn)
    }
    switch action {
    case .deliver: give(.deliver(id), said: "delivered: \(item.words)")
    case .hold: give(.hold(id), said: "held back: \(item.words)")
    case .drop: give(.drop(id), said: "dropped: \(item.words)")
    }
  }

  /// Lets time pass until the selected item happens.
  fileprivate mutating func goToNext() {
    guard let model = model as? NextModel, let item = model.item(selectedRow) else { return }
    guard item.kind != .held else {
      return say("this message is held; press d to deliver it", .warn)
    }
    send(.jump(max(item.due, timeline.now)))
    say("\(item.words), in \(NextScreen.countdown(item.due - timeline.now))")
  }
}
