import Basics
import Engine
import Platform
import Synchronization

/// Tries every single failure of a cluster. Other threads may watch its progress and cancel it.
package final class Analysis: Sendable {
  package struct Progress: Sendable, Equatable {
    package var done: Int = 0
    /// Zero until the cluster has come to rest.
    package var total: Int = 0

    package init() {}

    package var text: String {
      if total == 0 { return "waiting for the cluster to settle" }
      return done < total ? "\(done) of \(total) failures tried" : "trying remedies"
    }
  }

  /// Long enough for a zone of 100 nodes, which are tainted one every ten seconds.
  package static let defaultSpan: Span = .minutes(30)
  /// The requests per second to a Service that has no load of its own.
  static let assumedRate: Int = 10

  private let state: Mutex<(progress: Progress, report: Report?)> = Mutex((Progress(), nil))
  private let isCancelled: Atomic<Bool> = Atomic(false)

  package init() {}

  package var progress: Progress { state.withLock { $0.progress } }
  /// The result of `start`, once it is there.
  package var report: Report? { state.withLock { $0.report } }

  package var isInterrupted: Bool { isCancelled.load(ordering: .relaxed) }

  /// Safe in a signal handler.
  package func cancel() { isCancelled.store(true, ordering: .relaxed) }

  /// Lets a copy of the world come to rest and analyses it, all in the background. Returns false if
  /// the system has no thread for it.
  package func start(_ world: World) -> Bool {
    Parallel.detach { [self] in
      var world = world
      world.comeToRest { isCancelled.load(ordering: .relaxed) }
      let report = run(Baseline(world))
      state.withLock { $0.report = report }
    }
  }

  /// - Parameters:
  ///   - span: how long each failure lasts.
  ///   - namespaces: the only ones to report on; empty for all.
  package func run(
    _ baseline: Baseline, lasting span: Span = defaultSpan, threads: Int = Parallel.coreCount,
    namespaces: [String] = [], triesRemedies: Bool = true,
    onProgress: @escaping @Sendable (Progress) -> Void = { _ in }
  ) -> Report {
    let failures = baseline.world.singleFailures
    state.withLock { $0.progress.total = failures.count }
    onProgress(progress)
    let minimum = baseline.atMinimum { isCancelled.load(ordering: .relaxed) }
    var outcomes: [Outcome] = []
    Parallel.map(count: failures.count, threads: threads) { [self] index -> Outcome? in
      guard !isCancelled.load(ordering: .relaxed) else { return nil }
      let outcome = baseline.outcome(of: failures[index], lasting: span, minimum: minimum) {
        isCancelled.load(ordering: .relaxed)
      }
      state.withLock { $0.progress.done += 1 }
      onProgress(progress)
      return outcome
    } deliver: {
      if let outcome = $0 { outcomes.append(outcome) }
    }
    var report = Report(
      outcomes, of: failures.count, lasting: span, baseline, minimum: minimum,
      namespaces: namespaces)
    if triesRemedies, report.isComplete { addRemedies(to: &report, baseline, threads: threads) }
    return report
  }

  /// A search plays its failure up to a dozen times, so a large cluster gets fewer: the worst first.
  private func addRemedies(to report: inout Report, _ baseline: Baseline, threads: Int) {
    let machines = baseline.world.runningMachines.count
    var (budget, wanted) = (max(400 / machines, 2), [(outcome: Int, finding: Int)]())
    var seen: Set<[String]> = []
    let places = report.outcomes.enumerated().flatMap { index, outcome in
      outcome.findings.indices.map {
        (outcome: index, finding: $0, severity: outcome.findings[$0].severity)
      }
    }
    for place in places.sorted(by: { $0.severity > $1.severity }) {
      let (failure, finding) = (
        report.outcomes[place.outcome].failure,
        report.outcomes[place.outcome].findings[place.finding]
      )
      let isCurable =
        finding.severity >= .blocksDrain
        || finding.severity == .losesRequests && failure.kind == "drain"
      let cost =
        failure == .upgrade
        ? max(machines / 4, 1) : failure.kind == "zone" ? max(machines / 20, 1) : 1
      // Every workload that loses a few requests in a drain has the same remedy.
      let isMild = finding.severity == .losesRequests
      guard isCurable, !finding.workload.takesRequests, finding.accepted == nil, cost <= budget,
        !isMild || machines <= 24,
        seen.insert([failure.kind, isMild ? "" : finding.workload.text]).inserted
      else { continue }
      budget -= cost
      wanted.append((place.outcome, place.finding))
    }
    let searches = wanted.map {
      RemedySearch(
        finding: report.outcomes[$0.outcome].findings[$0.finding],
        failure: report.outcomes[$0.outcome].failure,
        baseline: baseline, span: report.span)
    }
    var remedies: [Remedy?] = []
    Parallel.map(count: searches.count, threads: threads) { [self] index in
      searches[index].run { isCancelled.load(ordering: .relaxed) }
    } deliver: {
      remedies.append($0)
    }
    guard !isCancelled.load(ordering: .relaxed) else { return }
    for (place, remedy) in zip(wanted, remedies) {
      report.outcomes[place.outcome].findings[place.finding].remedy = remedy
      report.outcomes[place.outcome].findings[place.finding].wasRemedyTried = true
    }
  }
}
