import Basics
import Branching
import Engine
import Inspection

/// Advances a copy of the shorter of two branches, without new inputs, so that both can be compared
/// at the same time. Otherwise a new branch would not yet show the effects of its first input.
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
  }

  /// Advances by one slice. Returns false once `moment` is reached.
  mutating func goOn() -> Bool {
    timeline.advance(to: min(moment, timeline.now + .milliseconds(100)))
    return timeline.now < moment
  }

  var comparison: BranchComparison? { timeline.compare(first, second, at: moment) }
}

/// Branch comparison.
extension ClusterSession {
  /// Compares two branches at the displayed time if it is in the past, or else at the end of the
  /// longer branch. Advances the shorter branch to that time first.
  mutating func compareBranches(_ a: BranchID, _ b: BranchID) {
    if deferUntilArrival(.compareBranches(a, b)) { return }
    let branches = timeline.branches
    guard let first = branches.first(where: { $0.id == a }),
      let second = branches.first(where: { $0.id == b })
    else { return say("nothing to compare", .warn) }
    let moment = timeline.isInPast ? timeline.now : max(first.end, second.end)
    let shorter = first.end < second.end ? first : second
    guard shorter.end < moment else {
      return open(timeline.compare(a, b, at: moment), at: moment)
    }
    let catchUp = BranchCatchUp(timeline, comparing: a, b, runningOn: shorter, to: moment)
    startSeek(.comparison(catchUp))
    say("advancing \(shorter.name) to \(clockText(catchUp.moment)) for the comparison")
  }

  /// Continues advancing the shorter branch of a comparison.
  mutating func continueCatchUp(_ hasTime: () -> Bool) {
    guard case .comparison(var catchUp) = seek else { return }
    // Drop the other reference, so that mutation does not copy the timeline.
    seek = nil
    repeat {
      guard catchUp.goOn() else {
        emit(.arrived)
        return open(catchUp.comparison, at: catchUp.moment, after: catchUp)
      }
    } while hasTime()
    seek = .comparison(catchUp)
  }

  private mutating func open(
    _ found: BranchComparison?, at moment: Tick, after catchUp: BranchCatchUp? = nil
  ) {
    guard let found else { return say("nothing to compare", .warn) }
    emit(.compared(found, at: moment, catchUp))
  }
}
