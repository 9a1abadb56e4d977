import Basics
import KubeAPI

/// Precomputed scheduling data for a pod (`framework.PodInfo`). It is immutable, and shared by the
/// queue, the cache and the cycle.
final class PodInfo: Sendable {
  let pod: Pod
  let key: ObjectKey
  let uid: UID
  let priority: Int32
  private let demand: Shared<Demand>
  /// True when the pod was marked for deletion.
  let isTerminating: Bool

  /// - Parameter sibling: another pod. If both have the same `Demand`, as replicas do, they share
  ///   it.
  init(_ pod: Pod, sibling: PodInfo? = nil) {
    self.pod = pod
    let metadata = pod.metadata
    key = ObjectKey(namespace: metadata.namespace, name: metadata.name)
    uid = metadata.uid
    priority = pod.spec.priority ?? 0
    isTerminating = metadata.deletionTimestamp != nil
    let own: Demand = Demand(pod)
    if let sibling, sibling.demand.wrappedValue == own {
      demand = sibling.demand
    } else {
      demand = Shared(wrappedValue: own)
    }
  }

  /// Describes a newer revision of the pod in `old`. Reuses its `Demand` if the relevant fields are
  /// unchanged, which is nearly always the case.
  convenience init(_ pod: Pod, replacing old: PodInfo) {
    if Self.hasSameDemand(pod, old.pod) {
      self.init(pod, like: old)
    } else {
      self.init(pod)
    }
  }

  private init(_ pod: Pod, like old: PodInfo) {
    self.pod = pod
    key = old.key
    uid = old.uid
    priority = pod.spec.priority ?? 0
    demand = old.demand
    isTerminating = pod.metadata.deletionTimestamp != nil
  }

  private static func hasSameDemand(_ new: Pod, _ old: Pod) -> Bool {
    guard new.metadata.uid == old.metadata.uid, !isResizing(new), !isResizing(old) else {
      return false
    }
    // Most updates change only the status.
    if new.$spec.isIdentical(to: old.$spec) { return true }
    let (a, b) = (new.spec, old.spec)
    return a.containers == b.containers && a.initContainers == b.initContainers
      && a.affinity == b.affinity && a.overhead == b.overhead && a.carried == b.carried
  }

  /// Whether a container status reports resources, which then affect the pod's requests.
  private static func isResizing(_ pod: Pod) -> Bool {
    func isResized(_ status: ContainerStatus) -> Bool { status.carried["resources"] != nil }
    return pod.status.containerStatuses.contains(where: isResized)
      || pod.status.initContainerStatuses.contains(where: isResized)
  }

  /// Whether two revisions are equivalent for node accounting and for selectors.
  func countsLike(_ other: PodInfo) -> Bool {
    priority == other.priority && demand == other.demand
      && isTerminating == other.isTerminating && labels == other.labels
  }

  var requests: ResourceAmounts { demand.wrappedValue.requests }
  var nonZeroMilliCPU: Int64 { demand.wrappedValue.nonZeroMilliCPU }
  var nonZeroMemory: Int64 { demand.wrappedValue.nonZeroMemory }
  var hostPorts: [HostPort] { demand.wrappedValue.hostPorts }
  var terms: AffinityTerms { demand.wrappedValue.terms }
  var namespace: String { key.namespace }
  var labels: StringMap { pod.metadata.labels }
  var nodeName: String { pod.spec.nodeName }
  var nominatedNodeName: String { pod.status.nominatedNodeName }
  var reference: ObjectReference { ObjectReference(.pod, key) }

  /// The pod's start time, or `now` if it has not started.
  func startTime(at now: Timestamp) -> Timestamp { pod.status.startTime ?? now }

  /// Orders by higher priority, then by earlier start time (`util.MoreImportantPod`).
  func isMoreImportant(than other: PodInfo, at now: Timestamp) -> Bool {
    priority != other.priority
      ? priority > other.priority : startTime(at: now) < other.startTime(at: now)
  }
}

/// A pod's requirements on its node and on other pods.
private struct Demand: Sendable, Equatable {
  /// The requests that are counted against a node.
  let requests: ResourceAmounts
  /// The requests used for scoring, with defaults for containers that specify none.
  let nonZeroMilliCPU: Int64
  let nonZeroMemory: Int64
  let hostPorts: [HostPort]
  let terms: AffinityTerms

  init(_ pod: Pod) {
    let spec: PodSpec = pod.spec
    hostPorts = HostPort.ports(of: spec)
    terms =
      spec.affinity.map { AffinityTerms($0, namespace: pod.metadata.namespace) } ?? AffinityTerms()

    let total: ResourceList = PodResources.requests(of: pod, PodResources.Options(usesStatus: true))
    requests = ResourceAmounts(total)
    let hasPodLevel: Bool = PodResources.hasPodLevelRequests(pod)
    var defaults: ResourceList = ResourceList()
    if !hasPodLevel || total["cpu"] == nil {
      defaults["cpu"] = Quantity(milliValue: ScoredRequests.defaultMilliCPU)
    }
    if !hasPodLevel || total["memory"] == nil {
      defaults["memory"] = Quantity(ScoredRequests.defaultMemory)
    }
    let nonZero: ResourceList = PodResources.requests(
      of: pod, PodResources.Options(defaults: defaults, usesStatus: true))
    nonZeroMilliCPU = ResourceAmounts.bounded(nonZero.cpuMilli)
    nonZeroMemory = ResourceAmounts.bounded(nonZero.memoryBytes)
  }
}

/// The requests that scoring assumes for a container without any: 0.1 core and 200 MiB
/// (`pkg/scheduler/util/pod_resources.go`).
enum ScoredRequests {
  static let defaultMilliCPU: Int64 = 100
  static let defaultMemory: Int64 = 200 * 1024 * 1024
}
