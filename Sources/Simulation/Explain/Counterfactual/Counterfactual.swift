import Basics
import Branching
import Engine
import KubeAPI

/// Plays a timeline's inputs again on an earlier copy of its world, without some of them.
package struct Counterfactual {
  private let timeline: Timeline
  /// Places in the timeline's inputs.
  private let omitted: Set<Int>

  package init(_ timeline: Timeline, omitting omitted: Set<Int>) {
    self.timeline = timeline
    self.omitted = omitted
  }

  /// - Parameters:
  ///   - first: the place of the first input that the world has not had.
  ///   - isExact: whether the world is still that of the timeline. Until the first omission, each
  ///     input then keeps its place among the deliveries. After that, only its time counts.
  ///   - advance: runs the world to a time. The replay ends when that returns false.
  @discardableResult
  package func play(
    on world: inout World, from first: Int, until end: Tick, isExact: Bool = false,
    advance: (inout World, Tick) -> Bool
  ) -> Bool {
    var isExact = isExact
    var rerun = Rerun(world, inputs: timeline.inputs[first..<timeline.seen])
    defer { world = rerun.world }
    while let next = rerun.nextInput, next.at <= end {
      if isExact {
        rerun.world.advance(to: next)
      } else if !advance(&rerun.world, next.at) {
        return false
      }
      let isOmitted = omitted.contains(rerun.given)
      if isOmitted { isExact = false }
      rerun.giveInputNow { Self.standIn(for: $0, isOmitted: isOmitted, isExact: isExact) }
    }
    return advance(&rerun.world, end)
  }

  private static func standIn(for input: Input, isOmitted: Bool, isExact: Bool) -> Input? {
    guard case .request(let request) = input else { return isOmitted ? nil : input }
    // Later inputs name terminals by the number of their request, so the count must stay.
    if isOmitted { return .request(.harmless) }
    return isExact ? input : .request(request.unconditional)
  }
}

extension APIRequest {
  package static let harmless: APIRequest = APIRequest(.get, .namespace, name: "default")
}
