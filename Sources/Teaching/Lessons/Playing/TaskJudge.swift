import Basics
import Branching
import Engine

/// Finds out whether a task is solved while the learner works on it. It runs the scene on a copy, as
/// grading will: as soon as no checkpoint is known to fail, and after a change to a paused cluster.
struct TaskJudge: Sendable {
  struct Trial: Sendable {
    /// The learner's work when the trial began.
    let work: Timeline
    var world: World
    var run: ScriptRun
    /// It began before the cluster had reacted, so a failure is no verdict on the work.
    var isEarly: Bool = false

    init(_ work: Timeline, _ script: ScriptRun) {
      self.work = work
      world = work.world
      run = script
    }
  }

  @Shared private(set) var trial: Trial? = nil
  /// The last trial, if it did not pass, and when the same work may be tried again.
  private(set) var failure: (run: ScriptRun, inputs: Int, retryAt: Tick)?

  private static let retryInterval: Span = .seconds(10)

  func isDue(on timeline: Timeline) -> Bool {
    trial == nil
      && failure.map { $0.inputs != timeline.seen || timeline.now >= $0.retryAt } ?? true
  }

  mutating func begin(_ script: ScriptRun, on timeline: Timeline, isEarly: Bool = false) {
    trial = Trial(timeline, script)
    trial?.isEarly = isEarly
  }

  /// Goes on with the trial, and returns it if it has ended.
  mutating func proceed(while hasTime: () -> Bool) -> Trial? {
    guard var running = trial.take() else { return nil }
    repeat { running.run.step(on: &running.world) } while !running.run.isFinished && hasTime()
    guard running.run.isFinished else {
      trial = running
      return nil
    }
    // The trials never simulate more time than the cluster itself does.
    let retryAt = max(running.work.now + Self.retryInterval, running.world.now)
    failure =
      running.run.passed || running.isEarly ? nil : (running.run, running.work.seen, retryAt)
    return running
  }
}
