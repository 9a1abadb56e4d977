import Basics
import Branching
import Engine
import Lessons

extension ClusterSession {
  /// Sends the move's requests, and lets its time pass, so that the next piece of work is known.
  mutating func make(_ move: Move) {
    let before = timeline.branchID
    do throws(FaultProblem) {
      for request in move.requests { try timeline.apply(.request(request)) }
    } catch {
      return emit(.refused(error.message))
    }
    timeline.advance(to: timeline.now + move.duration)
    pump()
    emit(.worldChanged)
    if timeline.branchID != before { say("started \(timeline.branch.name) (B)", .changed) }
  }
}
