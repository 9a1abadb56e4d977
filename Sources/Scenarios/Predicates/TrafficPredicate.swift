import Engine
import Inspection
import KubeAPI

/// How many of a hundred requests to a service succeed: of clients on the nodes, at one instant.
public struct TrafficPredicate: Sendable {
  public var service: ObjectKey
  public var succeeding: ClosedRange<Int>

  static let requests = 100
}

extension TrafficPredicate {
  var text: String {
    let (lowest, highest) = (succeeding.lowerBound, succeeding.upperBound)
    let more = highest == Self.requests ? "\(lowest) or more" : "\(lowest) to \(highest)"
    let wanted = lowest == highest ? "\(lowest)" : more
    return "of \(Self.requests) requests to service \(service.text) \(wanted) succeed"
  }

  func evaluate(_ world: World) -> Finding {
    guard let sample = world.traffic(to: [service], requests: Self.requests).first, sample.total > 0
    else {
      return Finding(false, "nobody can ask: there is no such service, or it has no cluster IP")
    }
    let failure = sample.mainFailure.map { ", others: \($0.words)" } ?? ""
    return Finding(
      succeeding.contains(sample.succeeded), "\(sample.succeeded) succeed" + failure)
  }
}
