import Basics
import Engine
import Inspection
import KubeAPI
import TerminalCore

// What states and records mean, for their colours and signs.

extension PodState {
  /// What the state means.
  var role: Role { isTerminating ? .terminating : .pod(status, isReady: isReady) }
}

extension Role {
  /// What a pod's STATUS means, as kubectl says it.
  static func pod(_ status: String, isReady: Bool) -> Role {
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
  var role: Role { PodState(self).role }

  /// Something keeps it from running: a failure, no node, or a wait longer than most images take.
  var isStuck: Bool {
    switch role {
    case .error: true
    case .pending: summary.status == "Pending" || age > .seconds(30)
    default: false
    }
  }
}

extension Condition {
  /// Of a node: `Ready` is good where it is true, every other condition where it is not.
  var nodeRole: Role {
    let isGood = (status == "True") == (type == "Ready")
    return isGood && status != "Unknown" ? .ok : .error
  }
}

extension Note {
  var role: Role {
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
