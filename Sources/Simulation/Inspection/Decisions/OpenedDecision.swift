import Basics
import Engine
import KubeAPI

/// One step, opened: what its actor wants, what it sees, and what it does about that.
package struct OpenedDecision: Sendable, Equatable {
  /// An input that no comparison has, such as `sees  exit code 1`.
  package struct Fact: Sendable, Equatable {
    package let verb: String
    package let text: String

    init(_ verb: String, _ text: String) {
      self.verb = verb
      self.text = text
    }
  }

  /// Labels that some pods have in place of those that a selector asks for.
  package struct NearMiss: Sendable, Equatable {
    package let labels: StringMap
    package let pods: Int
  }

  package let step: Step
  /// The record whose values these are.
  package let record: TraceID
  /// `ReplicaSet controller`. For a request that was refused, it is the API server.
  package internal(set) var actor: String
  /// `web v2`, `the Service web`. It is empty for a decision about the whole cluster.
  package internal(set) var subject: String
  /// Which of a Deployment's templates the counted pods have; nil unless there have been several.
  package internal(set) var version: Int?
  /// The change that has woken the actor: `Service pay  selector track: blue → green`.
  package internal(set) var saw: String?
  package internal(set) var comparison: Basis.Comparison?
  package internal(set) var nearMiss: NearMiss?
  package internal(set) var facts: [Fact] = []
  /// What stands between the comparison and the outcome, such as a limit.
  package internal(set) var limits: [Fact] = []
  /// `creates 3 pods of web`.
  package internal(set) var outcome: String

  /// The other decisions of the same step.
  package internal(set) var others: [OpenedDecision] = []

  package var isEmpty: Bool { comparison == nil && facts.isEmpty && saw == nil }
}

extension World {
  /// Nil for what is nobody's decision: the user's actions, those of outside programs, and what users see.
  package func decision(of step: Step) -> OpenedDecision? {
    let decisions = step.parts.filter(\.isDecision).map { DecisionReading($0, in: self).decision }
    guard var decision = decisions.min(by: { $0.rank < $1.rank }) else { return nil }
    decision.others = decisions.filter { $0.step != decision.step && !$0.isEmpty }
    // A failed search leads to a preemption. Below it, it would read as its result.
    if case .preempts = decision.step.kind {
      decision.others.removeAll { if case .findsNoNode = $0.step.kind { true } else { false } }
    }
    if isPlanted(.decisionMiscounts), case .count(let count)? = decision.comparison {
      decision.comparison = .count(
        Basis.Count(count.counted + 1, count.unit, wanted: count.wanted, count.bound))
    }
    return decision
  }
}

extension OpenedDecision {
  /// The first decision of a turn leads. But a pod that needs a victim, or gets no node, comes before
  /// those that fit, what follows for a whole zone before its nodes, and a surplus before its adoption.
  fileprivate var rank: Int {
    switch step.kind {
    case _ where isEmpty: 4
    case .preempts: 0
    case .findsNoNode: 1
    case .marksNotReady, .adoptsPod: 3
    default: 2
    }
  }
}

extension ClusterView {
  package func decision(of step: Step) -> OpenedDecision? { world.decision(of: step) }
}

extension Step {
  package var isDecision: Bool {
    guard parts.count == 1 else { return parts.contains(where: \.isDecision) }
    return switch kind {
    case .evictionRefused, .requestRefused: true
    case .seesRequestsFail, .seesRequestsRecover: false
    // A member applies what its cluster has committed, and has no choice in that.
    case .other where actor == Actor(.etcd): false
    default:
      ![.user, .opening, .machine, .cluster, .dns].contains(actor) && !actor.isOutside
        && !actor.isCommand
    }
  }
}
