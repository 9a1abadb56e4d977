import Basics
import Engine
import KubeAPI

/// How many of a StatefulSet's members the user says may be lost at once.
///
/// The members may be shards, a primary and its replicas, or a quorum. A manifest does not say which,
/// so none may be lost unless the user says so.
package struct LossAllowance: Sendable, Equatable {
  package let statefulSet: ObjectKey
  let count: Int

  static let annotation: String = "orrery/may-lose"

  init(_ statefulSet: ObjectKey, count: Int) {
    self.statefulSet = statefulSet
    self.count = count
  }

  /// Reads `NAME=COUNT` or `NAMESPACE/NAME=COUNT`.
  package init?(_ text: String, defaultNamespace: String) {
    guard let match = text.wholeMatch(of: /(?:([^\/=]+)\/)?([^\/=]+)=(.*)/),
      let count = Self.count(in: String(match.3))
    else { return nil }
    let namespace = match.1.map(String.init) ?? defaultNamespace
    self.init(ObjectKey(namespace: namespace, name: String(match.2)), count: count)
  }

  /// Nil unless the text is a whole number that is not negative.
  static func count(in text: String) -> Int? { UInt16(text).map(Int.init) }

  var flag: String { "--may-lose \(statefulSet.namespace)/\(statefulSet.name)=\(count)" }
}

/// Times how long a StatefulSet goes without more members than it may lose.
struct MemberLoss {
  private(set) var streak: Streak = Streak()
  /// The most members that were away at once.
  private(set) var most: Int = 0
  let allowed: Int
  private let members: [String]
  /// For how long each member that is away has been so. One that is lost after another has come back
  /// has a time of its own.
  private var away: [(name: String, span: Span)] = []

  init(members: [String], allowed: Int) {
    self.members = members
    self.allowed = allowed
  }

  /// - Parameter wanted: an autoscaler removes the last members, which are then not lost.
  mutating func note(serving: [String], wanted: Int) {
    let lost = members.prefix(wanted).filter { !serving.contains($0) }
    away = lost.map { name in away.first { $0.name == name } ?? (name, .zero) }
    most = max(most, away.count)
    streak.holds = away.count > allowed
  }

  /// Adds a span in which the last count held.
  mutating func add(_ span: Span) {
    for index in away.indices { away[index].span = away[index].span + span }
    let firstTooMany = away.map(\.span).sorted(by: >).dropFirst(allowed).first
    if let firstTooMany { streak.extend(to: firstTooMany) }
  }
}

extension Baseline.Workload {
  /// Nil unless it is a StatefulSet.
  func memberLoss(in world: World) -> MemberLoss? {
    guard isStatefulSet else { return nil }
    let names = replicas.filter { $0.isServing(in: world) && !$0.isLeaving }.map(\.pod.key.name)
    let byOrdinal = names.sorted { ($0.count, $0) < ($1.count, $1) }
    return MemberLoss(members: byOrdinal, allowed: mayLose ?? 0)
  }
}

extension Impact {
  /// Adds the loss of more members than may be lost, unless the finding tells of as long an outage.
  mutating func add(_ loss: MemberLoss, of workload: Baseline.Workload) {
    let streak = loss.streak
    let isOnlyMemberDown = workload.strength == 1 && down > .zero && severity >= .down
    guard !isOnlyMemberDown, streak.longest > outage || streak.holds && !isLasting else { return }
    let isNews = streak.longest.isFarLonger(than: outage) || streak.holds != isLasting
    let lost = "loses \(loss.most) of \(counted(workload.strength, "member"))"
    let words = lost + (streak.holds ? ", " : " ") + streak.words
    if severity < .losesMember {
      severity = .losesMember
      effect = words
    } else if isNews {
      effect += "; also " + words
    }
    outage = max(outage, streak.longest)
    isLasting = isLasting || streak.holds
    guard workload.mayLose == nil, let key = workload.controller?.key else { return }
    missingAllowance = LossAllowance(key, count: 1)
  }
}
