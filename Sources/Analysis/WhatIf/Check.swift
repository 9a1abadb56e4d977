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

  /// What a check asks of a finding, also of one in an earlier report.
  private struct Harm: Equatable {
    let severity: Severity
    let outage: Span
    let isLasting: Bool
    let blocksDrain: Bool

    func covers(_ finding: Impact) -> Bool {
      guard finding.outage > .zero || finding.isLasting else { return finding.severity == severity }
      let isNoWorse = min(finding.severity, .down) <= severity
      let isNoLonger = !finding.isLasting && !finding.outage.isFarLonger(than: outage)
      return isNoWorse && (isLasting || isNoLonger)
    }
  }

  let limit: Span
  /// Whether blocked drains fail too.
  let isStrict: Bool
  /// The findings that failed in an earlier report.
  private var known: [Topic: [Harm]] = [:]
  private var knownUnjudged: Set<WorkloadName> = []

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
        let earlier = Harm(
          severity: Severity(rawValue: entry.string("severity")) ?? .down,
          outage: .seconds(Int(clamping: min(max(seconds, 0), Self.longestSeconds))),
          isLasting: isLasting,
          blocksDrain: entry.isTrue("blocksDrain") || entry.string("severity") == "blocksDrain")
        guard exceeds(earlier) else { continue }
        known[Topic(kind: kind, workload: name(entry)), default: []].append(earlier)
      }
    }
    knownUnjudged.formUnion(report.items("notJudged").map(name))
    return true
  }

  /// More than any trial lasts, and little enough for a `Span`.
  private static let longestSeconds: Int64 = 1_000_000_000

  private func exceeds(_ harm: Harm) -> Bool {
    harm.isLasting || Span.seconds(harm.outage.secondsRoundedUp) > limit
      || harm.severity == .unknown || isStrict && harm.blocksDrain
  }

  func fails(_ finding: Impact, in failure: SingleFailure) -> Bool {
    let harm = Harm(
      severity: finding.severity, outage: finding.outage, isLasting: finding.isLasting,
      blocksDrain: finding.blocksDrain)
    guard finding.accepted == nil, exceeds(harm) else { return false }
    let earlier = known[Topic(kind: failure.kind, workload: finding.workload)] ?? []
    return !earlier.contains { $0.covers(finding) }
  }

  func fails(_ entry: Unjudged) -> Bool {
    entry.accepted == nil && !knownUnjudged.contains(entry.workload)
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
      let needsVerb =
        [.down, .staysDown, .controlPlaneDown, .unknown].contains(finding.severity)
        && (!finding.workload.takesRequests || finding.severity == .unknown)
      reasons.append(
        "exceeded by \(failing.count) of \(counted(total, "failure")); if \(worst.failure.text), "
          + "\(finding.workload.text) \(needsVerb ? "is " : "")\(finding.verdict)"
      )
    }
    let missed = unjudged.filter(check.fails)
    if let first = missed.first {
      let more = missed.count > 1 ? ", like \(missed.count - 1) more" : ""
      reasons.append("\(first.workload.text) \(first.problem), and could not be judged" + more)
    }
    if let unreadProblem { reasons.append(unreadProblem) }
    if workloadCount == 0, unjudged.isEmpty { reasons.append("there is no workload to judge") }
    return reasons.isEmpty ? nil : reasons.joined(separator: "; ")
  }
}
