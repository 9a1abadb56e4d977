import Basics
import Engine
import KubeAPI

/// The results of sample requests to each Service and Ingress, per virtual second of one branch.
package struct TrafficHistory: Sendable {
  /// The number of requests per service per second.
  package static let requests = 20
  /// The number of seconds in a graph, enough for a wide screen.
  private static let window: UInt64 = 480
  /// The maximum number of runs per service: an hour, even if every second differs.
  private static let limit = 3600

  /// Consecutive seconds with the same sample (run-length encoding).
  private struct Run: Sendable {
    var seconds: ClosedRange<UInt64>
    let sample: TrafficSample
  }

  private var runs: [ObjectReference: [Run]] = [:]

  private(set) var hasNoFailure: Bool = true

  /// Samples the current second, which must be later than all earlier samples.
  package mutating func sample(_ world: World, services: [ObjectReference]) {
    let second = world.now.second
    let facts = ClusterFacts(world)
    let samples = services.map { TrafficSample(facts.requests(toRow: $0), of: Self.requests) }
    hasNoFailure = samples.allSatisfy { $0.failed == 0 }
    for (key, sample) in zip(services, samples) {
      Self.add(sample, at: second, to: &runs[key, default: []])
    }
  }

  /// Takes the previous second's samples for this one too.
  mutating func repeatLast(at second: UInt64) {
    for index in runs.values.indices {
      guard let last = runs.values[index].last, last.seconds.upperBound + 1 == second else {
        continue
      }
      Self.add(last.sample, at: second, to: &runs.values[index])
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

  /// One value per second of the window that ends at `now`; 0 for seconds without a sample.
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

extension TrafficSample {
  /// So many requests, which fare as the share says. Any loss costs at least one.
  fileprivate init(_ reach: Reach?, of count: Int) {
    self.init()
    guard let reach else { return }
    succeeded = reach.percent * count / 100
    if let failure = reach.failure { failures[Int(failure.rawValue)] = count - succeeded }
  }
}
