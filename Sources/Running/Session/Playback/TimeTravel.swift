import Basics
import Branching
import Engine
import Inspection
import SessionInterface

/// Jumps in time. A backward jump is immediate; a forward jump simulates at full speed.
extension ClusterSession {
  mutating func jump(to tick: Tick) {
    guard !isBooting else { return sayBooting() }
    if tick < timeline.now { goBack(to: tick) } else { startSeek(.time(tick)) }
  }

  mutating func goBack(to tick: Tick) {
    Playhead.jump(to: .time(tick), in: &self)
    reportRewind()
  }

  /// Reports the time after a rewind, and that a change starts a branch. A branch started during
  /// the setup skips the rest of the setup.
  mutating func reportRewind() {
    let consequence: String =
      opening.includes(timeline.now)
      ? "a branch from here skips the rest of the setup"
      : "any change here starts a new branch"
    say("back at \(clockText(timeline.now)); \(consequence)")
  }

  mutating func mark(_ name: String) {
    let text = history.mark(name, in: timeline)
    let label = name.isEmpty ? text : "marked \"\(name)\""
    say("\(label) at \(clockText(timeline.now)); press ' to list bookmarks")
  }

  mutating func jump(to tick: Tick, in branch: BranchID) {
    switchBranch(branch)
    if timeline.branchID == branch { jump(to: tick) }
  }
}

extension ClusterSession {
  /// Jumps to the next leader change or user action, or to just before the previous one. Rewinding
  /// into the setup requires `entersSetup`, because a branch from there skips part of the setup.
  mutating func jumpToChange(isForward: Bool, entersSetup: Bool = false) {
    let found = history.track.turningPoint(from: timeline.now, isForward: isForward)
    if isForward, timeline.isInPast, found.map({ $0 > timeline.end }) ?? true {
      jump(to: timeline.end)
      return say("advancing to the end of this branch")
    }
    if !isForward, !entersSetup, !opening.includes(timeline.now), let opened = openedAt,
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
