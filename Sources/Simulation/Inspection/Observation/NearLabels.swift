import Basics
import KubeAPI

extension StringMap {

  /// For a selector that matches nothing: each distinct set of the pods' labels, closest first, as in
  /// `app=hello: hello-7d9f-x2x4b and 2 more`. Labels that are added automatically are left out.
  package func nearestLabels(of pods: [Pod]) -> [String] {
    labelGroups(of: pods).prefix(4).map { labels, pods in
      "\(labels.isEmpty ? "no labels" : labels.text): \(pods[0].key.name)"
        + (pods.count > 1 ? " and \(pods.count - 1) more" : "")
    }
  }

  /// The pods by their labels, those closest to this selector first.
  package func labelGroups(of pods: [Pod]) -> [(labels: StringMap, pods: [Pod])] {
    pods.grouped(by: \.metadata.labels.withoutAutomaticLabels)
      .sorted { distance(to: $0.key) < distance(to: $1.key) }.map { ($0.key, $0.members) }
  }

  package var withoutAutomaticLabels: StringMap {
    let automatic = [
      PodTemplateSpec.hashLabel, "topology.kubernetes.io/region", "topology.kubernetes.io/zone",
    ]
    return automatic.reduce(into: self) { $0[$1] = nil }
  }

  /// A missing key is more distant than any wrong value, which has at most 63 characters.
  private func distance(to labels: StringMap) -> Int {
    entries.reduce(0) { sum, wanted in
      if let value = labels[wanted.key] { return sum + value.editDistance(to: wanted.value) }
      let others = labels.entries.map {
        $0.key.editDistance(to: wanted.key) + $0.value.editDistance(to: wanted.value)
      }
      return sum + 64 + Swift.min(others.min() ?? 64, 64)
    }
  }

  /// Whether a selector would match these labels, but for slips.
  package func isNear(_ labels: StringMap) -> Bool {
    entries.allSatisfy { wanted in
      labels.entries.contains {
        $0.key == wanted.key ? $0.value.isNear(wanted.value) : $0.value == wanted.value
      }
    }
  }
}
