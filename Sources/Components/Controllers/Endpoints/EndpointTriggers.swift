import Basics
import KubeAPI

/// Computes the last-change-trigger-time annotation of a Service's slices (`TriggerTimeTracker`).
/// kube-proxy measures `network_programming_duration` from that time.
struct EndpointTriggers: Sendable {
  static let annotation = "endpoints.kubernetes.io/last-change-trigger-time"

  /// When a pod's readiness last changed.
  struct PodChange: Sendable {
    var name: String
    var at: Timestamp

    init?(_ pod: Pod) {
      guard let time: Timestamp = pod.status.conditions["Ready"]?.lastTransitionTime else {
        return nil
      }
      (name, at) = (pod.metadata.name, time)
    }
  }

  private struct Seen: Sendable {
    var created: Timestamp?
    /// Sorted by name.
    var pods: [PodChange]
  }

  /// What the last sync of each service saw.
  private var seen = LookupTable<ObjectKey, Seen>()

  /// The time of the earliest change since the last sync; nil if no change has a time. `pods` must
  /// be sorted by name.
  mutating func first(of service: Service, _ pods: [PodChange]) -> Timestamp? {
    let created = service.metadata.creationTimestamp
    let before = seen[service.key]
    seen[service.key] = Seen(created: created, pods: pods)
    guard let before else { return created }
    // A different creation time means that the Service was recreated.
    var first = created == before.created ? nil : created
    var at = 0
    for pod in pods {
      while at < before.pods.count, before.pods[at].name < pod.name { at += 1 }
      let isKnown = at < before.pods.count && before.pods[at].name == pod.name
      if isKnown, pod.at <= before.pods[at].at { continue }
      first = min(first ?? pod.at, pod.at)
    }
    return first
  }

  mutating func forget(_ service: ObjectKey) { seen.removeValue(forKey: service) }

  func digest(into digest: inout Digest) {
    digest.combine(table: seen) { $0.combine($1.pods.count) }
  }
}
