import Basics
import Explain
import Inspection

/// How badly a failure hits, from least to worst. The JSON has these names.
package enum Severity: String, Sendable, Comparable, CaseIterable {
  case harmless, losesRequests
  /// An operator would decide.
  case unknown
  case blocksDrain, staysShort, belowBudget
  /// A StatefulSet goes without more members than the user has said it may lose.
  case losesMember
  /// Some requests fail for longer than it takes to notice a dead node.
  case partlyDown
  case controlPlaneDown, losesMajority, down, staysDown

  var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }

  package static func < (a: Severity, b: Severity) -> Bool { a.rank < b.rank }
}

/// A change that was applied to a copy before the failure was played again.
package struct Remedy: Sendable, Equatable {
  let steps: [Command]
  /// Whether the commands are for after the failure, instead of before it.
  let isResponse: Bool
  let addsReplicas: Bool
  package let result: String

  package var commands: [String] { steps.map(\.line) }
}

/// What a failure does to one workload, one Service or the control plane.
package struct Impact: Sendable, Equatable {
  package let workload: WorkloadName
  package internal(set) var severity: Severity
  /// What happens, without the name and the lost requests.
  var effect: String
  /// The longest time in which it does not serve at all.
  package internal(set) var down: Span = .zero
  /// The longest time for which its users go without it. This is what a check limits.
  package internal(set) var outage: Span = .zero
  /// Whether that time lasts as long as the failure.
  var isLasting: Bool = false
  /// Whether it is back at full strength while the failure lasts.
  package internal(set) var recovers: Bool = true
  var blocksDrain: Bool = false
  var strength: Int = 0
  /// How many of its replicas are missing at the worst moment, and in the end.
  var missing: (atWorst: Int, inTheEnd: Int) { (strength - fewest, strength - last) }
  var fewest: Int = 0
  var last: Int = 0
  package internal(set) var lostRequests: Int = 0
  package internal(set) var cause: [String] = []
  package internal(set) var remedy: Remedy?
  /// False if the limit on experiments was reached first.
  var wasRemedyTried: Bool = false
  /// The reason in its `orrery/accept` annotation.
  var accepted: String?
  /// What the user could state of a StatefulSet about which they have said nothing.
  var missingAllowance: LossAllowance?

  package var downSeconds: Int { down.secondsRoundedUp }

  package var verdict: String {
    effect + (lostRequests > 0 ? "; loses about \(counted(lostRequests, "request"))" : "")
      + (missingAllowance == nil ? "" : "; Orrery cannot know whether other members stand in")
  }

  /// Whether two failures do the same to it. Times differ a little with the phase of the heartbeats.
  func isLike(_ other: Impact) -> Bool {
    func isNear(_ a: Int, _ b: Int, _ least: Int) -> Bool {
      abs(a - b) <= max(max(a, b) / 5, least)
    }
    return (workload, severity, isLasting, recovers) == (
      other.workload, other.severity, other.isLasting, other.recovers
    )
      && cause.first?.prefix(12) == other.cause.first?.prefix(12)
      && blocksDrain == other.blocksDrain && missing == other.missing
      && isNear(outage.wholeSeconds, other.outage.wholeSeconds, 2)
      && isNear(lostRequests, other.lostRequests, 10)
  }

  /// Whether it is clearly worse than another finding about the same thing.
  func isWorse(than other: Impact) -> Bool {
    severity != other.severity
      ? severity > other.severity : outage.isFarLonger(than: other.outage)
  }
}

extension [Impact] {
  mutating func sortWorstFirst() {
    sort {
      ($1.severity, $1.outage, $1.lostRequests, $0.workload.text)
        < ($0.severity, $0.outage, $0.lostRequests, $1.workload.text)
    }
  }
}

/// What one failure does to the cluster.
package struct Outcome: Sendable, Equatable {
  package let failure: SingleFailure
  /// Worst first.
  package internal(set) var findings: [Impact]

  package var severity: Severity { findings.first?.severity ?? .harmless }

  /// Larger for a worse outcome.
  var rank: [Int] {
    [
      severity.rank, findings.reduce(0) { $0 + $1.outage.wholeSeconds },
      findings.count { !$0.recovers }, findings.reduce(0) { $0 + $1.lostRequests },
    ]
  }
}

extension Span {
  /// Times differ a little with the phase of the heartbeats.
  func isFarLonger(than other: Span) -> Bool { self > other + max(other / 4, .seconds(20)) }

  var secondsRoundedUp: Int { (self + .microseconds(999_999)).wholeSeconds }
  var roundedText: String { Span.seconds(secondsRoundedUp).brief }
}
