import Basics
import Inspection

/// How badly a failure hits, from least to worst.
package enum Severity: Int, Sendable, Comparable {
  case harmless, losesRequests, blocksDrain, staysShort, controlPlaneDown, down, staysDown

  package static func < (a: Severity, b: Severity) -> Bool { a.rawValue < b.rawValue }
}

/// What a failure does to one workload.
package struct Impact: Sendable, Equatable {
  package let workload: WorkloadName
  package let severity: Severity
  /// The time with no working replica.
  package let down: Span
  /// Whether it is back at full strength while the failure lasts.
  package let recovers: Bool
  /// How many of its replicas are missing in the end.
  let missing: Int
  let strength: Int
  package let lostRequests: Int
  /// The time in which some of its requests fail.
  package let lossy: Span
  package internal(set) var cause: [String] = []
  package internal(set) var remedy: String = ""

  package var downSeconds: Int { (down + .microseconds(999_999)).wholeSeconds }

  /// What happens to the workload, without its name.
  package var verdict: String {
    let lost = lostRequests > 0 ? "; loses about \(counted(lostRequests, "request"))" : ""
    let short = "\(missing) of \(counted(strength, "replica")) short"
    switch severity {
    case .staysDown: return "down, and does not recover" + lost
    case .down:
      return "down for \(Span.seconds(downSeconds).brief)" + (recovers ? "" : ", then \(short)")
        + lost
    case .staysShort: return "keeps serving, but stays \(short)" + lost
    case .blocksDrain: return "blocks the drain" + lost
    case .losesRequests:
      return
        "keeps serving and recovers\(lost) in \(Span.seconds(max(1, lossy.wholeSeconds)).brief)"
    case .harmless, .controlPlaneDown: return "recovers"
    }
  }
}

/// What one failure does to the cluster.
package struct Outcome: Sendable, Equatable {
  package let failure: SingleFailure
  /// The affected workloads, worst first.
  package let findings: [Impact]
  /// Why the control plane is down; nil if it is not.
  package let controlPlane: String?

  package var severity: Severity {
    max(findings.first?.severity ?? .harmless, controlPlane == nil ? .harmless : .controlPlaneDown)
  }

  /// Larger for a worse outcome.
  var rank: [Int] {
    [
      severity.rawValue, findings.reduce(0) { $0 + $1.downSeconds },
      findings.count { !$0.recovers }, findings.reduce(0) { $0 + $1.lostRequests },
    ]
  }
}
