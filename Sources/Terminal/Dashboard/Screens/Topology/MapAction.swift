import Basics
import Inspection

/// A step of a request, as the map shows it: who acts, and what it sends along which wires.
struct MapAction {
  let actors: [ProcessID]
  let hops: [RequestSteps.Hop]
  let words: String
  let isFailure: Bool
}
