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

  /// The control plane processes that exited on their own and have not restarted yet, with their
  /// exit messages.
  var exits: [(target: Fault.Target, words: String)] {
    guard !isBooting else { return [] }
    let control =
      observation.members.filter { $0.state == .starting }.map(\.process)
      + observation.control.filter { $0.state == .starting }.map(\.process)
    guard !control.isEmpty else { return [] }
    let world = timeline.world
    return control.compactMap { id -> (target: Fault.Target, words: String)? in
      let process = world.processes[id]
      guard process.state == .starting, let end = world.trace[process.endedBy]?.record,
        end.note.kind == .lifecycle, end.process == id
      else { return nil }
      let host = world.hosts[process.host].name
      return (.process(host: host, name: process.role.name), end.note.message)
    }
  }

}
