import Basics
import Inspection

/// The report in words, for the command line and the dashboard.
extension Report {
  package enum Line: Sendable, Equatable {
    case plain(String)
    case failure(SingleFailure)
    case finding(String, Severity)
    case detail(label: String, String)
    /// Where to tell how to watch the failure.
    case end(SingleFailure)
  }

  /// A finding is told once for each kind of failure, under the worst one.
  private struct Topic: Hashable {
    let kind: String
    let severity: Severity
    let workload: WorkloadName?

    init(_ finding: Impact, in outcome: Outcome) {
      (kind, severity) = (outcome.failure.kind, finding.severity)
      workload = severity == .losesRequests ? nil : finding.workload
    }
  }

  package var lines: [Line] {
    var failures: [Topic: [String]] = [:]
    for outcome in outcomes {
      for topic in Set(outcome.findings.map { Topic($0, in: outcome) }) {
        failures[topic, default: []].append(outcome.failure.target)
      }
    }
    var lines = summary.map(Line.plain)
    for outcome in outcomes {
      let section = section(outcome, failures)
      guard !section.isEmpty else { continue }
      lines += [.plain(""), .failure(outcome.failure)] + section
      lines.append(.end(outcome.failure))
    }
    return lines + ([""] + notes + limits).map(Line.plain)
  }

  private var summary: [String] {
    let tried = isComplete ? "" : "Interrupted: \(outcomes.count) of "
    let classes: [(Severity, String)] = [
      (.staysDown, "a workload is down and does not recover"),
      (.down, "a workload is down for a while"), (.controlPlaneDown, "the control plane is down"),
      (.staysShort, "a workload stays short of replicas"), (.blocksDrain, "the drain is blocked"),
      (.losesRequests, "only some requests are lost"), (.harmless, "no effect"),
    ]
    return [
      "\(tried)\(counted(total, "single failure")) tried on \(counted(workloadCount, "workload")), "
        + "each for \(span.humanDuration). Worst effects:"
    ]
      + classes.compactMap { severity, words in
        let count = String(outcomes.count { $0.severity == severity })
        return count == "0"
          ? nil : String(repeating: " ", count: max(0, 5 - count.count)) + count + "  " + words
      }
  }

  private func section(_ outcome: Outcome, _ failures: [Topic: [String]]) -> [Line] {
    var lines: [Line] = []
    if let cause = outcome.controlPlane {
      lines += [
        .finding(
          "The control plane is down: pods keep serving, but nothing is replaced", .controlPlaneDown
        ),
        .detail(label: "cause", cause),
        .detail(
          label: "remedy",
          "Run three or five masters" + (outcome.failure.kind == "zone" ? ", in three zones." : ".")
        ),
      ]
    }
    func others(_ finding: Impact) -> [String]? {
      let all = failures[Topic(finding, in: outcome)] ?? []
      return all.first == outcome.failure.target ? Array(all.dropFirst()) : nil
    }
    var rest = outcome.findings.filter { $0.severity > .harmless && others($0) != nil }
    while let first = rest.first {
      func isAlike(_ other: Impact) -> Bool {
        (other.severity, other.cause, other.remedy) == (first.severity, first.cause, first.remedy)
          && others(other) == others(first)
      }
      let group = rest.filter(isAlike)
      rest.removeAll(where: isAlike)
      // Workloads that only lose requests can be hundreds.
      let shown = first.severity == .losesRequests && group.count > 4 ? 3 : group.count
      lines += group.prefix(shown).map {
        .finding("\($0.workload.text): \($0.verdict)", $0.severity)
      }
      if shown < group.count {
        lines.append(
          .finding("and \(group.count - shown) more, with as many or fewer", first.severity))
      }
      lines += first.cause.enumerated().map { .detail(label: $0 == 0 ? "cause" : "", $1) }
      if !first.remedy.isEmpty { lines.append(.detail(label: "remedy", first.remedy)) }
      if let others = others(first), !others.isEmpty {
        lines.append(.detail(label: "also", "after " + others.listed(limit: 4)))
      }
    }
    return lines
  }

  private var limits: [String] {
    [
      "Lost requests assume \(Analysis.assumedRate) a second to each Service that has no load set, "
        + "and no retries.",
      "Not modelled: a cluster autoscaler or node repair, operators, calls between workloads, data "
        + "loss and an application's own quorum, overload of the replicas that are left, and two "
        + "failures at once. Jobs and the cluster's own components are not judged.",
    ]
  }

  /// - Parameter command: the command line that opens the dashboard just before a failure.
  package func text(command: (SingleFailure) -> String) -> String {
    func detail(_ label: String, _ text: String) -> String {
      "    " + label + String(repeating: " ", count: 8 - label.count) + text
    }
    return lines.map { line in
      switch line {
      case .plain(let text): text
      case .failure(let failure): "If \(failure.text) (\(failure.target))"
      case .finding(let text, _): "  " + text
      case .detail(let label, let text): detail(label, text)
      case .end(let failure): "  Watch it: " + command(failure)
      }
    }.map { $0.escapingControls + "\n" }.joined()
  }
}
