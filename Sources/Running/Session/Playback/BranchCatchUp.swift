import Basics
import Branching
import Engine
import Inspection
import SessionInterface
import Story
import StoryPlayback

/// Advances a copy of the shorter of two branches, without new inputs, so that both can be compared
/// at the same time. Otherwise a new branch would not yet show the effects of its first input. Then it
/// measures their charts.
package struct BranchCatchUp: Sendable {
  let first: BranchID
  let second: BranchID
  /// The name and the original end time of the branch being advanced.
  package let name: String
  package let from: Tick
  /// The time at which the branches are compared.
  let moment: Tick
  /// A copy of the timeline, so that the displayed one does not move.
  @Shared private var timeline: Timeline
  private var pair: ChartPair
  /// What a reader must know before comparing the two.
  package fileprivate(set) var caveats: [String] = []

  /// The maximum time by which a branch is advanced.
  private static let limit = TimeSpan.minutes(30)

  /// - Parameter moment: the time to compare at, no later than the end of the longer branch.
  init(
    _ timeline: Timeline, comparing first: BranchID, _ second: BranchID,
    runningOn branch: Branch, to moment: Tick
  ) {
    self.first = first
    self.second = second
    name = branch.name
    from = branch.end
    self.moment = min(moment, branch.end + Self.limit)
    var aside = timeline
    _ = aside.switch(to: branch.id, at: branch.end)
    _timeline = Shared(wrappedValue: aside)
    pair = ChartPair(of: [first, second], in: timeline, at: moment)
  }

  /// Whether the shorter branch ends before the comparison.
  package var isNeeded: Bool { from < moment }
  var notes: ComparisonNotes {
    ComparisonNotes(shorter: isNeeded ? (name, from) : nil, caveats: caveats, charts: pair.charts)
  }

  /// Returns whether all is done.
  mutating func run(while hasTime: () -> Bool) -> Bool {
    while timeline.now < moment {
      timeline.advance(to: min(moment, timeline.now + .milliseconds(100)))
      guard hasTime() else { return false }
    }
    return pair.run(while: hasTime)
  }

  var comparison: BranchComparison? { timeline.compare(first, second, at: moment) }
}

/// Branch comparison.
extension ClusterSession {
  /// Compares two branches at the displayed time if it is in the past, or else at the end of the
  /// longer branch. Advances the shorter branch to that time first.
  mutating func compareBranches(_ a: BranchID, _ b: BranchID) {
    if deferUntilArrival(.compareBranches(a, b)) { return }
    guard Playhead.wake(a, in: &self), Playhead.wake(b, in: &self) else { return }
    let branches = timeline.branches
    guard let first = branches.first(where: { $0.id == a }),
      let second = branches.first(where: { $0.id == b })
    else { return say("nothing to compare", .warn) }
    let moment = timeline.isInPast ? timeline.now : max(first.end, second.end)
    let shorter = first.end < second.end ? first : second
    var catchUp = BranchCatchUp(timeline, comparing: a, b, runningOn: shorter, to: moment)
    catchUp.caveats = [a, b].flatMap { history.caveats[$0] ?? [] }
    startSeek(.comparison(catchUp))
    guard catchUp.isNeeded else { return say("measuring what each costs") }
    say("advancing \(shorter.name) to \(clockText(catchUp.moment)) for the comparison")
  }

  /// Continues advancing the shorter branch of a comparison.
  mutating func continueCatchUp(_ hasTime: () -> Bool) {
    guard case .comparison(var catchUp) = seek else { return }
    // Drop the other reference, so that mutation does not copy the timeline.
    clock.endSeek()
    guard catchUp.run(while: hasTime) else { return clock.begin(.comparison(catchUp)) }
    emit(.arrived)
    guard let found = catchUp.comparison else { return say("nothing to compare", .warn) }
    emit(.compared(found, at: catchUp.moment, catchUp.notes))
  }
}
