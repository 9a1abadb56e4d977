import Basics
import Engine
import Explain
import Inspection
import SessionInterface
import StoryPlayback
import TerminalCore

/// Short texts about the cluster's health: faults, alarms and the quorum.
extension AppState {
  /// `no faults`, `2 faults`, `1 down`.
  var faultCount: (text: String, role: Role) {
    guard observation.faults.isEmpty else {
      return (counted(observation.faults.count, "fault"), .error)
    }
    let down = exits.count
    return down == 0 ? ("no faults", .dim) : ("\(down) down", .error)
  }

  /// Whether the header says so. At a pause, the copy that runs ahead knows that the quiet lasts.
  var isShownConverged: Bool {
    let health = snapshot.health
    guard health.troubles.outstanding.isEmpty, health.troubles.problems.isEmpty else {
      return false
    }
    return health.isConverged || !status.clock.isRunning && status.story.forecast.isAtRest
  }

  var exits: [(target: Fault.Target, words: String)] {
    status.opening.isBooting ? [] : observation.exits(in: timeline.world)
  }

}
