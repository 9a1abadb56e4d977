import Engine
import Inspection
import KubeAPI

/// How many of a hundred requests to a Service or an Ingress succeed, at one instant.
public struct TrafficPredicate: Sendable {
  public var probe: TrafficProbe
  public var succeeding: ClosedRange<Int>

  static let requests = 100
}

extension TrafficPredicate {
  var text: String {
    let (lowest, highest) = (succeeding.lowerBound, succeeding.upperBound)
    let more = highest == Self.requests ? "\(lowest) or more" : "\(lowest) to \(highest)"
    let wanted = lowest == highest ? "\(lowest)" : more
    return "of \(Self.requests) requests to \(probe.text) \(wanted) succeed"
  }

  func evaluate(_ world: World) -> Finding {
    guard let sample = world.traffic(of: [probe], requests: Self.requests).first, sample.total > 0
    else {
      guard probe.target.kind == .service else { return Finding(false, "there is no such ingress") }
      if let client: ObjectKey = probe.client, world.source(in: client) == nil {
        return Finding(false, "there is no running pod \(client.text)")
      }
      return Finding(false, "nobody can ask: there is no such service, or it has no cluster IP")
    }
    let failure = sample.mainFailure.map { ", others: \($0.words)" } ?? ""
    return Finding(
      succeeding.contains(sample.succeeded), "\(sample.succeeded) succeed" + failure)
  }
}
