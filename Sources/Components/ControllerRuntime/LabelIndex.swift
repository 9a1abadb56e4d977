import KubeAPI
import PersistentCollections

/// Finds the names of the objects that may match a selector, or that may select some labels, without walking
/// their namespace. The caller still checks each candidate.
package struct LabelIndex: Sendable {
  package typealias Members = PersistentMap<String, Bool>

  private struct Label: Comparable, Sendable {
    let namespace: String
    let key: String
    let value: String

    static func < (a: Label, b: Label) -> Bool {
      if a.value != b.value { return a.value < b.value }
      return a.key == b.key ? a.namespace < b.namespace : a.key < b.key
    }
  }

  private var members: PersistentMap<Label, Members> = PersistentMap()

  package init() {}

  private mutating func set(_ member: String, _ label: Label, isPresent: Bool) {
    if isPresent {
      members[label, default: Members()][member] = true
    } else {
      members.modify(label) { $0[member] = nil }
      if members[label]?.isEmpty == true { members[label] = nil }
    }
  }

  // MARK: Members that have labels

  package mutating func set(
    _ member: String, in namespace: String, label: StringMap.Entry, isPresent: Bool
  ) {
    set(
      member, Label(namespace: namespace, key: label.key, value: label.value), isPresent: isPresent)
  }

  /// The members with the rarest of the labels that `selector` requires; nil if it requires none.
  package func candidates(for selector: LabelSelector, in namespace: String) -> Members? {
    selector.requiredLabels
      .map { members[Label(namespace: namespace, key: $0.key, value: $0.value)] ?? Members() }
      .min { $0.count < $1.count }
  }

  // MARK: Members that have a selector

  /// A selector is filed under one label that it requires, or else under the empty label. The last
  /// is used because `app.kubernetes.io/name` sorts after the `component` and `instance` that many
  /// workloads share.
  package mutating func set(
    _ member: String, in namespace: String, selector: LabelSelector, isPresent: Bool
  ) {
    let label = selector.requiredLabels.last
    set(
      member, Label(namespace: namespace, key: label?.key ?? "", value: label?.value ?? ""),
      isPresent: isPresent)
  }

  /// The members whose selectors may match `labels`, in order.
  package func candidates(selecting labels: StringMap, in namespace: String) -> [String] {
    var found: [String] = []
    func add(_ key: String, _ value: String) {
      if let some = members[Label(namespace: namespace, key: key, value: value)] {
        found += some.keys
      }
    }
    if labels[""] != "" { add("", "") }
    for label in labels.entries { add(label.key, label.value) }
    return found.sorted()
  }
}

extension LabelSelector {
  /// Labels that every matching object has.
  package var requiredLabels: [(key: String, value: String)] {
    matchLabels.entries.map { ($0.key, $0.value) }
      + matchExpressions.filter { $0.operatorName == "In" && $0.values.count == 1 }
      .map { ($0.key, $0.values[0]) }
  }
}
