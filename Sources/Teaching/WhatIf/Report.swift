import Basics
import Inspection
import KubeAPI

/// The outcomes of a cluster's single failures.
package struct Report: Sendable, Equatable {
  /// Worst first.
  package let outcomes: [Outcome]
  /// How many failures there are. An interrupted analysis has fewer outcomes.
  package let total: Int
  let span: Span
  let workloadCount: Int
  let notes: [String]

  init(_ outcomes: [Outcome], of total: Int, lasting span: Span, _ baseline: Baseline) {
    // The sort is stable, so equal outcomes stay in the order of the machines.
    self.outcomes = outcomes.map { ($0, $0.rank) }
      .sorted { $1.1.lexicographicallyPrecedes($0.1) }.map(\.0)
    (self.total, self.span, notes) = (total, span, baseline.notes)
    workloadCount = baseline.workloads.count { $0.strength > 0 }
  }

  package var isComplete: Bool { outcomes.count == total }

  /// The machines whose loss takes a workload or the control plane down, worst first.
  package var criticalMachines: [String] {
    outcomes.filter { $0.failure.kind == "node" && $0.severity >= .controlPlaneDown }
      .map(\.failure.name)
  }

  /// Says what is down for longer than `limit`; nil if nothing is. A workload that does not come
  /// back exceeds any limit.
  package func breach(of limit: Span) -> String? {
    func exceeds(_ finding: Impact) -> Bool {
      finding.severity == .staysDown || Span.seconds(finding.downSeconds) > limit
    }
    let failing = outcomes.filter { $0.findings.contains(where: exceeds) }
    guard let worst = failing.first, let finding = worst.findings.first(where: exceeds) else {
      return nil
    }
    return
      "exceeded by \(failing.count) of \(counted(total, "failure")); if \(worst.failure.text), "
      + "\(finding.workload.text) is \(finding.verdict)"
  }

  package var json: JSONValue {
    let failures = outcomes.map { outcome in
      JSONValue.object(
        JSONObject([
          ("target", .string(outcome.failure.target)),
          ("workloads", .array(outcome.findings.map(\.json))),
        ]))
    }
    return .object(JSONObject([("failures", .array(failures))]))
  }
}

extension Impact {
  fileprivate var json: JSONValue {
    .object(
      JSONObject([
        ("namespace", .string(workload.namespace)), ("kind", .string(workload.kind)),
        ("name", .string(workload.name)), ("downSeconds", .integer(Int64(downSeconds))),
        ("recovers", .bool(recovers)),
      ]))
  }
}
