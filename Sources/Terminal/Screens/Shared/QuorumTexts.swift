import Basics
import Inspection
import TerminalCore

/// Short texts about etcd's quorum.
extension Observation {
  /// Nil while the members form one cluster. Otherwise no count of them means anything.
  var splitText: String? { etcdClusters > 1 ? "split into \(etcdClusters) clusters" : nil }

  /// The first etcd alarm, such as `alarm NOSPACE`. etcd rejects puts while an alarm is raised.
  package var alarmText: String? {
    alarms.first.map { "alarm " + $0.kind.name }
  }

  /// The machines are bare, and none has an etcd member.
  package var hasNoEtcd: Bool {
    !members.isEmpty && members.allSatisfy { $0.isRemoved && $0.state == .stopped }
  }

  /// The text to show when there is no quorum.
  private var missingQuorum: String {
    hasNoEtcd
      ? "not set up yet"
      : isEtcdStarting ? "no quorum yet" : members.count == 1 ? "DOWN" : "QUORUM LOST"
  }

  /// `can lose 1`, or what is wrong. With a broken link, it depends on which member is lost.
  var spareText: String {
    guard spareMembers >= 0 else { return missingQuorum }
    return isSpareInDoubt ? "link broken" : "can lose \(spareMembers)"
  }

  private var isSpareInDoubt: Bool {
    guard spareMembers > 0 else { return false }
    return faults.contains { fault in
      guard case .link(let from, let to, _) = fault.target else { return false }
      if case .delay = fault.effect { return false }
      return [from, to].allSatisfy { name in members.contains { $0.name == name } }
    }
  }

  /// `3 members, 3 healthy, quorum 2, can lose 1 more`.
  package var quorumText: String {
    if let splitText { return splitText }
    let isCounted = spareMembers >= 0 && !isSpareInDoubt
    let rest = alarmText ?? spareText + (isCounted ? " more" : "")
    let size =
      learners == 0
      ? counted(voters, "member") : counted(voters, "voter") + ", " + counted(learners, "learner")
    return "\(size), \(healthyMembers) healthy, "
      + "quorum \(quorum), \(rest)"
  }

  var quorumRole: Role {
    if hasNoEtcd { return .dim }
    if isEtcdStarting { return .pending }
    if spareMembers < 0 || !alarms.isEmpty || splitText != nil { return .error }
    let isWhole = healthyMembers == voters
    return spareMembers == 0 && !isWhole ? .warn : .text
  }

  /// The longest form of the quorum line that fits.
  fileprivate func quorumLine(columns: Int, forecasts: Bool) -> String {
    if let splitText { return splitText }
    guard !hasNoEtcd else { return missingQuorum }
    let healthy = "\(healthyMembers)/\(voters) healthy"
    guard forecasts || spareMembers < 0 || alarmText != nil else { return healthy }
    let rest = alarmText ?? spareText
    let lines = [
      quorumText, "\(healthy), quorum \(quorum), \(rest)", "\(healthy), \(rest)",
    ]
    return lines.first { $0.count <= columns } ?? rest
  }
}

extension ScreenContext {
  /// How many members a lost quorum lacks. The header already says that it is lost.
  func quorumCount(columns: Int) -> String? {
    let isLost = observation.spareMembers < 0 && observation.voters > 1
    guard isLost, !observation.isEtcdStarting, !observation.hasNoEtcd else { return nil }
    let running = observation.members.count { $0.state == .running && !$0.isRemoved }
    let noun = running > observation.healthyMembers ? "connected" : "up"
    let count = "\(observation.healthyMembers) of \(observation.voters) \(noun)"
    return ["\(count), needs \(observation.quorum)", count].fitting(columns)
  }

  /// While a question is open, it does not say how many members may fail.
  func quorumLine(columns: Int) -> String {
    observation.quorumLine(columns: columns, forecasts: next != nil || hop != nil)
  }
}
