import Basics
import Engine
import Inspection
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

  var exits: [(target: Fault.Target, words: String)] {
    isBooting ? [] : observation.exits(in: timeline.world)
  }

}
