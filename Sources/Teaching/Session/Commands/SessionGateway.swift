import Basics
import Engine

extension ClusterSession {
  /// Gives the world what was asked from outside; true while clients are active.
  /// During the boot, requests stay queued.
  package mutating func admit(_ gateway: inout (any ClientGateway)?) -> Bool {
    hasGateway = gateway != nil
    guard !isBooting else { return false }
    return gateway?.receiveRequests(&timeline) == true
      || gateway?.isWaiting(at: timeline.now) == true
  }

  /// Hands out answers. While nothing runs, a question takes only as much virtual time as its answer
  /// needs.
  package mutating func answer(_ gateway: inout (any ClientGateway)?, _ hasTime: () -> Bool) {
    guard !isBooting, var taken = gateway else { return }
    gateway = nil
    let before = timeline.now
    taken.receiveRequests(&timeline)
    taken.sendResponses(&timeline)
    while !isBusy, taken.isWaiting(at: timeline.now), hasTime() {
      timeline.step(through: timeline.now + .seconds(1))
      noteSecond()
      if taken.sendResponses(&timeline) { taken.receiveRequests(&timeline) }
    }
    clients = taken.clients
    gateway = taken
    if timeline.now != before { pump() }
  }
}
