import Basics
import Explain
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

  package var lines: [Line] { summary.map(Line.plain) + body }

  /// At most 23 lines of 80 columns, and then the verdict.
  var summary: [String] {
    let classes: [(Severity, String)] = [
      (.staysDown, "a workload is down and does not recover"),
      (.down, "a workload is down for a while"),
      (.losesMajority, "a StatefulSet loses its majority"),
      (.controlPlaneDown, "the control plane is down"),
      (.partlyDown, "some requests keep failing"),
      (.losesMember, "a StatefulSet loses a member that it may need"),
      (.belowBudget, "a workload falls below its budget"),
      (.staysShort, "a workload stays short of replicas"),
      (.blocksDrain, "the drain is blocked"),
      (.unknown, "unknown, because an operator would decide"),
      (.losesRequests, "only some requests are lost"), (.harmless, "no effect"),
    ]
    let tried = isComplete ? "" : "Interrupted: \(outcomes.count) of "
    var lines = [
      "\(tried)\(counted(total, "single failure")) tried on \(counted(workloadCount, "workload")), "
        + "each for \(span.humanDuration). Worst effects:"
    ]
    lines += classes.compactMap { severity, words in
      let count = String(outcomes.count { $0.severity == severity })
      return count == "0"
        ? nil : String(repeating: " ", count: max(0, 5 - count.count)) + count + "  " + words
    }
    if !unjudged.isEmpty {
      lines.append("Not judged: " + unjudged.map(\.workload.text).listed(limit: 1))
    }
    if !unreadFolders.isEmpty { lines.append("Not read: " + unreadFolders.listed(limit: 1)) }
    if shortCount > 0 {
      lines.append(
        "Short of replicas before any failure: \(counted(shortCount, "workload")), named at the end."
      )
    }
    if let changes {
      let worse = changes.count(where: \.isWorse)
      lines.append(
        "The change makes \(counted(worse, "result")) worse and \(changes.count - worse) better.")
    }
    var named: Set<WorkloadName> = []
    let serious = worstFindings.filter {
      $0.finding.severity >= .blocksDrain && $0.finding.accepted == nil
    }
    let worst = (serious.filter { fails($0.finding, in: $0.failure) } + serious)
      .filter { named.insert($0.finding.workload).inserted }
    if !worst.isEmpty { lines.append("Worst hit\(worst.count > 5 ? ", of \(worst.count)" : ""):") }
    lines += worst.prefix(5).map { failure, finding in
      let name = finding.workload == .controlPlane ? finding.workload.text : finding.workload.name
      let forms = [
        "\(finding.workload.text): \(finding.effect) (\(failure.target))",
        "\(name): \(finding.effect) (\(failure.kind))",
      ]
      return "  " + (forms[0].count <= 78 ? forms[0] : forms[1])
    }
    return lines.map { $0.count > 80 ? $0.prefix(77) + "..." : $0 } + (verdict.map { [$0] } ?? [])
  }

  /// Nil without a check, and after an interruption.
  var verdict: String? {
    guard let check, isComplete else { return nil }
    let hasZones = outcomes.contains { $0.failure.kind == "zone" }
    let failures = "the loss of each node\(hasZones ? " and zone" : ""), each drain and an upgrade"
    let ports = calledCount == 1 ? "1 port or route" : "\(calledCount) ports and routes"
    let unsimulated =
      assumedCount == 0
      ? "" : "the unsimulated programs behind \(counted(assumedCount, "Service")) answer, "
    let retried =
      hasPeerServices
      ? "a StatefulSet's members skip the peers that do not answer, " : ""
    let stated = allowances.map { "\($0.statefulSet.text) may lose \(counted($0.count, "member"))" }
    return "The check \(breach == nil ? "passes" : "fails") at \(check.limit.brief). "
      + doubt + "Tried: \(failures), with requests to \(ports). "
      + (stated.isEmpty ? "" : "You have said that \(stated.listed(limit: 8)). ")
      + "Assumed: \(unsimulated)\(retried)a workload without a Service works once it is Ready, "
      + "and only a simulated proxy needs another workload."
  }

  /// What the check fails on because no manifest says it. Empty if there is no such thing.
  private var doubt: String {
    let missing = outcomes.flatMap { outcome in
      outcome.findings.filter { fails($0, in: outcome.failure) }.compactMap(\.missingAllowance)
    }.unique
    guard !missing.isEmpty else { return "" }
    return "Orrery cannot know whether the members of "
      + "\(missing.map(\.statefulSet.text).listed(limit: 8)) stand in for each other. If they do, add "
      + "`\(missing.prefix(8).map(\.flag).joined(separator: " "))`. "
  }

  private var exemptions: [String] {
    Exempt.Reason.allCases.compactMap { reason in
      let names = exempt.filter { $0.reason == reason }.map(\.name.text)
      return names.isEmpty
        ? nil : "No requests were sent, as it is \(reason.rawValue): \(names.listed(limit: 8))."
    }
  }

  var body: [Line] {
    var lines: [Line] = []
    for isWorse in [true, false] {
      let some = (changes ?? []).filter { $0.isWorse == isWorse }
      guard !some.isEmpty else { continue }
      lines += [.plain(""), .plain("With the change, this gets \(isWorse ? "worse" : "better")")]
      for change in some {
        lines += [
          .finding("\(change.workload.text) (\(change.kind))", isWorse ? .down : .harmless),
          .detail(label: "before", change.before), .detail(label: "after", change.after),
        ]
      }
    }
    if !unjudged.isEmpty { lines += [.plain(""), .plain("Not judged")] }
    for entry in unjudged {
      lines += [
        .finding("\(entry.workload.text): \(entry.problem)", .staysDown),
        .detail(label: "cause", entry.reason),
      ]
      lines += entry.accepted.map { [.detail(label: "accepted", $0)] } ?? []
    }
    return lines + sections + ([""] + exemptions + allNotes + limits).map(Line.plain)
  }

  /// A finding is told under the worst failure that causes it, and names the others that do the same.
  private var sections: [Line] {
    var told: [Check.Topic: [(finding: Impact, first: SingleFailure, others: [String])]] = [:]
    for outcome in outcomes {
      for finding in outcome.findings where finding.severity > .harmless {
        let topic = Check.Topic(kind: outcome.failure.kind, workload: finding.workload)
        if let place = told[topic]?.firstIndex(where: { $0.finding.isLike(finding) }) {
          told[topic]?[place].others.append(outcome.failure.target)
        } else {
          told[topic, default: []].append((finding, outcome.failure, []))
        }
      }
    }
    var lines = [Line]()
    var mild = [String]()
    for outcome in outcomes {
      let own = outcome.findings.compactMap { finding in
        told[Check.Topic(kind: outcome.failure.kind, workload: finding.workload)]?.first {
          $0.first == outcome.failure && $0.finding == finding
        }
      }
      guard !own.isEmpty else { continue }
      // In a large cluster, nearly every failure loses some requests.
      if own.allSatisfy({ $0.finding.severity == .losesRequests }) {
        mild.append(outcome.failure.target)
        if mild.count > 6 { continue }
      }
      lines +=
        [.plain(""), .failure(outcome.failure)] + section(own.map { ($0.finding, $0.others) })
      if outcome.failure.action != nil { lines.append(.end(outcome.failure)) }
    }
    guard mild.count > 6 else { return lines }
    return lines + [
      .plain(""),
      .plain(
        "Requests are also lost after \(Array(mild[6...]).listed(limit: 6)). The JSON has them all."
      ),
    ]
  }

  private func section(_ findings: [(finding: Impact, others: [String])]) -> [Line] {
    var lines = [Line]()
    var rest = findings
    while let (first, others) = rest.first {
      let isMild = first.severity == .losesRequests && first.remedy == nil
      func isAlike(_ other: (finding: Impact, others: [String])) -> Bool {
        other.finding.severity == first.severity
          && other.finding.details.elementsEqual(first.details, by: ==)
          && (other.others == others || isMild)
      }
      let group = rest.filter(isAlike)
      rest.removeAll(where: isAlike)
      // Workloads that only lose requests can be hundreds.
      let shown = isMild && group.count > 4 ? 3 : group.count
      lines += group.prefix(shown).map { .finding($0.finding.headline, first.severity) }
      if shown < group.count {
        lines.append(
          .finding("and \(group.count - shown) more, with as many or fewer", first.severity))
      }
      lines += first.details.map { .detail(label: $0.label, $0.text) }
      if !others.isEmpty, group.allSatisfy({ $0.others == others }) {
        lines.append(.detail(label: "also", "after " + others.listed(limit: 4)))
      }
    }
    return lines
  }

  private var limits: [String] {
    [
      "Lost requests assume \(Analysis.assumedRate) a second to each Service that has no load set, "
        + "and no retries.",
      "Not modelled: a cluster autoscaler or node repair, operators, calls between workloads other "
        + "than a proxy's, data loss and replication, overload of the replicas that are left, and two failures at once.",
    ]
  }

  /// - Parameter command: the command line that opens the dashboard just before a failure.
  package func text(command: (SingleFailure) -> String) -> String {
    lines.map { line in
      switch line {
      case .plain(let text): text
      case .failure(let failure): "If \(failure.text) (\(failure.target))"
      case .finding(let text, _): "  " + text
      case .detail(let label, let text):
        "    " + label + String(repeating: " ", count: max(8 - label.count, 1)) + text
      case .end(let failure): "  Watch it: " + command(failure)
      }
    }.map { $0.escapingControls + "\n" }.joined()
  }
}

