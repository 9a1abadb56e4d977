import Basics
import Inspection
import KubeAPI

/// Decides which findings fail a report.
package struct Check: Sendable, Equatable {
  /// Nodes come and go, so a finding is known by the kind of failure.
  struct Topic: Hashable {
    let kind: String
    let workload: WorkloadName
  }

  let limit: Span
  /// Whether blocked drains and unknown verdicts fail too.
  let isStrict: Bool
  /// The findings that failed in an earlier report, and whether they were lasting.
  private var known: [Topic: Bool] = [:]

  package init(limit: Span, isStrict: Bool = false) {
    self.limit = limit
    self.isStrict = isStrict
  }

  /// Lets what an earlier report in JSON has found pass. Returns false if it is no such report.
  package mutating func allow(_ report: JSONValue) -> Bool {
    guard let failures = report["failures"]?.arrayValue else { return false }
    func name(_ entry: JSONValue) -> WorkloadName {
      WorkloadName(
        namespace: entry.string("namespace"), kind: entry.string("kind"), name: entry.string("name")
      )
    }
    for failure in failures {
      let kind = String(failure.string("target").prefix { $0 != "/" })
      for entry in failure.items("workloads") + failure.items("services")
        + failure.items("controlPlane")
      {
        // Earlier releases wrote only `downSeconds` and `recovers`.
        let seconds = (entry["outageSeconds"] ?? entry["downSeconds"])?.integerValue ?? 0
        let isLasting =
          entry["lasting"].map { $0 == .bool(true) } ?? (seconds > 0 && !entry.isTrue("recovers"))
        let severity = Severity(rawValue: entry.string("severity"))
        guard
          isLasting || seconds > limit.wholeSeconds
            || isStrict && [.blocksDrain, .unknown].contains(severity)
        else { continue }
        let topic = Topic(kind: kind, workload: name(entry))
        known[topic] = known[topic] == true || isLasting
      }
    }
    for entry in report.items("notJudged") {
      known[Topic(kind: "start", workload: name(entry))] = true
    }
    return true
  }

  func fails(_ finding: Impact, in failure: SingleFailure) -> Bool {
    guard finding.accepted == nil,
      finding.isLasting || Span.seconds(finding.outage.secondsRoundedUp) > limit
        || isStrict && [.blocksDrain, .unknown].contains(finding.severity)
    else { return false }
    return known[Topic(kind: failure.kind, workload: finding.workload)].map {
      finding.isLasting && !$0
    } ?? true
  }

  func fails(_ entry: Unjudged) -> Bool {
    entry.accepted == nil && known[Topic(kind: "start", workload: entry.workload)] == nil
  }
}

extension Report {
  func fails(_ finding: Impact, in failure: SingleFailure) -> Bool {
    check?.fails(finding, in: failure) == true
  }

  /// Why the check fails; nil if it passes, or if there is none.
  package var breach: String? {
    guard let check else { return nil }
    let failing = outcomes.filter { outcome in
      outcome.findings.contains { fails($0, in: outcome.failure) }
    }
    var reasons: [String] = []
    if let worst = failing.first,
      let finding = worst.findings.first(where: { fails($0, in: worst.failure) })
    {
      // A Service "has no working pod" instead.
      let isDown =
        [.down, .staysDown, .controlPlaneDown].contains(finding.severity)
        && finding.workload.kind != "Service"
      reasons.append(
        "exceeded by \(failing.count) of \(counted(total, "failure")); if \(worst.failure.text), "
          + "\(finding.workload.text) \(isDown ? "is " : "")\(finding.verdict)"
      )
    }
    let missed = unjudged.filter(check.fails).map(\.workload.text)
    if !missed.isEmpty {
      reasons.append("\(missed.listed(limit: 2)) did not start, and could not be judged")
    }
    if workloadCount == 0, unjudged.isEmpty { reasons.append("there is no workload to judge") }
    return reasons.isEmpty ? nil : reasons.joined(separator: "; ")
  }
}
