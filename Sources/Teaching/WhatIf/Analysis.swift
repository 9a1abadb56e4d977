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
      total == 0 ? "waiting for the cluster to settle" : "\(done) of \(total) failures tried"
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

  /// - Parameter span: how long each failure lasts.
  package func run(
    _ baseline: Baseline, lasting span: Span = defaultSpan, threads: Int = Parallel.coreCount,
    onProgress: @escaping @Sendable (Progress) -> Void = { _ in }
  ) -> Report {
    let failures = baseline.world.singleFailures
    state.withLock { $0.progress.total = failures.count }
    onProgress(progress)
    var outcomes: [Outcome] = []
    Parallel.map(count: failures.count, threads: threads) { [self] index -> Outcome? in
      guard !isCancelled.load(ordering: .relaxed) else { return nil }
      var trial = Trial(failures[index], from: baseline, lasting: span)
      let outcome = trial.run { isCancelled.load(ordering: .relaxed) }
      state.withLock { $0.progress.done += 1 }
      onProgress(progress)
      return outcome
    } deliver: {
      if let outcome = $0 { outcomes.append(outcome) }
    }
    return Report(outcomes, of: failures.count, lasting: span, baseline)
  }
}
