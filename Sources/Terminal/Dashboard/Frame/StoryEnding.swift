import Basics
import Engine
import Explain
import Inspection
import Screens
import Session
import Story
import TerminalCore

/// Decides when the screen has a story's chart and its COST, and which keys lead on from there.
struct StoryEnding {
  let state: AppState

  /// The chart of a story that is over. While the clock runs, its last step is read first.
  var ending: Chart? {
    let isReading = state.isRunning && state.session.isReadingStep
    return state.hidesForecasts || isReading ? nil : state.session.ending
  }

  /// What stands at the top of the actions pane in place of a decision.
  var chart: Chart? {
    if let ending { return ending }
    guard !state.hidesForecasts, !state.session.isReadingStep, isInWait else { return nil }
    return state.session.chart
  }

  private var isInWait: Bool {
    let least = ClusterSession.shortestChartedWait
    let pace = state.guidedPace
    if state.isRunning, pace != nil, case .step(_, let countdown) = state.session.outlook,
      countdown.length >= least
    {
      return true
    }
    let lastStep = pace?.lastTold ?? state.lastRow?.step
    return state.timeline.now - (lastStep?.at ?? .zero) >= least
  }

  /// From the longest form to the shortest. Empty unless the story is over, and has left something.
  var waysOn: [String] {
    guard ending != nil else { return [] }
    let faults = state.observation.faults
    guard let newest = faults.last else { return withUndo(waysToPutBack) }
    let everything = faults.count == 1 ? newest.repairWords : "repair everything"
    let selected = FaultActions(context: state.layerContext).target
    var forms = ["Press H to \(everything)", "Press H to repair"]
    if let own = faults.last(where: { $0.target == selected }) {
      let both = "Press f to \(own.repairWords), press H to \(everything)"
      forms = (faults.count > 1 ? [both] : []) + ["Press f to \(own.repairWords)"] + forms.suffix(1)
    }
    return withUndo(forms)
  }

  /// Whether Why would only advise what those keys do: to power the only master on.
  var keysFollowAdvice: Bool {
    guard case .controlPlane(.noQuorum(let quorum))? = state.snapshot.health.obstacle,
      case .onlyMasterOff(let master) = quorum.cause
    else { return false }
    return state.observation.faults.map(\.target) == [.host(master)]
  }

  private var waysToPutBack: [String] {
    guard let command = Leftovers(ofCommandsIn: state.session).undoing.first else { return [] }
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
