import Basics
import Engine
import Explain
import Inspection
import KubeAPI

extension ClusterSession {
  /// What is looked for, or where time goes on to: done in slices between frames.
  package enum Seek: Sendable {
    case write(Search)
    case reconcile(Search)
    case moment(Moments, Search)
    /// On to a moment; `then` was asked for on the way, and is done there.
    case time(Tick, then: SessionCommand? = nil)
    case comparison(BranchCatchUp)
  }
}

/// A search for something that happens: where it began, and how far it has looked.
package struct Search: Sendable {
  let since: Tick
  /// The newest record that was looked at.
  var seen: TraceID
  /// It began during a cold start.
  let isColdStart: Bool
  private let start: Start
  /// When it last looked at what changes without a record.
  private var lookedAt: Tick

  /// After so much virtual time a search is given up. No component waits longer by itself: the
  /// longest wait is a Deployment's for progress, ten minutes and the second after them.
  static let horizon = TimeSpan.minutes(11)

  /// What passing time changes, as it was when the search began.
  private final class Start: Sendable {
    let timeline: Timeline
    let command: CommandRun?
    let stream: CommandRun?
    let guide: Guide?

    init(_ state: ClusterSession) {
      timeline = state.timeline
      command = state.command
      stream = state.stream
      guide = state.guide
    }
  }

  init(from state: ClusterSession) {
    since = state.timeline.now
    seen = TraceID(state.timeline.world.trace.total)
    start = Start(state)
    isColdStart = state.setup != nil
    lookedAt = since
  }

  /// True once in each tenth of a virtual second.
  mutating func isDue(_ now: Tick) -> Bool {
    guard now >= lookedAt + .milliseconds(100) else { return false }
    lookedAt = now
    return true
  }

  /// Takes the state back to where the search began, as if it had never been. False where something
  /// was done on the way, or somebody outside may have heard of it.
  func undo(_ state: inout ClusterSession) -> Bool {
    guard !state.hasGateway, state.timeline.inputs.count == start.timeline.inputs.count else {
      return false
    }
    state.timeline = start.timeline
    state.track.forget(after: start.timeline.end)
    state.command = start.command
    state.stream = start.stream
    state.guide = start.guide
    return true
  }
}

extension ClusterSession {
  /// Something is looked for. Begun anew in its midst, a search would pass by what lies before.
  var isSearching: Bool {
    switch seek {
    case .write?, .reconcile?, .moment?: true
    case .time?, .comparison?, nil: false
    }
  }

  /// The moment that time is on its way to; else the present. How far it has come on that way depends
  /// on the machine, and is no moment that anybody means.
  var destination: Tick {
    if case .time(let tick, _)? = seek { max(tick, timeline.now) } else { timeline.now }
  }

  /// Puts something off until time has come to its destination; false where it is on no way.
  mutating func putOff(_ request: SessionCommand) -> Bool {
    guard case .time(let tick, _)? = seek else { return false }
    seek = .time(tick, then: request)
    say("advancing to \(clockText(tick)) first")
    return true
  }

  /// Goes on with the seek.
  mutating func continueSeek(_ hasTime: () -> Bool) {
    switch seek {
    case .time(let tick, let request): goOn(to: tick, then: request, hasTime)
    case .write(let search): seekWrite(search, hasTime)
    case .reconcile(let search): seekReconcile(search, hasTime)
    case .moment(let baseline, let search): seekMoment(baseline, search, hasTime)
    case .comparison: continueCatchUp(hasTime)
    case nil: break
    }
  }

  private mutating func goOn(to tick: Tick, then request: SessionCommand?, _ hasTime: () -> Bool) {
    repeat {
      timeline.advance(to: min(tick, timeline.now + .milliseconds(100)))
      pump()
    } while timeline.now < tick && hasTime()
    guard timeline.now >= tick else { return }
    seek = nil
    guard let request else { return }
    emit(.arrived)
    perform(request)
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
    seek = .write(search)
  }

  private mutating func seekMoment(
    _ baseline: Moments, _ begun: Search, _ hasTime: () -> Bool
  ) {
    var search = begun
    repeat {
      for _ in 0..<256 {
        guard let records = nextRecords(&search) else {
          return giveUp(search, "no changes")
        }
        if search.isColdStart, setup == nil, !records.isEmpty,
          timeline.world.convergence().isConverged
        {
          return end(search, with: "the cluster has converged")
        }
        // Hardly anything but a record that is no heartbeat makes a moment: looking costs a walk over
        // all.
        let isTold = records.contains { !$0.record.note.isRoutine }
        let isUntold = search.isDue(timeline.now) && !baseline.hasAsManyServers(as: timeline.world)
        guard isTold || isUntold else { continue }
        let current: Moments = Moments(timeline.world)
        let changes: [Moments.Change] =
          if search.isColdStart, let old = baseline.milestones, let new = current.milestones {
            new.reached(since: old).map { Moments.Change($0) }
          } else {
            current.changes(since: baseline)
          }
        if let first = changes.first {
          return end(search, with: words(first, more: changes.count - 1))
        }
        // In a big cluster a look takes as long as a frame.
        guard hasTime() else { break }
      }
    } while hasTime()
    seek = .moment(baseline, search)
  }

  /// A change, and before it who brought it about, where an object was written.
  private func words(_ change: Moments.Change, more: Int) -> String {
    let head = change.subject.flatMap { author(of: $0) }.map { $0 + ": " } ?? ""
    return head + change.text + (more > 0 ? " (and \(more) more)" : "")
  }

  /// Who has just written an object, or decided about it: `node-lifecycle-controller`.
  private func author(of object: ObjectReference) -> String? {
    let world = timeline.world
    let record = world.trace.newest(1) { entry in
      entry.record.note.subject == object && !entry.record.note.isRoutine
        && entry.at + .seconds(1) > world.now
    }
    guard let newest = record.first else { return nil }
    // A write is recorded only once the API server has its answer: until then the newest one that is
    // recorded is not the one that is seen.
    let note = newest.record.note
    if note.kind == .write, note.revision != world.revisions(of: object).last?.revision {
      return nil
    }
    guard let step = world.why(.record(newest.id)).steps.first else { return nil }
    return String(step.who.prefix { $0 != "@" })
  }

  /// Lets the next delivery happen. Its records, mostly none; nil once the search has come far
  /// enough.
  mutating func nextRecords(_ search: inout Search) -> [Trace.Entry]? {
    guard timeline.now < search.since + Search.horizon, timeline.step() else { return nil }
    noteSecond()
    let total = timeline.world.trace.total
    guard total > search.seen.rawValue else { return [] }
    let records = timeline.world.trace.after(search.seen)
    search.seen = TraceID(total)
    pump()
    return records
  }

  /// Tells what was found, and how much time was passed over.
  mutating func end(_ search: Search, with what: String) {
    seek = nil
    let waited = timeline.now - search.since
    let span = waited >= .seconds(1) ? "skipped " + waited.humanDuration : "after " + waited.brief
    say("\(span): \(what)", .changed)
  }

  /// A search that finds nothing leaves time where it was: what lies there may still be looked at.
  mutating func giveUp(
    _ search: Search, _ what: String, advice: String = "the clock has not moved"
  ) {
    seek = nil
    guard timeline.now >= search.since + Search.horizon else {
      return say("no events are pending", .warn)
    }
    let span = Search.horizon.humanDuration
    if search.undo(&self) {
      say("\(what) in the next \(span): \(advice)")
    } else {
      say("\(what) in \(span); press [ to rewind to the last change")
    }
  }
}
