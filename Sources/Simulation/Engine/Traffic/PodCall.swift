import Basics
import ContainerModel
import KubeAPI

/// The latest call from one pod to one destination.
package struct PodCall: Sendable {
  package let pod: ObjectKey
  package let destination: String
  /// Nil if it succeeded.
  package let error: String?
  package let at: Tick
  /// The time since the one before, if that failed too.
  package let interval: Span?
  /// Nil for a call of kubectl's, which cannot be made again.
  fileprivate let request: NetworkRequest?
  /// The user typed it in the pod, so it says nothing about the pod's own programs.
  package let isTyped: Bool

  fileprivate static let limit: Int = 128

  /// Whether it had no bearer token, so that an API server takes it for `system:anonymous`.
  package var isAnonymous: Bool { request != nil && request?.bearerToken == nil }
}

extension World {
  mutating func noteResponse(
    _ response: NetworkResponse, to request: NetworkRequest, from pod: ObjectKey
  ) {
    noteCall(
      from: pod, to: request.destination, error: response.failure, request, isTyped: request.isTyped
    )
  }

  /// Notes how kubectl in a pod has fared. Only a failure is worth a new entry.
  package mutating func noteAPICall(from pod: ObjectKey, error: String?, isTyped: Bool) {
    let destination = "kubernetes.default:443"
    let isKnown = calls.contains { $0.pod == pod && $0.destination == destination }
    guard error != nil || isKnown else { return }
    noteCall(from: pod, to: destination, error: error, nil, isTyped: isTyped)
  }

  private mutating func noteCall(
    from pod: ObjectKey, to destination: String, error: String?, _ request: NetworkRequest?,
    isTyped: Bool
  ) {
    let known = calls.firstIndex { $0.pod == pod && $0.destination == destination }
    let last = known.map { calls.remove(at: $0) }
    if calls.count == PodCall.limit { calls.remove(at: calls.firstIndex { $0.error == nil } ?? 0) }
    calls.append(
      PodCall(
        pod: pod, destination: destination, error: error, at: now,
        interval: last.flatMap { $0.error == nil ? nil : now - $0.at }, request: request,
        isTyped: isTyped))
  }

  /// Whether a call has failed, and the same call would fail now. A client that keeps trying shows
  /// that by itself. For any other, a copy of the world makes the call again.
  package func isFailing(_ call: PodCall) -> Bool {
    guard call.error != nil, let pod = object(.pod, call.pod)?.pod,
      pod.metadata.deletionTimestamp == nil, [.pending, .running].contains(pod.status.phase),
      let host = host(named: pod.spec.nodeName), host.isPowered
    else { return false }
    if let interval = call.interval { return now - call.at < interval * 3 + .seconds(10) }
    guard !call.isTyped, let request = call.request else { return false }
    var copy = self
    let source = TrafficSource(host: host.id, pod: call.pod)
    return copy.answer(request, from: source, ip: pod.status.podIP, cause: .none).failure
      != nil
  }
}

extension NetworkRequest {
  var bearerToken: String? {
    let words = (headers["authorization"] ?? "").split(separator: " ")
    guard words.count == 2, words[0].lowercased() == "bearer" else { return nil }
    return String(words[1])
  }
}
