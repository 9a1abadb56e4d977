import Basics
import Engine

extension ClusterSession {
  /// Applies external clients' requests to the world, and returns true while clients are active.
  /// During the boot, requests stay queued.
  package mutating func admit(_ gateway: inout (any ClientGateway)?) -> Bool {
    hasGateway = gateway != nil
    guard !isBooting else { return false }
    return gateway?.receiveRequests(&timeline) == true
      || gateway?.isWaiting(at: timeline.now) == true
  }

  /// Sends responses to external clients. While paused, advances virtual time only as far as the
  /// pending requests need.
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