extension Impact {
  var headline: String { "\(workload.text): \(verdict)" }

  var details: [(label: String, text: String)] {
    var lines = cause.enumerated().map { (label: $0 == 0 ? "cause" : "", text: $1) }
    if let accepted { return lines + [("accepted", accepted)] }
    if let allowance = missingAllowance {
      lines += [
        ("unknown", "Its members may be shards, a primary and its replicas, or a quorum."),
        ("", "If it works with one member lost, add \(allowance.flag)"),
        ("", "or give it the annotation \(LossAllowance.annotation): \"\(allowance.count)\""),
      ]
    }
    if let remedy {
      let caveat = workload.kind == "StatefulSet" && remedy.addsReplicas
      let steps =
        (caveat
          ? ["Only if the application replicates its data, and works with one member lost:"] : [])
        + (remedy.isResponse ? ["A minute after the failure:"] : [])
        + remedy.steps.map { $0 == .addWorker ? "Add a worker." : $0.line }
      lines +=
        steps.enumerated().map { ($0 == 0 ? "remedy" : "", $1) } + [
          ("result", "With that, on a copy: " + remedy.result)
        ]
    } else if severity >= .blocksDrain, !workload.takesRequests, missingAllowance == nil {
      lines.append(
        (
          "remedy",
          wasRemedyTried
            ? "Orrery has none that helps on a copy." : "None was tried for this finding."
        ))
    }
    return lines
  }
}
