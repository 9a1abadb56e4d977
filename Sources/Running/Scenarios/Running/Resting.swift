import Basics
import Engine

extension World {
  /// Advances until the cluster has converged, or has stopped changing short of that.
  package mutating func comeToRest(isCancelled: () -> Bool = { false }) {
    let deadline = now + .minutes(30)
    while now < deadline, !isCancelled() {
      let quiet = now - lastWorkAt
      if quiet >= .minutes(3) || quiet >= Convergence.quietSpan && convergence().isConverged {
        return
      }
      advance(to: now + .seconds(5))
    }
  }
}
