import TerminalCore

extension Role {
  /// Terms cycle through these roles, so that a change of leader is visible.
  private static let termRoles: [Role] = [.accent1, .accent3, .accent4, .accent2, .accent6]

  /// The colour of a Raft term.
  public static func term(_ term: Int) -> Role { termRoles[abs(term % termRoles.count)] }
}
