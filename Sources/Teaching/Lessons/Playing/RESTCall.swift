import Branching
import Story

/// A call to the API server, as far as one of its hops.
package struct RESTCall: Sendable {
  /// What the API server does with a write before it stores it.
  package static let checks: [SlowMotion.Stage] = [
    .authentication, .authorization, .admission, .validation,
  ]

  /// `POST /api/v1/namespaces/default/pods`.
  package let request: String
  /// For each check that it has met, whether it has passed.
  package private(set) var verdicts: [SlowMotion.Stage: Bool] = [:]
  /// Nil until it has come.
  package let answer: (status: String, isRefusal: Bool)?

  /// Nil unless the motion is that of a request.
  init?(_ motion: SlowMotion, through stage: SlowMotion.Stage) {
    let hops = motion.hops.flatMap { $0.details + [$0] }
    guard let sending = hops.first(where: { $0.stage == .client }) else { return nil }
    request = String(sending.summary.trimmingPrefix("sends "))
    let response = stage == .response ? hops.last { $0.stage == .response } : nil
    answer = response.map { ($0.messages.first?.label.first ?? $0.summary, $0.isFailure) }
    let last = Self.checks.firstIndex(of: stage) ?? (stage == .client ? -1 : Self.checks.count)
    for hop in hops where Self.checks.prefix(last + 1).contains(hop.stage) {
      verdicts[hop.stage] = !hop.isFailure
    }
  }

  /// The last call that these inputs have made, with its answer.
  package init?(among inputs: Range<Int>, of timeline: Timeline) {
    guard let motion = SlowMotion(.inputs(inputs), in: timeline) else { return nil }
    self.init(motion, through: .response)
  }
}
