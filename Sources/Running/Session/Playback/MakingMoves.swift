import Basics
import Branching
import Engine
import Inspection
import Lessons
import SessionInterface

/// The user's moves in a component's place, and the time that passes between them.
extension ClusterSession {
  /// The cluster shows what a wrong move leads to within this time.
  private static let consequenceTime: TimeSpan = .seconds(3)
  /// No change takes longer to make work for a role. The slowest is a node's silence.
  private static let longestWaitForWork: TimeSpan = .seconds(30)

  /// Sends the move's requests, and lets its time pass, so that the next piece of work is known.
  mutating func make(_ move: Move, isMistake: Bool) {
    let before = timeline.branchID
    do throws(FaultProblem) {
      for request in move.requests { try playhead.apply(.request(request)) }
    } catch {
      return emit(.refused(error.message))
    }
    let span = move.duration + (isMistake ? Self.consequenceTime : .zero)
    Playhead.move(.to(timeline.now + span), in: &self)
    roleWork.acceptInputs(of: timeline)
    emit(.worldChanged)
    if timeline.branchID != before, lesson == nil {
      say(branchingNotice, .changed)
    }
  }

  /// After a change to the paused cluster, lets time pass until the role has work, if it ever does.
  mutating func awaitWork() {
    guard let role = timeline.world.playedRoles.last, !isBusy, !timeline.isInPast, hasScreen else {
      return
    }
    guard roleWork.takeChange(of: timeline) else { return }
    var copy = timeline.world
    var stride = TimeSpan.milliseconds(50)
    while Duty.next(for: role, in: copy, nodes: copy.observe().nodes).isIdle {
      guard copy.now < timeline.now + Self.longestWaitForWork else { return }
      copy.advance(to: copy.now + stride)
      stride = min(stride + stride, .seconds(1))
    }
    guard copy.now > timeline.now else { return }
    Playhead.move(.to(copy.now), in: &self)
    emit(.worldChanged)
  }
}
