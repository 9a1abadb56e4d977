import Basics
import KubeAPI

/// Since when the changes are known that a service's slices are written for: what their annotation
/// says, from which kube-proxy's `network_programming_duration` is measured (`TriggerTimeTracker`).
struct EndpointTriggers: Sendable {
  static let annotation = "endpoints.kubernetes.io/last-change-trigger-time"

  /// When a pod became ready, or ceased to be.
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
    /// In the order of their names.
    var pods: [PodChange]
  }

  /// What the last sync of each service saw.
  private var seen = LookupTable<ObjectKey, Seen>()

  /// The first of the changes since the last sync; nil where none of them has a time. `pods` are the
  /// service's in the order of their names.
  mutating func first(of service: Service, _ pods: [PodChange]) -> Timestamp? {
    let created = service.metadata.creationTimestamp
    let before = seen[service.key]
    seen[service.key] = Seen(created: created, pods: pods)
    guard let before else { return created }
    // A service of the same name that was made anew.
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
}
