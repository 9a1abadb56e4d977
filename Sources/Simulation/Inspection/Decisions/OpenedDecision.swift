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
  package internal(set) var comparison: Basis.Comparison?
  package internal(set) var nearMiss: NearMiss?
  package internal(set) var facts: [Fact] = []
  /// `creates 3 pods of web`.
  package internal(set) var outcome: String

  package var isEmpty: Bool { comparison == nil && facts.isEmpty }
}

extension World {
  /// Nil for what is nobody's decision: the user's actions, those of outside programs, and what users see.
  ///
  /// - Parameter retry: the record of a later attempt, if the step stands for several.
  package func decision(of step: Step, retry: TraceID? = nil) -> OpenedDecision? {
    guard step.isDecision else { return nil }
    var decision = DecisionReading(step, record: retry ?? step.record, in: self).decision
    if isPlanted(.decisionMiscounts), case .count(let count)? = decision.comparison {
      decision.comparison = .count(
        Basis.Count(count.counted + 1, count.unit, wanted: count.wanted, count.bound))
    }
    return decision
  }
}

extension ClusterView {
  package func decision(of step: Step, retry: TraceID?) -> OpenedDecision? {
    world.decision(of: step, retry: retry)
  }
}

extension Step {
  package var isDecision: Bool {
    switch kind {
    case .evictionRefused, .requestRefused: true
    case .seesRequestsFail, .seesRequestsRecover: false
    default: ![.user, .opening, .machine, .cluster, .dns].contains(actor) && !actor.isOutside
    }
  }
}
