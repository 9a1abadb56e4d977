import KubeAPI

/// `matchLabelKeys` and `mismatchLabelKeys`: a pod means, or does not mean, those that have the same
/// value as itself, as the pods of one revision have one `pod-template-hash`.
extension Pod {
  /// Makes the selectors that have such keys say so in full, for the scheduler reads nothing but
  /// selectors (`mutatePodAffinity`, `mutateTopologySpreadConstraints`).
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
  /// The selector with one more requirement for each of `keys` that `labels` have.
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
