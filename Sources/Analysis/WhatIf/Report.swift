import Basics
import Explain
import Inspection
import KubeAPI

/// The outcomes of a cluster's single failures.
package struct Report: Sendable, Equatable {
  /// The worst that one kind of failure does to one workload, before and after a change.
  struct Change: Sendable, Equatable {
    let workload: WorkloadName
    /// The kind of failure, or `start`.
    let kind: String
    let before: String
    let after: String
    let isWorse: Bool
  }

  /// Worst first.
  package internal(set) var outcomes: [Outcome]
  /// How many failures there are. An interrupted analysis has fewer outcomes.
  package let total: Int
  package let unjudged: [Unjudged]
  package var check: Check?
  /// The folders with Kubernetes objects that were not read.
  package var unreadFolders: [String] = []
  package var isInterrupted: Bool = false
  /// Nil unless a change was applied.
  private(set) var changes: [Change]?
  let span: Span
  let workloadCount: Int
  /// How many were short of replicas before any failure.
  let shortCount: Int
  let notes: [String]
  let exempt: [Exempt]
  /// How many ports and routes got requests.
  let calledCount: Int
  /// How many Services have pods that are only taken to answer.
  let assumedCount: Int
  let hasPeerServices: Bool
  /// What the user has said of StatefulSets, in an annotation or on the command line.
  let allowances: [LossAllowance]

  /// - Parameter minimum: the cluster at its autoscalers' minimum, if that was tried too.
  init(
    _ all: [Outcome], of total: Int, lasting span: Span, _ baseline: Baseline,
    minimum: Baseline?, namespaces: [String]
  ) {
    func isWanted(_ name: WorkloadName) -> Bool {
      namespaces.isEmpty || namespaces.contains(name.namespace)
    }
    // The sort is stable, so equal outcomes stay in the order of the machines.
    outcomes = all.map {
      Outcome(failure: $0.failure, findings: $0.findings.filter { isWanted($0.workload) })
    }
    .map { ($0, $0.rank) }.sorted { $1.1.lexicographicallyPrecedes($0.1) }.map(\.0)
    self.total = total
    self.span = span
    let scaling = minimum?.scaling.map {
      ["Each failure was also tried at the autoscalers' minimum: \($0). The worse result counts."]
    }
    notes = (scaling ?? []) + baseline.notes
    shortCount = baseline.shortCount
    let unjudgedAtMinimum = (minimum?.unjudged ?? []).filter { entry in
      !baseline.unjudged.contains {
        $0.workload == entry.workload && ($0.accepted == nil || entry.accepted != nil)
      }
    }.map {
      Unjudged(
        workload: $0.workload, reason: $0.reason + " " + (minimum?.scalingCause ?? ""),
        accepted: $0.accepted)
    }
    unjudged = (baseline.unjudged + unjudgedAtMinimum).filter { isWanted($0.workload) }
    exempt = baseline.exempt.filter { isWanted($0.name) && minimum?.exempt.contains($0) != false }
    let tried = minimum.map { [baseline, $0] } ?? [baseline]
    let calledCounts = tried.map { cluster -> Int in
      cluster.entrances.filter {
        $0.reference != Reach.dnsService && isWanted(WorkloadName($0.reference))
      }.reduce(0) { $0 + $1.parts.count }
    }
    calledCount = calledCounts.max() ?? 0
    assumedCount = tried.map(\.assumedCount).max() ?? 0
    hasPeerServices = tried.contains(where: \.hasPeerServices)
    allowances = baseline.workloads.filter { isWanted($0.name) }.compactMap { workload in
      guard let count = workload.mayLose, let key = workload.controller?.key else { return nil }
      return LossAllowance(key, count: count)
    }
    let judged = tried.flatMap(\.workloads).filter {
      $0.strength > 0 && isWanted($0.name)
        && (!$0.isClusterDNS || !baseline.world.spec.preload.isEmpty)
    }
    workloadCount = Set(judged.map(\.name)).count
  }

  /// Nil if every manifest was read.
  var unreadProblem: String? {
    guard !unreadFolders.isEmpty else { return nil }
    return "the Kubernetes objects in \(unreadFolders.listed(limit: 3)) were not read; "
      + "add -R, or name the files"
  }

  /// The notes, and what was not read.
  var allNotes: [String] { (unreadProblem.map { ["Not judged: \($0)."] } ?? []) + notes }

  package var isComplete: Bool { outcomes.count == total && !isInterrupted }

  /// The machines whose loss takes a workload or the control plane down, worst first.
  package var criticalMachines: [String] {
    outcomes.filter { $0.failure.kind == "node" && $0.severity >= .partlyDown }
      .map(\.failure.name)
  }

  /// Each workload's worst finding for each kind of failure, worst first.
  var worstFindings: [(failure: SingleFailure, finding: Impact)] {
    var found: [(failure: SingleFailure, finding: Impact)] = []
    var places: [Check.Topic: Int] = [:]
    for outcome in outcomes {
      for finding in outcome.findings where finding.severity > .harmless {
        let topic = Check.Topic(kind: outcome.failure.kind, workload: finding.workload)
        if let place = places[topic] {
          if finding.isWorse(than: found[place].finding) {
            found[place] = (outcome.failure, finding)
          }
        } else {
          places[topic] = found.count
          found.append((outcome.failure, finding))
        }
      }
    }
    return found.sorted {
      ($0.finding.severity, $0.finding.outage) > ($1.finding.severity, $1.finding.outage)
    }
  }

  /// Records what gets worse and what gets better. A few lost requests more or less are neither.
  package mutating func compare(with earlier: Report) {
    let all = [earlier, self].map(\.worstFindings)
    var changes: [Change] = []
    var seen: Set<Check.Topic> = []
    for (failure, finding) in (all[1] + all[0]).filter({ $0.finding.severity > .losesRequests })
    where seen.insert(Check.Topic(kind: failure.kind, workload: finding.workload)).inserted {
      let pair = all.map {
        $0.first { $0.failure.kind == failure.kind && $0.finding.workload == finding.workload }?
          .finding
      }
      let isWorse = pair[1].map { now in pair[0].map(now.isWorse) ?? true } ?? false
      let isBetter = pair[0].map { then in pair[1].map(then.isWorse) ?? true } ?? false
      guard isWorse || isBetter, !unjudged.contains(where: { $0.workload == finding.workload })
      else { continue }
      changes.append(
        Change(
          workload: finding.workload, kind: failure.kind, before: pair[0]?.effect ?? "no effect",
          after: pair[1]?.effect ?? "no effect", isWorse: isWorse))
    }
    for (now, then, isWorse) in [
      (unjudged, earlier.unjudged, true), (earlier.unjudged, unjudged, false),
    ] {
      for entry in now where !then.contains(where: { $0.workload == entry.workload }) {
        let words =
          entry.workload.takesRequests ? ["answers", "fails"] : ["starts", "does not start"]
        changes.append(
          Change(
            workload: entry.workload, kind: "start", before: words[isWorse ? 0 : 1],
            after: words[isWorse ? 1 : 0], isWorse: isWorse))
      }
    }
    self.changes = changes.filter(\.isWorse) + changes.filter { !$0.isWorse }
  }
}
