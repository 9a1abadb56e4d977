import Basics
import Engine
import Inspection
import KubeAPI

/// How requests to each Service and Ingress went, for each virtual second of one branch.
package struct TrafficHistory: Sendable {
  /// Requests a second and service.
  package static let requests = 20
  /// Seconds that a graph over a wide screen shows.
  private static let window: UInt64 = 480
  /// Runs kept of a service: an hour in which no second is as the one before.
  private static let limit = 3600

  /// Seconds that went alike, as nearly all do.
  private struct Run: Sendable {
    var seconds: ClosedRange<UInt64>
    let sample: TrafficSample
  }

  private var runs: [ObjectReference: [Run]] = [:]

  /// Tries the requests of the present second, which is later than all that are known.
  package mutating func sample(_ world: World, services: [ObjectReference]) {
    let second = world.now.second
    let probes: [TrafficProbe] = services.map(TrafficProbe.init)
    for (key, sample) in zip(services, world.traffic(of: probes, requests: Self.requests)) {
      Self.add(sample, at: second, to: &runs[key, default: []])
    }
  }

  private static func add(_ sample: TrafficSample, at second: UInt64, to runs: inout [Run]) {
    if let last = runs.last, last.sample == sample, last.seconds.upperBound + 1 == second {
      runs[runs.count - 1].seconds = last.seconds.lowerBound...second
    } else {
      runs.append(Run(seconds: second...second, sample: sample))
      if runs.count > limit { runs.removeFirst(limit / 4) }
    }
  }

  package mutating func forget(after second: UInt64) {
    runs = runs.mapValues { all in
      all.prefix { $0.seconds.lowerBound <= second }
        .map { Run(seconds: $0.seconds.clamped(to: 0...second), sample: $0.sample) }
    }
  }

  /// How it went in the second of `now`; nil where it was not tried.
  package func sample(of service: ObjectReference, at now: Tick) -> TrafficSample? {
    runs(of: service, in: now.second...now.second).first?.sample
  }

  /// A figure for each of the last seconds up to `now`; 0 for those in which nothing was tried.
  package func series(of service: ObjectReference, upTo now: Tick, _ figure: (TrafficSample) -> Int)
    -> [Int]
  {
    let seconds = (now.second - min(now.second, Self.window - 1))...now.second
    var values = [Int](repeating: 0, count: seconds.count)
    for run in runs(of: service, in: seconds) {
      let value = figure(run.sample)
      for second in run.seconds.clamped(to: seconds) {
        values[Int(second - seconds.lowerBound)] = value
      }
    }
    return values
  }

  private func runs(of service: ObjectReference, in seconds: ClosedRange<UInt64>) -> ArraySlice<Run>
  {
    let all = runs[service] ?? []
    let first = all.partitioningIndex { $0.seconds.upperBound >= seconds.lowerBound }
    return all[first...].prefix { $0.seconds.lowerBound <= seconds.upperBound }
  }
}
