import TerminalCore
import Widgets

/// A sign in the pictures. Each has one meaning, wherever it stands.
package enum Mark: CaseIterable {
  case ready, starting, stopping, failing, done, deleted, missing
  case dead, notReady
  /// A loop still has a pod that cannot answer, or one that is being deleted.
  case keptDead, keptGoing
  case asked, next, leader
  case heartbeat, lateHeartbeat, cut

  package func sign(_ glyphs: Glyphs) -> String {
    let isAscii = glyphs.alphabet == .ascii
    return switch self {
    case .ready: isAscii ? "#" : "■"
    case .starting: isAscii ? "~" : "□"
    case .stopping: glyphs.terminating
    case .failing: "!"
    case .done: glyphs.check
    case .deleted: "?"
    case .missing: isAscii ? "." : "·"
    case .dead: glyphs.error
    case .notReady: glyphs.warn
    case .keptDead: isAscii ? "X" : "▣"
    case .keptGoing: isAscii ? "%" : "▤"
    case .asked: isAscii ? "=" : "━"
    case .next: isAscii ? ">" : "▶"
    case .leader: glyphs.leader
    case .heartbeat: isAscii ? "^" : "♥"
    case .lateHeartbeat: isAscii ? ":" : "♡"
    case .cut: glyphs.cross
    }
  }

  /// A pod that is well has its workload's colour instead.
  var role: Role {
    switch self {
    case .ready, .starting, .asked: .text
    case .keptDead: .error
    case .keptGoing: .warn
    case .next: .info
    case .leader: .leader
    case .stopping, .done: .dim
    case .failing, .dead, .cut: .error
    case .deleted, .missing, .notReady, .lateHeartbeat: .warn
    case .heartbeat: .ok
    }
  }

  package var meaning: String {
    switch self {
    case .ready: "done; a pod that is ready"
    case .starting: "still to do; a pod that starts"
    case .keptDead: "counted, but unable to serve"
    case .keptGoing: "being deleted"
    case .asked: "pods that are wanted"
    case .next: "who acts next"
    case .leader: "a leader"
    case .stopping: "stopping"
    case .failing: "failing pod"
    case .done: "completed pod"
    case .deleted: "runs, deleted or unlisted: [web]"
    case .missing: "wanted, but there is no pod"
    case .dead: "stopped, or its machine is off"
    case .notReady: "running, but not ready"
    case .heartbeat: "a node's heartbeats arrive"
    case .lateHeartbeat: "its heartbeats are not stored"
    case .cut: "nothing gets through"
    }
  }

  /// The help's entries for the picture.
  package static func bindings(_ glyphs: Glyphs) -> [KeyBinding] {
    let others = [
      ("grey", "a component that runs"), ("blue", "it is on the step's way"),
      ("gold", "a leader"),
      ("white", "who acts, and what it changes"), ("amber", "waiting, or unwell"),
      ("red", "off, or failing"), ("others", "one colour for each workload"),
      ("v2", "version of the pod template"), ("requests", "% of user requests that work"),
    ]
    return (others + allCases.map { ($0.sign(glyphs), $0.meaning) }).map { sign, meaning in
      KeyBinding(meaning, group: "Overview legend", keys: [], sign: sign)
    }
  }
}

extension Canvas {
  /// A mark in its own colour.
  func mark(_ mark: Mark) -> Span { Span(mark.sign(glyphs), colour(mark.role)) }

  /// Draws one cell.
  mutating func put(_ span: Span, at point: Point, clip: Rect) {
    frame.buffer.text(span.text, x: point.x, y: point.y, style: span.style, clip: clip)
  }
}
