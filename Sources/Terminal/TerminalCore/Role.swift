/// The purpose of a style. Widgets and panes use roles, and themes map them to colours.
///
/// Roles have fallbacks, so a theme needs to define only a few.
public enum Role: UInt8, CaseIterable, Sendable {
  case bg, text, dim, title, border
  case borderFocused
  case header, hint
  case hintKey
  case selection
  case selectionInactive
  case popup, input
  case inputCursor
  case ghost
  case ok, warn, error, info
  case leader, follower, candidate, terminating, pending, changed
  case accent1, accent2, accent3, accent4, accent5, accent6
  case graph
  case graphFill
  case bar
  case barTrack
  case mark
  case tab
  case tabActive
  /// A machine, slightly lifted from the background.
  case card
  /// A machine that is off: a red card with red text.
  case cardOff
  /// Blue: a component that works.
  case box
  /// A quieter blue, for a box that touches a `box`.
  case boxQuiet
  /// Gold: the etcd leader.
  case boxLeader
  /// Dull gold: a member that only thinks that it leads.
  case boxStaleLeader
  /// The theme's strongest contrast: the actor of a step.
  case boxActor
  /// Solid amber: something that waits.
  case boxWaiting
  /// Dull amber with amber text.
  case boxUnwell
  /// A solid red badge.
  case boxAlarm
  /// A small cell on a red card.
  case boxOff
  /// Neutral grey: the load balancer or a Service.
  case boxPlain
  /// A line between boxes. It has no background.
  case wire

  /// The role to inherit from if a theme does not define this one.
  public var fallback: Role? {
    switch self {
    case .bg: nil
    case .text: nil
    case .dim, .title, .header, .info, .ok, .hintKey, .input: .text
    case .border, .hint, .ghost, .barTrack, .follower, .selectionInactive: .dim
    case .borderFocused, .accent1: .info
    case .selection: .text
    case .popup: .text
    case .inputCursor: .selection
    case .warn, .error: .text
    case .leader, .graph, .bar: .ok
    case .candidate, .pending, .changed, .mark: .warn
    case .terminating: .warn
    case .accent2: .ok
    case .accent3: .warn
    case .accent4: .leader
    case .accent5: .info
    case .accent6: .dim
    case .graphFill: .graph
    case .tab: .dim
    case .tabActive: .title
    case .card, .cardOff, .box, .boxQuiet, .boxLeader, .boxStaleLeader, .boxActor, .boxWaiting,
      .boxUnwell, .boxAlarm, .boxOff, .boxPlain:
      nil
    case .wire: .border
    }
  }

  /// The cards and boxes. A theme that leaves one out gets colours derived from its other roles.
  public static let filled: [Role] = [
    .card, .cardOff, .box, .boxQuiet, .boxLeader, .boxStaleLeader, .boxActor, .boxWaiting,
    .boxUnwell, .boxAlarm, .boxOff, .boxPlain,
  ]

  /// Position in tables of styles.
  var index: Int { Int(rawValue) }

  /// The name in theme files: `borderFocused` is `border-focused` there.
  public var name: String { Self.names[index] }
  private static let names: [String] = allCases.map { role in
    var name = ""
    for character in String(describing: role) {
      name += character.isUppercase ? "-" + character.lowercased() : String(character)
    }
    return name
  }

  /// The role of that name; nil when there is none.
  public init?(name: some StringProtocol) {
    guard let index = Self.names.firstIndex(where: { $0 == name }) else { return nil }
    self = Self.allCases[index]
  }

  /// The monochrome attributes to use if the theme defines none, so that roles stay distinguishable
  /// without colour.
  var monoDefault: Attributes {
    switch self {
    case .selection, .inputCursor: .reverse
    case .selectionInactive: .underline
    case .title, .header, .warn, .leader, .hintKey, .tabActive, .borderFocused, .changed: .bold
    case .error: [.bold, .reverse]
    case .dim, .ghost: .dim
    default: []
    }
  }
}
