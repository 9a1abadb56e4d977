import Basics
import Inspection

/// What the map points at: who acts, and what it sends along which wires.
struct MapAction {
  let actors: [ProcessID]
  /// Empty for a step, whose way the drawing shows by itself.
  var hops: [RequestSteps.Hop] = []
  let words: String
  var isFailure: Bool = false
}

extension MapAction {
  /// Nil for a fault, which no component causes.
  init?(_ step: Step, in cluster: ClusterView) {
    switch step.kind {
    case .injectsFault, .heals, .powersOn: return nil
    default: break
    }
    let host =
      step.role == nil ? cluster.hosts.first { $0.role == .laptop } : cluster.host(named: step.host)
    guard let host, let actor = cluster.process(step.role ?? .user, on: host.id) else { return nil }
    self.init(actors: [actor.id], words: step.action.text)
  }
}
