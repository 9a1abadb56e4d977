import Basics
import Engine
import Explain
import Inspection
import Screens
import SessionInterface
import Story
import StoryPlayback
import TerminalCore

/// Says whether a story is over, and which keys lead on from there.
struct StoryEnding {
  let state: AppState

  /// While the clock runs, a story's last step is read first.
  var isOver: Bool {
    let story = state.status.story
    let isReading = state.status.clock.isRunning && story.isReadingStep
    guard !state.hidesForecasts, !isReading else { return false }
    guard story.ending == nil else { return true }
    // A lesson and a drill have words of their own.
    guard state.lesson == nil, !state.status.activity.isDrill,
      case .quiet(let span) = story.forecast.nextStep
    else { return false }
    return span >= NextStep.horizon
  }

  /// From the longest form to the shortest. Empty unless the story is over, and has left something.
  var waysOn: [String] {
    guard isOver else { return [] }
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
