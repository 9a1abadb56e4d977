import KubeAPI

/// `matchLabelKeys` and `mismatchLabelKeys` select or exclude pods that share a label value with
/// this pod, such as the same `pod-template-hash`.
extension Pod {
  /// Merges those keys into the label selectors, because the scheduler reads only selectors
  /// (`mutatePodAffinity`, `mutateTopologySpreadConstraints`).
  mutating func mergeLabelKeys() {
    let labels = metadata.labels
    if spec.affinity != nil {
      spec.affinity?.podAffinity?.mergeLabelKeys(labels)
      spec.affinity?.podAntiAffinity?.mergeLabelKeys(labels)
    }
    for (index, constraint) in spec.topologySpreadConstraints.enumerated()
    where !constraint.matchLabelKeys.isEmpty {
      spec.topologySpreadConstraints[index].labelSelector = constraint.labelSelector?.requiring(
        constraint.matchLabelKeys, "In", labels)
    }
  }
}

extension PodAffinity {
  fileprivate mutating func mergeLabelKeys(_ labels: StringMap) {
    for index in required.indices { required[index].mergeLabelKeys(labels) }
    for index in preferred.indices { preferred[index].podAffinityTerm.mergeLabelKeys(labels) }
  }
}

extension PodAffinityTerm {
  fileprivate mutating func mergeLabelKeys(_ labels: StringMap) {
    labelSelector = labelSelector?.requiring(matchLabelKeys, "In", labels)
      .requiring(mismatchLabelKeys, "NotIn", labels)
  }
}

extension LabelSelector {
  /// The selector with an added requirement for each of `keys` that is in `labels`.
  fileprivate func requiring(
    _ keys: [String], _ operatorName: String, _ labels: StringMap
  ) -> LabelSelector {
    var copy = self
    for key in keys {
      guard let value = labels[key] else { continue }
      copy.matchExpressions.append(
        SelectorRequirement(key: key, operatorName: operatorName, values: [value]))
    }
    return copy
  }
}
