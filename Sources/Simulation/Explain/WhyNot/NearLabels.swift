import Basics
import Engine
import KubeAPI

/// Finds the pod labels closest to a selector that matches nothing. The cause is usually a typo.
struct NearLabels {
  let selector: StringMap

  /// Labels that are added automatically, for the ReplicaSet and for the pod's location.
  private static let given = [
    PodTemplateSpec.hashLabel, "topology.kubernetes.io/region", "topology.kubernetes.io/zone",
  ]

  private struct Group {
    /// Excludes the automatic labels.
    let labels: StringMap
    let distance: Int
    let first: String
    var count: Int
  }

  /// One line per distinct set of labels, closest first: `app=hello: hello-7d9f-x2x4b and 2 more`.
  func lines(_ pods: [Pod], limit: Int) -> [String] {
    var groups: [Group] = []
    var places = LookupTable<StringMap, Int>()
    for pod in pods {
      var labels = pod.metadata.labels
      for given in Self.given { labels[given] = nil }
      if let at = places[labels] {
        groups[at].count += 1
        continue
      }
      places[labels] = groups.count
      groups.append(
        Group(
          labels: labels, distance: distance(to: labels), first: pod.metadata.name, count: 1))
    }
    let order = groups.indices.sorted { (groups[$0].distance, $0) < (groups[$1].distance, $1) }
    return order.prefix(limit).map { at in
      let group = groups[at]
      let names = group.first + (group.count > 1 ? " and \(group.count - 1) more" : "")
      return "\(group.labels.isEmpty ? "no labels" : group.labels.text): \(names)"
    }
  }

  /// A missing key counts as more distant than any wrong value, since values have at most 63
  /// characters.
  private func distance(to labels: StringMap) -> Int {
    selector.entries.reduce(0) { sum, wanted in
      if let value = labels[wanted.key] { return sum + value.editDistance(to: wanted.value) }
      let others = labels.entries.map { label in
        label.key.editDistance(to: wanted.key) + label.value.editDistance(to: wanted.value)
      }
      return sum + 64 + min(others.min() ?? 64, 64)
    }
  }
}

extension StringMap {
  /// As `kubectl` writes labels: `app=web,tier=front`.
  package var text: String { entries.map { "\($0.key)=\($0.value)" }.joined(separator: ",") }
}
