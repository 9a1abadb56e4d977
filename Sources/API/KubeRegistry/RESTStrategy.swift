import Basics
import KubeAPI

/// The kind-specific behavior of an API server. A strategy depends only on the object; logic that
/// needs cluster state belongs in admission.
public protocol RESTStrategy: Sendable {
  /// The object with its defaults; the same instance if none is missing.
  func defaulted(_ object: APIObject) -> APIObject
  /// Resets the fields that a client may not set on a new object.
  func prepareForCreate(_ object: APIObject, now: Timestamp) -> APIObject
  /// Keeps the fields of `old` that this update may not change, and updates the generation.
  func prepareForUpdate(_ object: APIObject, old: APIObject, subresource: APIRequest.Subresource?)
    -> APIObject
  /// Validates a defaulted object. `old` is nil for a create.
  func validate(_ object: APIObject, old: APIObject?) -> [APIStatus.Cause]
  /// The warnings to return for a valid object.
  func warnings(_ object: APIObject, old: APIObject?) -> [String]
  /// The object with another replica count; nil if the kind cannot be scaled.
  func scaled(_ object: APIObject, to replicas: Int32) -> APIObject?
  /// The cells of each object, one for each of the kind's columns.
  func rows(_ objects: [APIObject], of kind: ResourceKind, now: Timestamp) -> [[String]]
}

extension ResourceKind {
  public var strategy: any RESTStrategy {
    isCustom ? CustomResourceStrategy() : Self.strategies[self]
  }

  /// Built-in kinds that are not listed here use only the rules in `resources.json`.
  private static let strategies: KindTable<any RESTStrategy> = {
    var table: KindTable<any RESTStrategy> = KindTable(repeating: StoredStrategy())
    table[.namespace] = NamespaceStrategy()
    table[.node] = NodeStrategy()
    table[.pod] = PodStrategy()
    table[.service] = ServiceStrategy()
    table[.endpointSlice] = EndpointSliceStrategy()
    table[.endpoints] = EndpointsStrategy()
    table[.ingress] = IngressStrategy()
    table[.networkPolicy] = NetworkPolicyStrategy()
    table[.serviceCIDR] = ServiceCIDRStrategy()
    table[.horizontalPodAutoscaler] = HorizontalPodAutoscalerStrategy()
    table[.configMap] = ConfigMapStrategy()
    table[.secret] = SecretStrategy()
    table[.serviceAccount] = ServiceAccountStrategy()
    for kind in [ResourceKind.role, .clusterRole] { table[kind] = RoleStrategy() }
    for kind in [ResourceKind.roleBinding, .clusterRoleBinding] {
      table[kind] = RoleBindingStrategy()
    }
    table[.resourceQuota] = ResourceQuotaStrategy()
    table[.limitRange] = LimitRangeStrategy()
    table[.priorityClass] = PriorityClassStrategy()
    table[.persistentVolume] = PersistentVolumeStrategy()
    table[.persistentVolumeClaim] = PersistentVolumeClaimStrategy()
    table[.storageClass] = StorageClassStrategy()
    table[.podDisruptionBudget] = PodDisruptionBudgetStrategy()
    table[.event] = EventStrategy()
    table[.lease] = LeaseStrategy()
    table[.deployment] = DeploymentStrategy()
    table[.statefulSet] = StatefulSetStrategy()
    table[.daemonSet] = DaemonSetStrategy()
    table[.controllerRevision] = ControllerRevisionStrategy()
    table[.job] = JobStrategy()
    table[.cronJob] = CronJobStrategy()
    table[.replicationController] = ReplicationControllerStrategy()
    table[.replicaSet] = ReplicaSetStrategy()
    table[.customResourceDefinition] = CustomResourceDefinitionStrategy()
    return table
  }()
}

extension APIObject {
  public func defaulted() -> APIObject { kind.strategy.defaulted(self) }
  public func validateCreate() -> [APIStatus.Cause] { kind.strategy.validate(self, old: nil) }

  public func validateUpdate(old: APIObject) -> [APIStatus.Cause] {
    precondition(old.kind == kind, "an update of a \(old.kind) by a \(kind)")
    return kind.strategy.validate(self, old: old)
  }

  public func warnings(old: APIObject?) -> [String] { kind.strategy.warnings(self, old: old) }
}
