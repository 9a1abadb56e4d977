import Basics
import Engine
import KubeAPI

/// A deadline that is drawn as a bar on a card.
package struct Wait: Sendable {
  package enum Kind: Sendable, Hashable {
    /// A silent node is marked NotReady.
    case heartbeat
    /// A pod's toleration runs out.
    case eviction
    /// A standby takes the Lease of a leader that is gone.
    case lease(Process.Role)
    /// An etcd member stands for election.
    case election
    /// The kubelet starts a container or pulls an image again.
    case backOff
    /// A probe's initial delay ends.
    case probe
    /// A terminating pod is killed.
    case termination
  }

  package let kind: Kind
  /// The machine that waits, or on which the pod or the lost leader is.
  package let host: String
  package let pod: ObjectKey?
  package let countdown: Countdown

  init(_ kind: Kind, on host: String, pod: ObjectKey? = nil, due: Tick, length: Span) {
    self.kind = kind
    self.host = host
    self.pod = pod
    countdown = Countdown(due: due, length: length)
  }

  /// The length of a wait whose beginning is not known.
  static func usualLength(atLeast left: Span) -> Span {
    [2, 15, 30, 60, 120, 300, 600].map(Span.seconds).first { $0 >= left } ?? left
  }
}

/// A span of time that is running out.
package struct Countdown: Sendable, Equatable {
  package let due: Tick
  package let length: Span

  package init(due: Tick, length: Span) {
    self.due = due
    self.length = length
  }

  package func remaining(at now: Tick) -> Span { max(due - now, .zero) }
}
