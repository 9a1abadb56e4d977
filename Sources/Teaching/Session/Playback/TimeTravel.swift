import Basics
import Engine
import Inspection

/// Going to a moment: back at once, on as fast as it goes.
extension ClusterSession {
  mutating func jump(to tick: Tick) {
    guard !isBooting else { return sayBooting() }
    if tick < timeline.now { goBack(to: tick) } else { startSeek(.time(tick)) }
  }

  mutating func goBack(to tick: Tick) {
    leaveMoment()
    timeline.rewind(to: tick)
    emit(.worldChanged)
    sayBack()
  }

  /// Time stands, and no command waits any more: its answer belongs to the moment that is left.
  mutating func leaveMoment() {
    pause()
    command = nil
    stream = nil
    slowMotion?.forget()
  }

  /// Where a step back has led, and what comes of acting there: what the program itself had still to
  /// set up is not applied in another branch.
  mutating func sayBack() {
    let outlook: String =
      isInSetup
      ? "a branch from here skips the rest of the setup"
      : "any change here starts a new branch"
    say("back at \(clockText(timeline.now)); \(outlook)")
  }

  /// The program was still making the cluster and applying what runs on it. Just before a change at
  /// the first moment all of that is done.
  var isInSetup: Bool {
    openedAt.map { timeline.now + .microseconds(1) < $0 } ?? false
  }

  mutating func mark(_ name: String) {
    let text = name.isEmpty ? "mark \(bookmarks.count + 1)" : name
    let branch = timeline.branchID
    bookmarks.removeAll { $0.at == timeline.now && $0.branch == branch }
    bookmarks.append(Bookmark(at: timeline.now, name: text, branch: branch))
    bookmarks.sort { ($0.at, $0.branch) < ($1.at, $1.branch) }
    say("\(text) at \(clockText(timeline.now)); press ' to list bookmarks")
  }

  /// Those of the branch that is shown, and of the past it shares with others.
  package var bookmarksHere: [Bookmark] {
    // Asked for in every picture, and the branches' inputs are long.
    guard !bookmarks.isEmpty else { return [] }
    let shared = sharedPast
    return bookmarks.filter { mark in shared[mark.branch].map { mark.at <= $0 } ?? false }
  }

  /// How far each branch is the past of the one that is shown; that one itself for ever.
  private var sharedPast: [BranchID: Tick] {
    let branches = timeline.branches
    var shared: [BranchID: Tick] = [:]
    var limit = Tick.distantFuture
    var next = branches.first { $0.isCurrent }
    while let branch = next {
      shared[branch.id] = limit
      limit = min(limit, branch.forkedAt)
      next = branches.first { $0.id == branch.parent }
    }
    return shared
  }

  /// To a moment of another branch.
  mutating func jump(to tick: Tick, in branch: BranchID) {
    switchBranch(branch)
    if timeline.branchID == branch { jump(to: tick) }
  }
}

extension ClusterSession {
  /// To just before the last change of a leader or of what people did, or to the next. Back into
  /// the program's own set-up only for who insists: another branch from there lacks part of it.
  mutating func jumpToChange(isForward: Bool, entersSetup: Bool = false) {
    let found = track.turn(from: timeline.now, isForward: isForward)
    if isForward, timeline.isInPast, found.map({ $0 > timeline.end }) ?? true {
      jump(to: timeline.end)
      return say("advancing to the end of this branch")
    }
    if !isForward, !entersSetup, !isInSetup, let opened = openedAt,
      found.map({ $0 < opened }) ?? true
    {
      if timeline.now > opened { jump(to: opened) }
      emit(.reachedSetup)
      return say("the setup ends here; press [ again to rewind into it")
    }
    guard let found else {
      return say(
        isForward ? "no later change; press N to run to the next one" : "no earlier change")
    }
    jump(to: isForward ? found : found - .microseconds(1))
  }
}

/// A moment to come back to.
package struct Bookmark: Sendable, Hashable {
  package let at: Tick
  package let name: String
  /// The branch it was made in.
  package let branch: BranchID
}
