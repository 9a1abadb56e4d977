import Basics
import KubeAPI

/// Traces each step back to the user's action at its root.
struct Origins: Sendable {
  private var bySteps: [TraceID: TraceID] = [:]
  /// A story follows a pod to its end, even where the trace shows no cause.
  private var byPods: [ObjectKey: (action: TraceID, at: Tick)] = [:]

  /// After this time, an earlier step about a pod is no longer the cause of a later one.
  static let threadLifetime: Span = .minutes(1)
  private static let mostRemembered: Int = 4_000

  /// The same step, with its `origin`.
  mutating func trace(_ step: Step) -> Step {
    let ofPods = step.pods.compactMap { byPods[$0] }
      .filter { step.at - $0.at < Self.threadLifetime }.map(\.action)
    let ofCause = step.cause.flatMap { bySteps[$0] }
    var traced = step
    traced.origin = step.command ?? step.origin ?? (ofPods + [ofCause].compactMap(\.self)).max()
    if bySteps.count + byPods.count > Self.mostRemembered { self = Origins() }
    bySteps[step.id] = traced.origin
    for pod in step.pods { byPods[pod] = traced.origin.map { ($0, step.at) } }
    return traced
  }
}
