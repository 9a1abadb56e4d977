import Basics
import Inspection
import TerminalCore
import Widgets

/// The table of etcd members, with their roles and log positions.
package struct EtcdPane {
  let members: [Observation.Member]

  var columns: [Column] {
    [
      Column("MEMBER", width: 10, weight: 2, priority: 9),
      Column("ROLE", width: 9, weight: 1, priority: 8),
      Column("TERM", width: 4, alignment: .right, priority: 6),
      Column("INDEX", width: 6, alignment: .right, priority: 5),
      Column(
        "REV", width: members.reduce(6) { max($0, String($1.revision).count) }, alignment: .right,
        priority: 4),
      Column("FOLLOWS", width: 9, priority: 3),
      Column("COMMITTED", width: 9, alignment: .right, priority: 2),
      Column("DATA", width: 7, alignment: .right, priority: 1),
    ]
  }

  func cell(_ row: Int, _ column: Int, _ theme: Theme) -> TableCell {
    let member = members[row]
    let isUp = member.state == .running
    let faint = theme[isUp ? .text : .dim]
    switch column {
    case 0:
      let (glyph, role) = Self.mark(member, theme.glyphs)
      return .spans([Span(glyph + " ", theme[role]), Span(member.name)])
    case 1:
      let role = Self.mark(member, theme.glyphs).1
      guard isUp else { return .text(member.status.word, theme[role]) }
      if !member.isReachable { return .text("cut off", theme[.error]) }
      return .text(Self.word(member), theme[role])
    case 2...4 where !isUp: return .text("-", faint)
    case 2: return .text("\(member.term)", faint)
    case 3: return .text("\(member.lastIndex)", faint)
    case 4: return .text("\(member.revision)", faint)
    case 5:
      let (name, role) = Self.followed(by: member)
      return .text(name, theme[role])
    case 6, 7:
      guard isUp else { return .text("-", faint) }
      if column == 7 { return .text(bytesText(Int64(member.dbSize)), theme[.dim]) }
      return .text("\(member.commit)", theme[.dim])
    default: return .text("")
    }
  }

  /// The leader that a member follows.
  static func followed(by member: Observation.Member) -> (name: String, role: Role) {
    guard member.state == .running, member.role != .leader else { return ("-", .dim) }
    return member.leader.isEmpty ? ("none", .error) : (member.leader, .dim)
  }

  package static func word(_ member: Observation.Member) -> String {
    switch member.role {
    case .leader: "leader"
    case .follower: member.leader.isEmpty ? "no leader" : "follower"
    case .candidate: "candidate"
    case .preCandidate: "pre-vote"
    }
  }

  static func mark(_ member: Observation.Member, _ glyphs: Glyphs) -> (String, Role) {
    if member.status == .starting { return (glyphs.pending, .pending) }
    guard member.state == .running else { return (glyphs.error, .error) }
    guard member.isReachable else { return (glyphs.cross, .error) }
    return switch member.role {
    case .leader: (glyphs.leader, .leader)
    case .follower where member.leader.isEmpty: (glyphs.warn, .warn)
    case .follower: (glyphs.follower, .follower)
    case .candidate, .preCandidate: (glyphs.candidate, .candidate)
    }
  }
}
