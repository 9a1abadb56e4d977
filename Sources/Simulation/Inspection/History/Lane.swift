import Basics
import Engine
import KubeAPI

/// The states that one pod, node or leader role has gone through.
package struct Lane: Sendable {
  package enum Subject: Sendable, Hashable {
    case leader(Process.Role)
    case node(String)
    /// Pods that reuse a name, as a StatefulSet's do, share a lane.
    case pod(ObjectKey)
  }

  package enum Status: Sendable, Equatable {
    /// There is no such pod or node, or nobody leads.
    case absent
    case leader(host: String)
    case node(isCordoned: Bool)
    case pod(PodSummary.Status)

    /// Empty if nobody leads.
    package var leader: String { if case .leader(let host) = self { host } else { "" } }
  }

  package struct State: Sendable, Equatable {
    package var status: Status = .absent
    package var isReady: Bool = false
    /// Whether a node's machine is powered off.
    package var isOff: Bool = false
    /// A pod's node and identity.
    package var node: String = ""
    package var uid: UID?
  }

  package struct Change: Sendable, Equatable {
    package let at: Tick
    package let state: State
  }

  private static let changeLimit: Int = 128

  package let subject: Subject
  /// Oldest first.
  package private(set) var changes: [Change] = []
  /// The etcd revision of the newest write that was read.
  var revision: Int64 = 0

  init(_ subject: Subject) { self.subject = subject }

  var latest: State { changes.last?.state ?? State() }

  /// Whether this is a pod that has been deleted.
  package var isGone: Bool { if case .pod = subject { latest.status == .absent } else { false } }

  /// The change that is in effect at `tick`; nil before the first one.
  package func change(at tick: Tick) -> Change? {
    let next = changes.partitioningIndex { $0.at > tick }
    return next > 0 ? changes[next - 1] : nil
  }

  /// Returns whether the state is new.
  mutating func enter(_ state: State, at tick: Tick) -> Bool {
    guard state != latest else { return false }
    changes.append(Change(at: max(tick, changes.last?.at ?? tick), state: state))
    if changes.count > Self.changeLimit { changes.removeFirst(Self.changeLimit / 4) }
    return true
  }

  mutating func forget(from tick: Tick) {
    changes.removeAll { $0.at >= tick }
    revision = 0
  }
}
