import Engine
import Inspection
import TerminalCore

/// Short texts about the cluster's health: faults, alarms and the quorum.
extension AppState {
  /// `no faults`, `2 faults`, `no faults, 1 down`.
  var faultsText: String {
    guard observation.faults.isEmpty else { return counted(observation.faults.count, "fault") }
    return exits.isEmpty ? "no faults" : "no faults, \(exits.count) down"
  }

  var faultsRole: Role { observation.faults.isEmpty && exits.isEmpty ? .dim : .warn }

  /// The control plane processes that exited on their own and have not restarted yet, with their
  /// exit messages.
  var exits: [(target: Fault.Target, words: String)] {
    guard !isBooting else { return [] }
    let world = timeline.world
    let control = observation.members.map(\.process) + observation.control.map(\.process)
    return control.compactMap { id -> (target: Fault.Target, words: String)? in
      let process = world.processes[id]
      guard process.state == .starting, let end = world.trace[process.endedBy]?.record,
        end.note.kind == .lifecycle, end.process == id
      else { return nil }
      let host = world.hosts[process.host].name
      return (.process(host: host, name: process.role.name), end.note.message)
    }
  }

  /// The first etcd alarm, such as `alarm NOSPACE`. etcd rejects puts while an alarm is raised.
  var alarmText: String? {
    observation.alarms.first.map { "alarm " + $0.kind.name }
  }

  /// The text to show when there is no quorum.
  private var missingQuorum: String { observation.isEtcdStarting ? "no quorum yet" : "QUORUM LOST" }

  /// `3 members, 3 healthy, quorum 2, can lose 1 more`.
  var quorumText: String {
    let rest =
      alarmText
      ?? (observation.spareMembers >= 0
        ? "can lose \(observation.spareMembers) more" : missingQuorum)
    return "\(counted(observation.voters, "member")), \(observation.healthyMembers) healthy, "
      + "quorum \(observation.quorum), \(rest)"
  }

  var quorumRole: Role {
    if observation.isEtcdStarting { return .pending }
    if observation.spareMembers < 0 || !observation.alarms.isEmpty { return .error }
    let isWhole = observation.healthyMembers == observation.voters
    return observation.spareMembers == 0 && !isWhole ? .warn : .text
  }

  /// The longest form of the quorum line that fits.
  func quorumLine(columns: Int) -> String {
    let healthy = "\(observation.healthyMembers)/\(observation.voters) healthy"
    let rest =
      alarmText
      ?? (observation.spareMembers >= 0 ? "can lose \(observation.spareMembers)" : missingQuorum)
    let lines = [
      quorumText, "\(healthy), quorum \(observation.quorum), \(rest)", "\(healthy), \(rest)",
    ]
    return lines.first { $0.count <= columns } ?? rest
  }
}
