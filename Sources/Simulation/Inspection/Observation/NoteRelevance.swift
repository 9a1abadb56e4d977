import KubeAPI

extension Note {
  /// A leader or a person's hand: what one goes back to, to take another way from there.
  package var isTurn: Bool { kind == .input || kind == .leadership && !isPreVote }

  /// A member without a leader asks who would vote for it: until a majority would, it does so every
  /// second or two, and nothing has changed.
  private var isPreVote: Bool { if case .member(_, .preVote) = reason { true } else { false } }

  /// What is tried again and again, and said each time.
  package var isRetried: Bool { kind == .failure || isPreVote }

  /// What goes on all the time and tells nothing: leases, heartbeats, events.
  package var isRoutine: Bool {
    guard kind == .write else { return false }
    switch subject?.kind {
    case .lease, .event: return true
    default: return isHeartbeat
    }
  }
}
