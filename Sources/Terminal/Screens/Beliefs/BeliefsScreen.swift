import Inspection
import KubeAPI
import TerminalCore

/// What each component believes about one object.
struct BeliefsScreen: Screen {
  package static let id: ScreenID = .beliefs
  private static let kinds: [ResourceKind] = [
    .node, .pod, .deployment, .replicaSet, .service, .endpointSlice,
  ]

  var rows: BeliefsModel?
  private var subject: ObjectReference?

  /// Starts with the object that the user has selected on the previous screen.
  mutating func willOpen(_ context: ScreenContext) -> [ScreenAction] {
    // The next timer is usually a Lease's renewal, which the user did not choose to look at.
    let selected =
      context.rows.cursors.isChosen || context.rules.isInLesson
      ? context.selectedObject() : Self.usualSubject(context) ?? context.selectedObject()
    if context.screen != .next || selected?.kind != .lease { subject = selected ?? subject }
    if subject == nil, case .node(let name)? = context.selectedRow(in: .nodes) {
      subject = ObjectReference(.node, ObjectKey(name: name))
    }
    return []
  }

  /// What is failing, or else the user's application.
  private static func usualSubject(_ context: ScreenContext) -> ObjectReference? {
    if let node = context.observation.nodes.first(where: { $0.health == .error }) {
      return ObjectReference(.node, ObjectKey(name: node.name))
    }
    let pods = context.observation.pods.userPods.prefix(1_000)
    let pod = pods.first { $0.role == .error || $0.role == .warn } ?? pods.first
    return pod.map { ObjectReference(.pod, $0.key) }
  }

  mutating func read(_ context: ScreenContext) { rows = BeliefsModel(context.cluster, subject) }

  func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    [ScreenKey(.arrange, hint: "Next kind") { $0.showNextKind(context) }]
      + ScreenKey.sideways { step in { $0.showNeighbour(step, context) } }
  }

  /// Moves to the previous or next object of the same kind.
  private mutating func showNeighbour(_ step: Int, _ context: ScreenContext) -> [ScreenAction] {
    guard let current = subject else { return [] }
    let keys =
      current.kind == .pod
      ? context.observation.pods.map(\.key) : context.cluster.objects(current.kind).map(\.key)
    guard !keys.isEmpty else { return [] }
    let index = keys.firstIndex(of: current.key) ?? 0
    subject = ObjectReference(current.kind, keys[(index + step + keys.count) % keys.count])
    return []
  }

  /// Moves to the next kind that has an object.
  private mutating func showNextKind(_ context: ScreenContext) -> [ScreenAction] {
    let index = Self.kinds.firstIndex { $0 == subject?.kind } ?? Self.kinds.count - 1
    for offset in 1...Self.kinds.count {
      let kind = Self.kinds[(index + offset) % Self.kinds.count]
      guard let first = context.cluster.objects(kind).first else { continue }
      subject = ObjectReference(kind, first.key)
      return [.say("\(kind.plural): press h or l for the previous or next one")]
    }
    return []
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    if let rows { BeliefsView(model: rows).render(&canvas, in: rect) }
  }
}

extension ScreenID {
  package static let beliefs: ScreenID = ScreenID(
    "beliefs", "Beliefs", key: "0", panes: [.beliefs],
    question: ["Does everyone see the same?", "Who knows what?"])
}

extension Pane {
  package static let beliefs: Pane = Pane(title: "Beliefs")
}
