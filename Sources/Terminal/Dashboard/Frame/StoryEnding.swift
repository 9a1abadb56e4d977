import Basics
import Engine
import Explain
import Inspection
import Screens
import SessionInterface
import Story
import StoryPlayback
import TerminalCore

/// Decides when the screen has a story's chart and its COST, and which keys lead on from there.
struct StoryEnding {
  let state: AppState

  private static let widthForOwnPlace: Int = 160

  /// The chart of a story that is over, if that has cost something.
  var ending: Chart? { end.flatMap { $0.hasCost ? $0 : nil } }

  /// While the clock runs, a story's last step is read first.
  private var end: Chart? {
    let isReading = state.status.clock.isRunning && state.status.story.isReadingStep
    return state.hidesForecasts || isReading ? nil : state.status.story.ending
  }

  /// Whether pods have been replaced or taken away, and no request has noticed.
  var hasServedAll: Bool {
    guard let end, !end.hasCost, end.hasServedAll else { return false }
    return state.snapshot.log.rows.reversed().prefix { $0.step.at >= end.start }.contains {
      $0.step.kind == .deletesPod || $0.step.kind == .writes(.evict)
    }
  }

  /// In a wide window, it grows while the story runs.
  var chart: Chart? {
    guard !state.hidesForecasts, state.geometry.view.width >= Self.widthForOwnPlace else {
      return ending
    }
    return state.status.story.chart.flatMap { $0.hasCost ? $0 : nil }
  }

  /// From the longest form to the shortest. Empty unless the story is over, and has left something.
  var waysOn: [String] {
    guard end != nil else { return [] }
    let faults = state.observation.faults
    guard let newest = faults.last else { return withUndo(waysToPutBack) }
    let all = faults.count == 2 ? "both faults" : "all \(faults.count) faults"
    let everything = faults.count == 1 ? newest.repairWords : "repair " + all
    let brief = faults.count == 1 ? "repair the \(newest.target.kind.rawValue)" : everything
    let selected = FaultActions(context: state.layerContext).target
    var forms = ["Press H to \(everything)", "Press H to \(brief)"].unique
    if let own = faults.last(where: { $0.target == selected }) {
      let both = "Press f to \(own.repairWords), press H to \(everything)"
      forms = (faults.count > 1 ? [both] : []) + ["Press f to \(own.repairWords)"] + forms.suffix(1)
    }
    return withUndo(forms)
  }

  /// Whether Why would only advise what those keys do: to release a loop, or to power the only master on.
  var keysFollowAdvice: Bool {
    if case .controller(.held)? = state.snapshot.health.obstacle { return true }
    guard case .controlPlane(.noQuorum(let quorum))? = state.snapshot.health.obstacle,
      case .onlyMasterOff(let master) = quorum.cause
    else { return false }
    return state.observation.faults.map(\.target) == [.host(master)]
  }

  private var waysToPutBack: [String] {
    let namespace = state.status.commands.namespace
    guard let command = Leftovers(ofCommandsIn: state.timeline, namespace: namespace).undoing.first
    else { return [] }
    return ["Press H to run \(command)", "Press H to put it back"]
  }

  private func withUndo(_ repairs: [String]) -> [String] {
    let hasLeftSomething = !repairs.isEmpty || !state.snapshot.health.isWell
    let canUndo = state.timeline.inputs[..<state.timeline.seen].contains { $0.action != nil }
    guard hasLeftSomething else { return [] }
    let undoing =
      repairs.isEmpty
      ? ["Press Backspace to undo"] : repairs.map { $0 + ", or press Backspace to undo" }
    return ((canUndo ? undoing : []) + repairs).map { state.keys.naming($0.escapingControls + ".") }
  }
}

extension Fault {
  /// `power on worker-2`
  fileprivate var repairWords: String { "\(wording.repair.verb.base) \(wording.repair.object)" }
}
