import Basics
import Branching
import Engine
import Inspection
import Scenarios
import SessionInterface
import StoryPlayback

/// Inputs, and the branches that they start.
extension ClusterSession {
  /// Applies an input and shows `said` as a notice. An input in the past starts a new branch.
  mutating func give(_ input: Input, said: String) {
    let before = timeline.branchID
    do throws(FaultProblem) {
      try playhead.apply(input)
      // A process that is resumed handles its backlog at once, which is no jump of the clock.
      if playhead.timeline.branchID == before {
        story.observe(playhead.timeline, after: .toldMove)
      }
      emit(.worldChanged)
      say(timeline.branchID == before ? said : "\(said); \(branchingNotice)", .changed)
    } catch {
      emit(.refused(error.message))
    }
  }

  /// What to say when a change in the past has started the current branch.
  var branchingNotice: String {
    "started \(timeline.branch.name); press B for the earlier future"
  }

  mutating func switchBranch(_ id: BranchID) {
    // What was undone comes back as it was left.
    guard let branch = timeline.branches.first(where: { $0.id == id }) else {
      return say("that branch no longer exists", .warn)
    }
    let moment = branch.isUndone ? .distantFuture : destination
    guard Playhead.jump(to: .branch(id, at: moment), in: &self) else { return }
    if let undone = branch.undone {
      opening.resumeGuide(of: id)
      emit(.redid("Redone: " + undone))
      return say("Redone: \(undone). The clock is at \(clockText(timeline.now))", .changed)
    }
    say("\(timeline.branch.name) at \(clockText(timeline.now))", .changed)
  }

  mutating func renameBranch(_ name: String) {
    playhead.renameBranch(to: name)
    say("branch renamed to \(name)")
  }

  /// Replays the inputs on a new branch with the other etcd topology (stacked or external), and compares
  /// the two.
  mutating func changeTopology(_ name: String) {
    guard let topology = ClusterSpec.EtcdTopology(rawValue: name) else {
      return say("topology stacked or topology external", .warn)
    }
    if let setup, setup.stage != .done { return sayBooting() }
    let notice = "doing the same with \(name) etcd"
    guard !isOnItsWay(to: topology) else { return say(notice, .changed) }
    if deferUntilArrival(.changeTopology(name)) { return }
    guard let replay = TopologyReplay(of: timeline, on: topology) else {
      return say("etcd is already \(name)", .warn)
    }
    Playhead.hold(in: &self)
    clock.begin(.topology(replay))
    say(notice, .changed)
  }

  /// Whether such a branch is being made, or is catching up for its comparison.
  private func isOnItsWay(to topology: ClusterSpec.EtcdTopology) -> Bool {
    let isCurrent = topology == timeline.world.spec.etcd
    return switch seek {
    case .topology?: !isCurrent
    case .time(_, then: .compareBranches?)?: isCurrent
    default: false
    }
  }

  mutating func continueTopologyReplay(_ hasTime: () -> Bool) {
    guard case .topology(var replay) = seek else { return }
    // Drop the other reference, so that mutation does not copy its world.
    clock.endSeek()
    guard replay.run(while: hasTime) else { return clock.begin(.topology(replay)) }
    let original = timeline.branchID
    Playhead.jump(to: .otherTopology(replay), in: &self)
    history.note(replay.caveats, of: timeline.branchID)
    clock.begin(.time(timeline.end, then: .compareBranches(original, timeline.branchID)))
  }
}
