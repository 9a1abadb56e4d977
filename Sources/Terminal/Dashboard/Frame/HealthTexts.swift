import Engine
import Inspection
import TerminalCore

/// Short texts about the cluster's health: faults, alarms and the quorum.
extension AppState {
  /// `no faults`, `2 faults`, `1 down`.
  var faultsText: String {
    guard observation.faults.isEmpty else { return counted(observation.faults.count, "fault") }
    return exits.isEmpty ? "no faults" : "\(exits.count) down"
  }

  var faultsRole: Role { observation.faults.isEmpty && exits.isEmpty ? .dim : .error }

  var exits: [(target: Fault.Target, words: String)] {
    isBooting ? [] : observation.exits(in: timeline.world)
  }

}
