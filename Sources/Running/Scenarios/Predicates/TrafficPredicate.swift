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
    let more =
      highest == Self.requests
      ? "at least \(lowest)" : lowest == 0 ? "at most \(highest)" : "\(lowest) to \(highest)"
    return
      "\(lowest == highest ? "\(lowest)" : more) of \(Self.requests) requests to \(probe.text) succeed"
  }

  func evaluate(_ world: World) -> Finding {
    guard let sample = world.traffic(of: [probe], requests: Self.requests).first, sample.total > 0
    else {
      guard probe.target.kind == .service else {
        return Finding(false, "there is no such \(probe.target.kind.singular)")
      }
      if let client: ObjectKey = probe.client, world.source(in: client) == nil {
        return Finding(false, "there is no running pod \(client.text)")
      }
      let name = probe.target.key.name
      return Finding(
        false,
        world.object(.service, probe.target.key) == nil
          ? "there is no service \(name)"
          : "service \(name) has no cluster IP, or no node could call it")
    }
    let failure = sample.mainFailure.map { " (the rest: \($0.words))" } ?? ""
    return Finding(
      succeeding.contains(sample.succeeded),
      "\(sample.succeeded) of \(sample.total) succeed" + failure)
  }
}
