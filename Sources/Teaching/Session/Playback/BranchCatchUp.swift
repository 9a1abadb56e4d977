import Basics
import Engine
import Inspection

/// A branch that is run on aside, with nothing more done in it, to where another one has come: one
/// that is a second old has nothing to show for the action it began with.
package struct BranchCatchUp: Sendable {
  let first: BranchID
  let second: BranchID
  /// What the one that is run on is called, and how far it has really come.
  package let name: String
  package let from: Tick
  /// Where both are compared.
  let moment: Tick
  /// The branches as they are, but for this one: what is shown stays where it is.
  @Shared private var timeline: Timeline

  /// How far a branch is run on at most.
  private static let limit = TimeSpan.minutes(30)

  /// - Parameter moment: where the two are to be compared; the later one's end, or before it.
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

  /// Lets a little time pass; false once it has come far enough.
  mutating func goOn() -> Bool {
    timeline.advance(to: min(moment, timeline.now + .milliseconds(100)))
    return timeline.now < moment
  }

  var comparison: BranchComparison? { timeline.compare(first, second, at: moment) }
}

/// Two branches side by side.
extension ClusterSession {
  /// Compares two branches at the moment shown where that lies in the past; at the end of what is
  /// shown, where the longer one ends. The shorter one is run on to there first.
  mutating func compareBranches(_ a: BranchID, _ b: BranchID) {
    if putOff(.compareBranches(a, b)) { return }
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

  /// Goes on with the branch that is run on for a comparison.
  mutating func continueCatchUp(_ hasTime: () -> Bool) {
    guard case .comparison(var catchUp) = seek else { return }
    // Held by nobody else, it goes on in place.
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
