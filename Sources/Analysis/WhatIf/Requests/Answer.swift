import Engine
import Inspection

/// How the requests to one port or route fare at one moment.
struct Answer: Sendable {
  /// The position of the port or route. For a headless Service, 0 stands for its pods' addresses,
  /// and the ports count from 1.
  var part: Int
  /// 100 only if no request fails, and 0 only if all do.
  let percent: Int
  let failure: ConnectionFailure?
  /// Why requests fail.
  let reason: String
  /// Nil unless a Service has several.
  var port: Int32?
  var passesLoadBalancer: Bool = false
}

extension Answer {
  init(_ reach: Reach) {
    self.init(
      part: reach.part, percent: reach.percent, failure: reach.failure,
      reason: reach.percent < 100 ? reach.reason : "", port: reach.port,
      passesLoadBalancer: reach.path == .loadBalancer)
  }

  /// All requests succeed, or all fail.
  init(part: Int, failure: ConnectionFailure?, reason: String) {
    self.init(part: part, percent: failure == nil ? 100 : 0, failure: failure, reason: reason)
  }

  /// For single requests, in which nil stands for a success. Nil if there are none.
  init?(part: Int, results: [ConnectionFailure?], reason: String) {
    let shares = results.map {
      (answer: Answer(part: part, failure: $0, reason: reason), weight: 1)
    }
    self.init(part: part, shares: shares)
  }

  /// For requests that are divided by weight. Nil if there are no shares.
  init?(part: Int, shares: [(answer: Answer, weight: Int)]) {
    guard let worst = shares.map(\.answer).min(by: { $0.percent < $1.percent }) else { return nil }
    let good = shares.reduce(0) { $0 + $1.answer.percent * $1.weight }
    let mean = good / shares.reduce(0) { $0 + $1.weight }
    self.init(
      part: part, percent: good == 0 ? 0 : max(mean, 1), failure: worst.failure,
      reason: worst.reason)
  }
}
