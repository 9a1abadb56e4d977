import Basics
import Engine

/// Passes the requests of outside clients to a session, and its answers back.
public protocol SessionGateway {
  /// Gives the world what was asked since the last call; true where there was something.
  @discardableResult
  mutating func takeIn(_ timeline: inout Engine.Timeline) -> Bool
  /// Takes the world's answers; true where there was one.
  @discardableResult
  mutating func handOut(_ timeline: inout Engine.Timeline) -> Bool
  /// The same once it is worth waking those who wait. True where it did.
  mutating func handOutMany(_ timeline: inout Engine.Timeline) -> Bool
  /// Whether an answer is waited for that time may bring.
  func isWaiting(at now: Tick) -> Bool
  /// The end of the visit: what is under way is refused.
  mutating func shut()
}

extension ClusterSession {
  /// Gives the world what was asked from outside; true while somebody waits for an answer.
  package mutating func admit(_ gateway: inout (any SessionGateway)?) -> Bool {
    hasGateway = gateway != nil
    gateway?.takeIn(&timeline)
    return gateway?.isWaiting(at: timeline.now) ?? false
  }

  /// Hands out answers. While nothing runs, a question takes only as much virtual time as its answer
  /// needs.
  package mutating func answer(_ gateway: inout (any SessionGateway)?, _ hasTime: () -> Bool) {
    guard var taken = gateway else { return }
    gateway = nil
    let before = timeline.now
    taken.handOut(&timeline)
    while !isBusy, taken.isWaiting(at: timeline.now), hasTime() {
      timeline.step(through: timeline.now + .seconds(1))
      noteSecond()
      if taken.handOutMany(&timeline) { taken.takeIn(&timeline) }
    }
    gateway = taken
    if timeline.now != before { pump() }
  }
}
