import Basics
import Engine
import Inspection
import KubeAPI

/// The rows of the trace view while it steps through one request.
struct RequestModel: ViewModel {
  let replay: RequestReplay
  let steps: [RequestSteps.Step]

  /// Continues `last` if it is an earlier state of the same request.
  init?(of record: TraceID, in timeline: WorldTimeline, after last: RequestModel?) {
    let earlier: RequestModel? = last.flatMap {
      $0.replay.record == record && $0.replay.world.events <= timeline.world.events ? $0 : nil
    }
    guard var replay: RequestReplay = earlier?.replay ?? RequestReplay(of: record, in: timeline)
    else { return nil }
    replay.catchUp(with: timeline)
    self.replay = replay
    if let earlier, earlier.replay.events.count == replay.events.count {
      steps = earlier.steps
    } else {
      steps = RequestSteps(replay).steps
    }
  }

  func count(_ pane: Pane) -> Int? { pane == .trace ? steps.count : nil }

  func row(_ pane: Pane, _ index: Int) -> RowID? {
    steps.indices.contains(index) ? .group("step \(index + 1)") : nil
  }

  func index(of id: RowID, in pane: Pane) -> Int? { steps.indices.first { row(pane, $0) == id } }
}

extension AppState {
  /// Steps through the newest write that kubectl sent.
  mutating func showLastRequest() {
    let last: RecordedInput? = timeline.world.recordedInputs.last { recorded in
      if case .request(let request) = recorded.input { request.isMutating } else { false }
    }
    guard let last else {
      return say("No write to step through yet. Try :run test --image=nginx", .warn)
    }
    showRequest(last.record)
  }

  mutating func showRequest(_ record: TraceID) {
    guard let request = RequestModel(of: record, in: timeline, after: nil) else {
      return say("That request was sent before this timeline began", .warn)
    }
    while !overlays.isEmpty { back() }
    views.filters[.trace] = nil
    show(.trace)
    views.trace.request = record
    model = request
    cursors[Pane.trace.rawValue] = PaneCursor(id: request.row(.trace, 0))
  }

  /// The kubectl request that the selected record describes or was caused by.
  var selectedRequest: TraceID? {
    guard case .action(let id)? = selectedRow else { return nil }
    return [id, timeline.world.trace[id]?.cause ?? id].first {
      if case .requestSent? = timeline.world.trace[$0]?.record.note.reason { true } else { false }
    }
  }
}
