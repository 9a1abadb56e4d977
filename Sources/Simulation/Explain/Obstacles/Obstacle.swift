import ControllerRuntime
import Engine
import Inspection
import KubeAPI

/// The words for an obstacle. Each is a switch without `default`, so a new obstacle does not compile
/// until it has them.
package protocol ObstacleWords {
  /// A clause for NOW.
  var short: String { get }
  /// A clause for Why.
  var long: String { get }
  /// What the words assert.
  var claims: [Claim] { get }
  /// What the user might do; nil if waiting is enough, or if it depends on something else.
  var advice: Advice? { get }
}

/// Words that have only one form, and assert nothing that a claim could check.
package protocol OneClause: ObstacleWords {}

extension OneClause {
  package var short: String { long }
  package var claims: [Claim] { [] }
  package var advice: Advice? { nil }
}

/// What holds an object up. The header, NOW, Why and what-if all name this one.
package enum Obstacle: Sendable, Equatable {
  /// The reason that its controller gives.
  case waiting(ControllerWait)
  case scheduling(Scheduling)
  case controller(Controller)
  case storage(Storage)
  case pod(Pod)
  case deletion(Deletion)
  case eviction(Eviction)
  case network(Network)
  case controlPlane(ControlPlane)
  case server(Server)
  case components([Component])
  /// A silent node counts as Ready until its grace period ends.
  case nodeGracePeriod(silence: String)
  case missing(kind: String)

  private var words: any ObstacleWords {
    switch self {
    case .waiting(let words): words
    case .scheduling(let words): words
    case .controller(let words): words
    case .storage(let words): words
    case .pod(let words): words
    case .deletion(let words): words
    case .eviction(let words): words
    case .network(let words): words
    case .controlPlane(let words): words
    case .server(let words): words
    case .components(let words): words
    case .nodeGracePeriod(let silence):
      Clause("\(silence), but the node stays Ready until its grace period ends")
    case .missing(let kind): Clause("the \(kind) does not exist")
    }
  }
}

extension Obstacle: ObstacleWords {
  package var short: String { words.short }
  package var long: String { words.long }
  package var claims: [Claim] { words.claims }
  package var advice: Advice? { words.advice }
}

private struct Clause: OneClause {
  let long: String

  init(_ clause: String) { long = clause }
}

extension WhyNotGoal {
  /// The goal whose obstacle holds an object up: a workload's pods are up to date and ready.
  package init(working object: ObjectReference) {
    self = object.kind == .pod ? .running(object.key) : .reconciled(object)
  }
}
