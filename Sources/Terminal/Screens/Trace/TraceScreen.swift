import Basics
import Engine
import Inspection
import KubeAPI
import Story
import TerminalCore

/// The trace in lanes.
struct TraceScreen: Screen {
  package static let id: ScreenID = .trace

  var rows: TraceModel?
  private var scope: TraceScope = .all
  /// Include heartbeats, leases and events.
  private var showsRoutine: Bool = false

  mutating func read(_ context: ScreenContext) {
    var model = TraceModel(scope, showsRoutine: showsRoutine, filter: context.filter)
    // The trace only grows, so rows that were already read stay valid.
    if let old = rows, old.scope == scope, old.showsRoutine == showsRoutine,
      old.filter == context.filter
    {
      model = old
    }
    model.read(context.cluster)
    rows = model
  }

  func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    var keys: [ScreenKey<Self>] = [
      ScreenKey(.arrange, hint: "Scope") {
        $0.scope = nextScope(context)
        return [.setCursor(.trace, PaneCursor())]
      },
      ScreenKey(.fold, hint: showsRoutine ? "Hide heartbeats" : "Show heartbeats") {
        $0.showsRoutine.toggle()
        return [.say($0.showsRoutine ? "heartbeats are shown" : "heartbeats are hidden")]
      },
    ]
    let entry = selectedEntry(context)
    let sent = [entry?.id, entry?.cause].compactMap { $0 }.first {
      if case .requestSent? = context.cluster.trace[$0]?.record.note.reason { true } else { false }
    }
    let write = entry.flatMap {
      $0.record.note.kind == .write ? SlowMotion.Subject.write($0.id) : nil
    }
    let subject = sent.map(SlowMotion.Subject.request) ?? write
    // The selection follows the newest record, so this hint must suit every kind of them.
    keys.append(
      ScreenKey(.open, hint: "Open", priority: 8) { _ in
        [subject.map { .slowMotion($0) } ?? .passOn]
      })
    if let subject { keys.append(ScreenKey(.slowMotion) { _ in [.slowMotion(subject)] }) }
    return keys
  }

  private func selectedEntry(_ context: ScreenContext) -> Trace.Entry? {
    if case .action(let id)? = context.selectedRow { context.cluster.trace[id] } else { nil }
  }

  /// The next scope in the cycle: all records, the selected record's component, its object, its
  /// causes and effects, and then Events.
  private func nextScope(_ context: ScreenContext) -> TraceScope {
    let entry = selectedEntry(context)
    let role = entry?.record.process.map { context.cluster.processes[$0].role }
    let object = entry?.record.note.subject
    switch scope {
    case .all: return role.map { .component($0) } ?? object.map { .object($0) } ?? .events
    case .component: return object.map { .object($0) } ?? entry.map { .causes($0.id) } ?? .events
    case .object: return entry.map { .causes($0.id) } ?? .events
    case .causes: return .events
    case .events: return .all
    }
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    if let rows { TraceView(model: rows).render(&canvas, in: rect) }
  }
}

extension ScreenID {
  package static let trace: ScreenID = ScreenID(
    "trace", "Trace", key: "8", panes: [.trace],
    question: ["Who did what, and because of what?", "Who did what?"])
}

extension Pane {
  package static let trace: Pane = Pane(title: "Trace", isFilterable: true, followsNewest: true)
}
