import KubeAPI
import MVCC

/// What a server knows about the kinds that admission and authorization consult.
struct PolicyState: Sendable {
  /// How many entries of `kindsInUse` the server has processed since it started.
  var kindsSeen: Int = 0
  var hasClusterRBAC: Bool = false
  var hasWebhooks: Bool = false
  /// The kinds whose default objects it has yet to create or repair.
  var uncheckedDefaults: [ResourceKind] = []
}

// A real server watches these kinds from the start. Here each is cached once it has had an object, so
// a cluster pays only for the policies that it uses.
extension APIServer {
  static let policyKinds: [ResourceKind] =
    rbacKinds + webhookKinds + [
      .ingressClass, .limitRange, .persistentVolume, .volumeAttachment, .priorityClass,
      .resourceQuota,
      .storageClass,
    ]

  mutating func startPolicyCaches(into effects: inout Effects) {
    for kind in kindsInUse[policy.kindsSeen...] where Self.policyKinds.contains(kind) {
      startCache(kind, into: &effects)
      if kind == .clusterRole || kind == .clusterRoleBinding { policy.hasClusterRBAC = true }
      if Self.webhookKinds.contains(kind) { policy.hasWebhooks = true }
    }
    policy.kindsSeen = kindsInUse.count
  }

  /// False while a kind that is in use is still being listed.
  func hasPolicyCache(_ kind: ResourceKind) -> Bool {
    slots[kind] < 0 || caches[slots[kind]].isReady
  }

  /// The objects of one of `policyKinds`; nil if the request has to wait for them.
  func policies(_ kind: ResourceKind, namespace: String = "") -> [APIObject]? {
    guard slots[kind] >= 0 else { return [] }
    return hasPolicyCache(kind) ? cached(kind, in: namespace) : nil
  }

  func cached(_ kind: ResourceKind, in namespace: String) -> [APIObject] {
    let prefix: Key = StorageKey.prefix(kind, namespace: namespace)
    return objects(kind).range(from: prefix, to: prefix.prefixEnd).map(\.value)
  }
}
