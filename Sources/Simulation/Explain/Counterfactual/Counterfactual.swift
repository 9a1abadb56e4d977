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
    for index in first..<timeline.seen where timeline.inputs[index].at <= end {
      let recorded = timeline.inputs[index]
      if isExact {
        world.advance(to: recorded)
      } else if !advance(&world, recorded.at) {
        return false
      }
      let isOmitted = omitted.contains(index)
      if isOmitted { isExact = false }
      switch (recorded.input, isOmitted) {
      // Later inputs name terminals by the number of their request, so the count must stay.
      case (.request, true): _ = try? world.apply(.request(.harmless))
      case (_, true): break
      case (.request(let request), _) where !isExact:
        _ = try? world.apply(.request(request.unconditional))
      case (let input, _): _ = try? world.applyAtomically(input)
      }
    }
    return advance(&world, end)
  }
}

extension APIRequest {
  package static let harmless: APIRequest = APIRequest(.get, .namespace, name: "default")
}
