import Basics
import ControllerRuntime
import KubeAPI

/// The selectors of services and of the controllers that own pods. The default topology spread
/// constraints use them (`helper.DefaultSelector`).
struct OwnerTable: Sendable {
  /// Identifies a ReplicationController, ReplicaSet or StatefulSet.
  struct Key: Hashable, Sendable {
    var apiVersion: String
    var kind: String
    var namespace: String
    var name: String
  }

  private var services = LookupTable<ObjectKey, LabelSelector>()
  private var servicesBySelector: LabelIndex = LabelIndex()
  private var controllers = LookupTable<Key, LabelSelector>()

  init() {}

  mutating func setService(_ service: Service) {
    removeService(service.key)
    // A service without a selector selects nothing, not everything.
    guard !service.spec.selector.isEmpty else { return }
    let (key, selector) = (service.key, LabelSelector(matchLabels: service.spec.selector))
    services[key] = selector
    servicesBySelector.set(key.name, in: key.namespace, selector: selector, isPresent: true)
  }

  mutating func removeService(_ key: ObjectKey) {
    guard let selector = services.removeValue(forKey: key) else { return }
    servicesBySelector.set(key.name, in: key.namespace, selector: selector, isPresent: false)
  }

  mutating func setController(_ key: Key, _ selector: LabelSelector?) {
    controllers[key] = selector
  }

  /// The combined selector of the pod's services and controller; empty if it has none.
  func selector(for pod: Pod) -> LabelSelector {
    let metadata = pod.metadata
    var result = LabelSelector()
    for name in servicesBySelector.candidates(selecting: metadata.labels, in: metadata.namespace) {
      guard let selector = services[ObjectKey(namespace: metadata.namespace, name: name)],
        selector.matches(metadata.labels)
      else { continue }
      result.matchLabels.merge(selector.matchLabels)
    }
    guard let owner = metadata.controller else { return result }
    let key = Key(
      apiVersion: owner.apiVersion, kind: owner.kind, namespace: metadata.namespace,
      name: owner.name)
    guard let other = controllers[key] else { return result }
    // Append instead of merging, so that a conflicting label of the owner cannot overwrite a
    // service's.
    for label in other.matchLabels.entries {
      result.matchExpressions.append(
        SelectorRequirement(key: label.key, operatorName: "In", values: [label.value]))
    }
    result.matchExpressions += other.matchExpressions
    return result
  }
}
