import Engine
import TerminalCore
import Widgets

/// The control plane as a matrix, with a row per component and a column per master. Leaders are
/// starred.
package struct ControlPane {
  let context: ScreenContext
  let isNarrow: Bool
  let isFocused: Bool

  private var masters: [String] { context.masters }

  /// The columns: the component, one per master, the lease holder, and the time since the last
  /// renewal.
  func columns(width: Int) -> [Column] {
    let wide = masters.map(\.count).max() ?? 8
    let short = 27 + masters.count * (wide + 1) + 18 > width
    return [
      Column("COMPONENT", width: short ? 16 : 24, priority: 9)
    ]
      + masters.map { name in
        Column(short ? Self.short(name) : name, width: short ? 3 : wide, priority: 8)
      }
      + [
        Column("LEADER", width: 12, weight: 1, priority: 7),
        Column("LEASE", width: 5, alignment: .right, priority: 6),
      ]
  }

  /// Abbreviates `master-12` to `m12`.
  package static func short(_ name: String) -> String {
    let digits = String(name.reversed().prefix { $0.isNumber }.reversed())
    return digits.isEmpty ? String(name.prefix(3)) : name.prefix(1) + digits
  }

  func cell(_ row: Int, _ column: Int, _ theme: Theme) -> TableCell {
    let role = PaneRows.controlRoles[row]
    let lease = context.observation.leases.first { $0.lease == role.name }
    if column == 0 { return .text(isNarrow ? role.columnName : role.longName) }
    if column <= masters.count { return process(role, on: masters[column - 1], theme) }
    if column == masters.count + 1 {
      guard role != .apiServer else {
        let up = context.observation.control.filter { $0.role == role && $0.state == .running }
        let ready = up.count { $0.isReady }
        guard ready == up.count else {
          return .text("\(ready) of \(masters.count) ready", theme[ready == 0 ? .error : .warn])
        }
        return .text("\(ready) of \(masters.count) up", theme[ready == 0 ? .error : .dim])
      }
      guard let lease, !lease.holder.isEmpty else { return .text("none", theme[.error]) }
      let isAlive = context.observation.control.contains {
        $0.role == role && $0.host == lease.holderHost && $0.isLeader
      }
      return isAlive
        ? .text(lease.holderHost, theme[.leader]) : .text("was " + lease.holderHost, theme[.warn])
    }
    guard role != .apiServer, let lease else { return .text("-", theme[.dim]) }
    let isOld = lease.renewAge > .seconds(5)
    return .text(lease.renewAge.humanDuration, theme[isOld ? .warn : .dim])
  }

  private func process(_ role: Process.Role, on host: String, _ theme: Theme) -> TableCell {
    let process = context.observation.control.first { $0.role == role && $0.host == host }
    guard let process else { return .text("-", theme[.dim]) }
    let glyphs = theme.glyphs
    let (glyph, glyphRole): (String, Role) =
      switch process.state {
      case .running where process.isLeader: (glyphs.leader, .leader)
      case .running where !process.isReady: (glyphs.warn, .warn)
      case .running: (glyphs.ok, .ok)
      case .starting: (glyphs.pending, .pending)
      case .paused: (glyphs.warn, .warn)
      case .stopped: (glyphs.error, .error)
      }
    let isSelected = context.selectedRow(in: .control) == .control(role, host: host)
    guard isSelected, isFocused else { return .spans([Span(" " + glyph, theme[glyphRole])]) }
    let bracket = theme[.hintKey]
    return .spans([Span("[", bracket), Span(glyph, theme[glyphRole]), Span("]", bracket)])
  }
}
