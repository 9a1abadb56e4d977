import Basics
import Engine
import Inspection
import KubeAPI

/// One step, opened: what its actor wants, what it sees, and what it does about that.
package struct OpenedDecision: Sendable, Equatable {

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
  /// The change that has woken the actor: `Service pay  selector track: blue → green`, and shorter forms.
  package internal(set) var saw: [String] = []
  package internal(set) var comparison: Basis.Comparison?
  package internal(set) var nearMiss: NearMiss?
  package internal(set) var facts: [Fact] = []
  /// What stands between the comparison and the outcome, such as a limit.
  package internal(set) var limits: [Fact] = []
  /// `creates 3 pods of web`.
  package internal(set) var outcome: String

  /// For a pass: whose work waits after it.
  package internal(set) var queued: QueuedWork?

  package var isEmpty: Bool { comparison == nil && facts.isEmpty && saw.isEmpty }
}

extension World {
  /// Nil for what is nobody's decision: the user's actions, those of outside programs, and what users see.
  package func decision(of step: Step) -> OpenedDecision? {
    guard let part = step.parts.first(where: \.isDecision) else { return nil }
    var decision = DecisionReading(part, in: self).decision
    assert(!decision.outcome.isEmpty, "a decision has an outcome")
    if isPlanted(.decisionMiscounts), case .count(let count)? = decision.comparison {
      decision.comparison = .count(
        Basis.Count(count.counted + 1, count.unit, wanted: count.wanted, count.bound))
    }
    return decision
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
    // A member applies what its cluster has committed, and has no choice in that.
    case .other where actor == Actor(.etcd): false
    default:
      ![.user, .opening, .machine, .dns].contains(actor) && !actor.isOutside
        && !actor.isCommand
    }
  }
}
