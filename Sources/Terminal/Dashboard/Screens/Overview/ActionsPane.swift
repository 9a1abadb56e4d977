import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The list of decisions, newest last: the controller, the desired and current state, and the
/// action.
struct ActionsPane {
  let decisions: [ActionRow]
  let width: Int
  /// The widths of DESIRED and CURRENT; nil if no visible row has either.
  private let comparison: (desired: Int, current: Int)?

  init(decisions: [ActionRow], width: Int, visible: Range<Int>) {
    (self.decisions, self.width) = (decisions, width)
    let pairs = decisions[visible.clamped(to: decisions.indices)].compactMap(
      \.action.note.comparison)
    let desired = pairs.reduce(7) { max($0, $1.desired.count) }
    let current = pairs.reduce(7) { max($0, $1.current.count) }
    comparison = pairs.isEmpty ? nil : (min(desired, 20), min(current, 13))
  }

  /// Below this width, a decision is one sentence instead of four columns.
  var hasColumns: Bool { width >= 116 }
  private var hasDetail: Bool { width >= 160 }

  private var leadingColumns: [Column] {
    let clock: Int = decisions.last.map { self.time($0).count } ?? 7
    let time: Column = Column("TIME", width: clock, alignment: .right)
    guard hasColumns else { return [time] }
    let actor: Column = Column("CONTROLLER", width: hasDetail ? 28 : 17)
    guard let comparison else { return [time, actor] }
    return [
      time, actor, Column("DESIRED", width: comparison.desired),
      Column("CURRENT", width: comparison.current),
    ]
  }

  var columns: [Column] { leadingColumns + [Column("ACTION", width: 20, weight: 1)] }

  func cell(_ index: Int, _ column: Int, _ theme: Theme) -> TableCell {
    let row: ActionRow = decisions[index]
    let note: Note = row.action.note
    if column == 0 { return .text(time(row), theme[.dim]) }
    if hasColumns, column < (comparison == nil ? 2 : 4) {
      if column == 1 { return .text(Self.actor(row.action), theme[.accent2]) }
      return .text((column == 2 ? note.comparison?.desired : note.comparison?.current) ?? "")
    }
    let actor: String = hasColumns ? "" : Self.actor(row.action) + ": "
    let repeats: String = row.more == 0 ? "" : " (and \(row.more) more)"
    // The cursor and the scroll bar take a column each.
    let space: Int = leadingColumns.reduce(width - 2) { $0 - $1.width - 1 } - actor.count
    let text: String =
      Self.fitted(Self.summary(row.action), columns: space - repeats.count) + repeats
    return .spans([
      Span(actor, theme[.accent2]),
      Span(
        TextWidth.truncated(text, columns: space, ellipsis: theme.glyphs.ellipsis),
        theme[note.kind == .write ? .changed : note.role]),
    ])
  }

  private func time(_ row: ActionRow) -> String {
    hasDetail ? preciseClockText(row.action.at) : clockText(row.action.at)
  }

  private static func actor(_ action: Observation.Action) -> String {
    if let name: String = action.note.controller { return name.replacing("-controller", with: "") }
    if case .poweredOn = action.note.reason { return "machine" }
    switch ActionText.author(of: action.note) ?? action.role {
    case nil where action.note.kind != .input: return "machine"
    case nil, .user?: return "you"
    case let role?: return role.columnName
    }
  }

  private static func summary(_ action: Observation.Action) -> String {
    let note: Note = action.note
    let host: String = ActionText.place(of: action)
    switch note.reason {
    case .member(let host, _) where action.role != nil: return "\(host) \(note.summary)"
    case .process(_, let host, .started): return "started on \(host)"
    case .process(_, let host, _) where action.role != nil: return "\(host) \(note.summary)"
    case .member, .process: return note.message
    case .leaderElected: return "\(host) became leader"
    case .leadershipLost(_, let error): return "\(host) stops: \(error)"
    case .leaseReleased: return "\(host) released the lease"
    case .unschedulable(let message):
      return "no node for pod \(note.subject?.key.name ?? ""): \(message)"
    default: return shortened(note.summary)
    }
  }

  /// Removes the default namespace and the prefix of built-in taints.
  static func shortened(_ text: String) -> String {
    text.replacing(" default/", with: " ").replacing(" node.kubernetes.io/", with: " ")
  }

  /// Drops whole trailing clauses, if that makes the text fit.
  static func fitted(_ text: String, columns: Int) -> String {
    var rest: Substring = text[...]
    while rest.count > columns {
      guard let end: String.Index = rest.ranges(of: ", ").last?.lowerBound else { return text }
      rest = rest[..<end]
    }
    return String(rest)
  }
}

extension Note {
  /// Whether the record only keeps endpoints or routes in step with pods and nodes.
  var isPlumbing: Bool {
    controller.map { $0.hasPrefix("endpoint") || $0.hasPrefix("node-route") } ?? false
  }

  /// Whether the overview lists this record. Components' writes are omitted because they only carry
  /// out decisions that are already listed.
  var isListedAsAction: Bool {
    switch reason {
    case .write: ActionText.author(of: self) == .user
    case .process(_, _, .syncedRules), .addressAssigned, .containerStarted, .podTerminated,
      .leaderObserved, .requestSent:
      false
    default: true
    }
  }
}
