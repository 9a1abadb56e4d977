import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Scenarios
import SessionInterface
import StoryPlayback

/// A search or a forward jump, which runs in slices between frames.
package enum Seek: Sendable {
  case write(Search)
  /// Goes to the step that NEXT names.
  case step(StoryGoal)
  case reconcile(Search, StoryGoal)
  /// Waits until one of the waiting commands prints something or ends.
  case output(since: Tick)
  /// Advances to a time. `then` is a command that was deferred until arrival.
  case time(Tick, then: SessionCommand? = nil)
  /// Goes on until the story is over.
  case ending(StoryGoal)
  case comparison(BranchCatchUp)
  case topology(TopologyReplay)
}

/// The start and the progress of a forward search for an event.
package struct Search: Sendable {
  let since: Tick
  /// The newest trace record examined.
  var seen: TraceID
  private let start: Start

  /// A search gives up after this much virtual time. It exceeds the longest component timer, a
  /// Deployment's progress deadline of ten minutes plus one second.
  static let horizon = TimeSpan.minutes(11)

  /// The session state at the start of the search, saved for `undo`.
  private final class Start: Sendable {
    let timeline: Timeline
    let jobs: Jobs
    let guide: Guide?

    init(_ state: ClusterSession) {
      timeline = state.timeline
      jobs = state.jobs
      guide = state.guide
    }
  }

  init(from state: ClusterSession) {
    since = state.timeline.now
    seen = TraceID(state.timeline.world.trace.total)
    start = Start(state)
  }

  /// Restores the state from the start of the search. Returns false if an input was applied since,
  /// or if external clients may have seen the later state.
  func undo(_ state: inout ClusterSession) -> Bool {
    guard state.gateway == nil, state.timeline.inputs.count == start.timeline.inputs.count else {
      return false
    }
    Playhead.takeBack(to: start.timeline, in: &state)
    state.commands.undo(to: start.jobs)
    state.opening.offer(start.guide)
    return true
  }
}

extension ClusterSession {
  /// The target of the current forward jump, or else the current time. Use this during a jump, when
  /// `timeline.now` depends on the speed of the machine.
  var destination: Tick {
    if case .time(let tick, _)? = seek { max(tick, timeline.now) } else { timeline.now }
  }

  /// Defers a command until the current forward jump ends. Returns false if there is no such jump.
  mutating func deferUntilArrival(_ request: SessionCommand) -> Bool {
    // The request may be about the branch that is being made.
    continueTopologyReplay { true }
    guard case .time(let tick, _)? = seek else { return false }
    clock.continueSeek(as: .time(tick, then: request))
    say("advancing to \(clockText(tick)) first")
    return true
  }

  mutating func continueSeek(_ hasTime: () -> Bool) {
    switch seek {
    case .time(let tick, let request): goOn(to: tick, then: request, hasTime)
    case .step(let goal): seekStep(goal, hasTime)
    case .write(let search): seekWrite(search, hasTime)
    case .reconcile(let search, let goal): seekPass(search, goal, hasTime)
    case .output(let start): seekOutput(since: start, hasTime)
    case .ending(let goal): seekEnding(goal, hasTime)
    case .comparison: continueCatchUp(hasTime)
    case .topology: continueTopologyReplay(hasTime)
    case nil: break
    }
  }

  private mutating func goOn(to tick: Tick, then request: SessionCommand?, _ hasTime: () -> Bool) {
    Playhead.run(to: tick, by: .milliseconds(100), in: &self) { _ in !hasTime() }
    guard timeline.now >= tick else { return }
    clock.endSeek()
    guard let request else { return }
    emit(.arrived)
    perform(request)
  }

  /// When the cluster has no step to make, a waiting command may still have one: its next poll, a
  /// retry or its timeout.
  private mutating func seekOutput(since start: Tick, _ hasTime: () -> Bool) {
    let longestWait = TimeSpan.minutes(1)
    func progress(_ runs: [CommandRun]) -> [Int] { runs.map(\.text.utf8.count) }
    let before = progress(jobs.waiting)
    repeat {
      // The requests of one moment, such as a drain's retries, get their answers together.
      Playhead.move(.to(timeline.now + .milliseconds(100)), in: &self)
      let hasNews = progress(jobs.waiting) != before
      guard hasNews || timeline.now >= start + longestWait else { continue }
      clock.endSeek()
      if !hasNews { say("\(longestWait.humanDuration) later: the command is still waiting") }
      return emit(.worldChanged)
    } while hasTime()
  }

  private mutating func seekWrite(_ begun: Search, _ hasTime: () -> Bool) {
    var search = begun
    repeat {
      for _ in 0..<256 {
        guard let records = nextRecords(&search) else {
          return giveUp(search, "only heartbeat writes")
        }
        let write = records.first {
          $0.record.note.kind == .write && !$0.record.note.isRoutine
        }
        if let write {
          emit(.foundRecord)
          return end(search, with: ActionText(timeline.world.action(write)).text)
        }
      }
    } while hasTime()
    clock.continueSeek(as: .write(search))
  }

  /// Delivers the next event and returns its trace records, usually none. Returns nil at the search
  /// horizon or if no event is pending.
  mutating func nextRecords(_ search: inout Search) -> [Trace.Entry]? {
    guard timeline.now < search.since + Search.horizon,
      Playhead.move(.delivery(through: .distantFuture), in: &self)
    else { return nil }
    let total = timeline.world.trace.total
    guard total > search.seen.rawValue else { return [] }
    let records = timeline.world.trace.after(search.seen)
    search.seen = TraceID(total)
    return records
  }

  /// Ends the search, and reports the match and the time skipped.
  mutating func end(_ search: Search, with what: String) {
    clock.endSeek()
    let waited = timeline.now - search.since
    let span = waited >= .seconds(1) ? "skipped " + waited.humanDuration : "after " + waited.brief
    say("\(span): \(what)", .changed)
  }

  /// Ends a search that found nothing. Restores the clock if possible, so that the user can still
  /// inspect the starting state.
  mutating func giveUp(_ search: Search, _ what: String) {
    clock.endSeek()
    guard timeline.now >= search.since + Search.horizon else {
      return say("no events are pending", .warn)
    }
    let span = Search.horizon.humanDuration
    if search.undo(&self) {
      say("\(what) in the next \(span): the clock has not moved")
    } else {
      say("\(what) in \(span); press [ to rewind to the last change")
    }
  }
}
