import KubeAPI

struct BeliefsSettings: Sendable {
  var subject: ObjectReference?
}

struct BeliefsPresenter: ScreenPresenter {
  func read(_ state: inout AppState) -> any ViewModel {
    BeliefsModel(state.timeline.world, state.views.beliefs.subject)
  }

  func handle(_ intent: Intent, _ state: inout AppState) -> Bool {
    switch intent {
    case .arrange: state.nextBeliefsKind()
    case .move(.left): state.stepBeliefsSubject(-1)
    case .move(.right): state.stepBeliefsSubject(1)
    default: return false
    }
    state.readModel()
    return true
  }

  func hint(for intent: Intent, _ state: AppState) -> String? {
    intent == .arrange ? "Next kind" : nil
  }

  func render(_ canvas: inout Canvas, layout: ScreenLayout) {
    guard let model = canvas.state.model as? BeliefsModel else { return }
    BeliefsScreen(model: model).render(&canvas, in: layout.main)
  }

  func willOpen(_ state: inout AppState) { state.chooseBeliefsSubject() }
}

extension AppState {
  /// Makes the selected object the subject of the Beliefs view when that view opens.
  fileprivate mutating func chooseBeliefsSubject() {
    if let chosen = reference(of: selectedRow) {
      views.beliefs.subject = chosen
    } else if views.beliefs.subject == nil {
      views.beliefs.subject = reference(of: selectedRow(in: .nodes))
    }
  }

  /// Moves to the previous or next object of the same kind.
  fileprivate mutating func stepBeliefsSubject(_ step: Int) {
    guard let now = views.beliefs.subject else { return }
    let keys =
      now.kind == .pod
      ? observation.pods.map(\.key) : timeline.world.objects(now.kind).map(\.key)
    guard !keys.isEmpty else { return }
    let at = keys.firstIndex(of: now.key) ?? 0
    views.beliefs.subject = ObjectReference(now.kind, keys[(at + step + keys.count) % keys.count])
  }

  /// Moves to the next kind that has an object.
  fileprivate mutating func nextBeliefsKind() {
    let kinds: [ResourceKind] = [.node, .pod, .deployment, .replicaSet, .service, .endpointSlice]
    let at = kinds.firstIndex { $0 == views.beliefs.subject?.kind } ?? kinds.count - 1
    for offset in 1...kinds.count {
      let kind = kinds[(at + offset) % kinds.count]
      guard let first = timeline.world.objects(kind).first else { continue }
      views.beliefs.subject = ObjectReference(kind, first.key)
      return say("\(kind.plural): press h or l for the previous or next one")
    }
  }
}
