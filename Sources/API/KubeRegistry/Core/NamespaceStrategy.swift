import Basics
import KubeAPI

struct NamespaceStrategy: TypedStrategy {
  typealias Object = Namespace

  func applyDefaults(_ namespace: inout Namespace) -> Bool { namespace.applyDefaults() }

  func created(_ object: Namespace, now: Timestamp) -> Namespace? {
    var namespace: Namespace = object
    namespace.status = NamespaceStatus()
    namespace.status.phase = "Active"
    if !namespace.spec.finalizers.contains("kubernetes") {
      namespace.spec.finalizers.append("kubernetes")
    }
    // This label lets selectors match a namespace by name.
    namespace.metadata.labels["kubernetes.io/metadata.name"] = namespace.metadata.name
    return namespace
  }

  func updated(_ object: Namespace, old: Namespace, subresource: APIRequest.Subresource?)
    -> Namespace?
  {
    var namespace: Namespace = object
    if subresource == .status {
      namespace.$spec = old.$spec
      return namespace
    }
    if subresource == .finalize {
      // Only the finalizers are updated.
      var kept: Namespace = old
      kept.spec.finalizers = namespace.spec.finalizers
      kept.metadata.finalizers = namespace.metadata.finalizers
      return kept
    }
    namespace.spec.finalizers = old.spec.finalizers
    namespace.status = old.status
    return namespace
  }

  func cells(_ namespace: Namespace, age: String, now: Timestamp) -> [String] {
    [namespace.metadata.name, namespace.status.phase, age]
  }
}
