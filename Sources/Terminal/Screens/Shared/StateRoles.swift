import Basics
import Inspection
import KubeAPI
import TerminalCore

// Maps states and trace records to roles, which determine their colours and glyphs.

extension PodState {
  var role: Role { isTerminating ? .terminating : .pod(status, isReady: isReady) }
}

extension Role {
  /// The role for a pod's STATUS, as printed by kubectl.
  static func pod(_ status: PodSummary.Status, isReady: Bool) -> Role {
    switch PodHealth(status: status, isReady: isReady) {
    case .ready: .ok
    case .notReady: .warn
    case .completed: .dim
    case .starting: .pending
    case .terminating: .terminating
    case .failing: .error
    }
  }
}

extension Observation.Pod {
  package var role: Role { PodState(self).role }

}

extension Condition {
  /// The role for a node condition. `Ready` is healthy when True, and the others when False.
  package var nodeRole: Role {
    let isGood = (status == "True") == (type == "Ready")
    return isGood && status != "Unknown" ? .ok : .error
  }
}

extension Note {
  package var role: Role {
    switch kind {
    case .decision: .text
    case .observation: .info
    case .leadership: .leader
    case .lifecycle: .accent3
    case .failure: .warn
    case .write: .dim
    case .input: .changed
    }
  }
}

extension Glyphs {
  /// The mark before the name of a pod or a node.
  func sign(of role: Role) -> String {
    switch role {
    case .ok: ok
    case .terminating: terminating
    case .pending: pending
    case .dim: check
    case .error: error
    default: warn
    }
  }
}
