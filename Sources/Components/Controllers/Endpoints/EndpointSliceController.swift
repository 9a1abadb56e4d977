import Basics
import ControllerRuntime
import KubeAPI

/// Lists the pods behind each service in slices of a hundred (`pkg/controller/endpointslice`,
/// `staging/src/k8s.io/endpointslice`).
public struct EndpointSliceController: Controller {
  /// The labels of a slice of this controller.
  enum Label {
    static let serviceName = "kubernetes.io/service-name"
    static let managedBy = "endpointslice.kubernetes.io/managed-by"
    static let headless = "service.kubernetes.io/headless"
    static let controller = "endpointslice-controller.k8s.io"
    static let zone = "topology.kubernetes.io/zone"
  }

  public let name = "endpointslice-controller"
  public let eventSource = "endpoint-slice-controller"
  public let workers = 5
  public let watches: [ResourceKind] = [.pod, .service, .endpointSlice]
  public let reads: [ResourceKind] = [.node]
  public let maxRetries: Int? = 15
  public let retryDelays = (base: Span.seconds(1), ceiling: Span.seconds(1000))
  /// `endpointSliceChangeMinSyncDelay`: batches the sync after several slices change.
  static let sliceChangeDelay = Span.seconds(1)
  private var tracker = EndpointSliceTracker()
  private var index: EndpointSliceIndex = EndpointSliceIndex()
  private var triggers = EndpointTriggers()

  public init() {}

  // MARK: Changes

  public mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    switch delta.object.body {
    case .service: context.enqueue(delta.object.reference)
    case .endpointSlice(let slice): observe(delta, slice, &context)
    case .pod(let pod):
      for key in context.services(affectedBy: delta, pod) {
        context.enqueue(ObjectReference(.service, key))
      }
    default: break
    }
  }

  /// Resyncs a Service if another writer changed one of its slices. Like the real controller, it
  /// ignores the deletion of a slice that this process never wrote.
  private mutating func observe(
    _ delta: Delta, _ slice: EndpointSlice, _ context: inout ControllerContext
  ) {
    let service = slice.managedService
    switch delta {
    case .added: index.replace(nil, with: slice)
    case .updated(let old, _):
      index.replace(old.endpointSlice, with: slice)
      if let former = old.endpointSlice?.managedService, former != service {
        resync(former, &context)
      }
    case .deleted:
      index.replace(slice, with: nil)
      if let service, tracker.isUnexpected(deletionOf: slice.metadata.name, of: service) {
        resync(service, &context)
      }
      return
    }
    if let service, tracker.shouldSync(slice, of: service) { resync(service, &context) }
  }

  private func resync(_ service: ObjectKey, _ context: inout ControllerContext) {
    context.enqueue(ObjectReference(.service, service), after: Self.sliceChangeDelay)
  }

  // MARK: Sync

  public mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let service = context.get(key.key, as: Service.self) else {
      tracker.forget(key.key)
      triggers.forget(key.key)
      return .done
    }
    guard service.selectsPods else { return .done }
    let existing = slices(of: service, context)
    guard tracker.isFresh(key.key, existing) else {
      return context.fail("EndpointSlice informer cache is out of date")
    }
    let pods = context.pods(of: service)
    var skipped: [String] = []
    let groups = desired(service, pods, context, &skipped)
    let trigger = triggers.first(of: service, pods.compactMap(EndpointTriggers.PodChange.init))
    apply(service, groups, matching: pods.count, existing, trigger, &context)
    guard let first = skipped.first else { return .done }
    tellFailure(
      service.boxed, skipped.count == 1 ? first : "[" + skipped.joined(separator: ", ") + "]",
      &context)
    return context.fail(skipped.count == 1 ? first : first + " and \(skipped.count - 1) more")
  }

  private func slices(of service: Service, _ context: ControllerContext) -> [EndpointSlice] {
    index[service.key]
      .map { ObjectKey(namespace: service.metadata.namespace, name: $0) }
      .compactMap { context.get($0, as: EndpointSlice.self) }
      .filter { $0.metadata.deletionTimestamp == nil }
  }

  /// Returns the desired endpoints grouped by ports, and the pods that were skipped because their
  /// node is unknown.
  private func desired(
    _ service: Service, _ pods: [Pod], _ context: ControllerContext, _ skipped: inout [String]
  ) -> [EndpointGroup] {
    var groups: [EndpointGroup] = []
    let hasNamedPorts = service.spec.ports.contains { port in
      if case .string = port.targetPort { return true }
      return false
    }
    var zones = LookupTable<String, String>()
    for pod in pods where pod.isEndpoint {
      let name = pod.spec.nodeName
      if zones[name] == nil, let node = context.get(ObjectKey(name: name), as: Node.self) {
        zones[name] = node.metadata.labels[Label.zone] ?? ""
      }
      // With `publishNotReadyAddresses`, a pod is included even if its node is unknown.
      guard zones[name] != nil || service.spec.publishNotReadyAddresses else {
        skipped.append(
          "skipping Pod \(pod.metadata.name) for Service \(service.key.text): "
            + "Node \(name) Not Found")
        continue
      }
      let endpoint = endpoint(pod, service, zone: zones[name] ?? "")
      if groups.isEmpty || hasNamedPorts {
        let ports = service.endpointPorts(of: pod)
        if let at = groups.firstIndex(where: { $0.ports == ports }) {
          groups[at].endpoints.append(endpoint)
        } else {
          groups.append(EndpointGroup(ports: ports, endpoints: [endpoint]))
        }
      } else {
        groups[0].endpoints.append(endpoint)
      }
    }
    return groups
  }

  private func endpoint(_ pod: Pod, _ service: Service, zone: String) -> Endpoint {
    let isServing = pod.isReady
    let isTerminating = pod.metadata.deletionTimestamp != nil
    var endpoint = Endpoint()
    endpoint.addresses = [pod.status.podIP]
    endpoint.serving = isServing
    endpoint.terminating = isTerminating
    // A terminating pod is never ready, unless `publishNotReadyAddresses` is set.
    endpoint.ready = service.spec.publishNotReadyAddresses || (isServing && !isTerminating)
    endpoint.nodeName = pod.spec.nodeName
    endpoint.zone = zone.isEmpty ? nil : zone
    endpoint.hostname = pod.hostname(in: service)
    endpoint.targetRef = pod.endpointTarget
    return endpoint
  }

  // MARK: Writing

  private func apply(
    _ service: Service, _ groups: [EndpointGroup],
    matching: Int, _ existing: [EndpointSlice], _ trigger: Timestamp?,
    _ context: inout ControllerContext
  ) {
    let writes = EndpointSliceWrites(service, desired: groups, existing: existing, trigger: trigger)
    let mostCountedPods = 100
    let isWorthCounting = matching <= mostCountedPods
    let selection =
      isWorthCounting ? selection(of: service, groups, matching: matching, existing) : nil
    context.compare(selection.map { .labels($0) })
    guard !writes.isEmpty else { return }
    context.decide(
      service.reference, .writesEndpoints(changes: writes.figures.text, selection),
      Basis("syncService"))
    for slice in writes.created { context.call(.create(slice)) }
    for slice in writes.updated { context.call(.update(slice)) }
    for slice in writes.deleted {
      let request = APIRequest.delete(.endpointSlice, slice.key)
      // A slice goes only once its replacement exists.
      if writes.created.isEmpty { context.call(request) } else { context.then(request) }
    }
  }

  private func selection(
    of service: Service, _ groups: [EndpointGroup], matching: Int,
    _ existing: [EndpointSlice]
  ) -> Basis.Selection {
    func readyPods(_ endpoints: [Endpoint]) -> [String] {
      endpoints.filter { $0.ready ?? true }.map { $0.targetRef?.name ?? "" }
    }
    var kept = 0
    for group in groups {
      let listed = Set(readyPods(existing.filter(group.hasPorts).flatMap(\.endpoints)))
      kept += readyPods(group.endpoints).count(where: listed.contains)
    }
    return Basis.Selection(
      service.spec.selector, matching: matching,
      ready: readyPods(groups.flatMap(\.endpoints)).count,
      listed: readyPods(existing.flatMap(\.endpoints)).count, kept: kept,
      ignoresReadiness: service.spec.publishNotReadyAddresses)
  }

  public mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let key = call.key else { return .ok }
    if let object = response.object, call.verb != .delete {
      tracker.wrote(object.metadata.name, at: object.resourceVersion, of: key.key)
      return .ok
    }
    guard let refusal = response.refusal, call.verb != .delete || !refusal.isNotFound else {
      if call.verb == .delete { tracker.deleted(call.target.name, of: key.key) }
      return .ok
    }
    if refusal.causes.contains(where: { $0.reason == "NamespaceTerminating" }) { return .ok }
    if let service = context[.service][key.key] {
      let what = call.verb == .create ? "create" : "\(call.verb) \(call.target.name)"
      tellFailure(
        service,
        "failed to \(what) EndpointSlice for Service \(key.key.text): \(refusal.message)", &context)
    }
    return .retry(refusal.message)
  }

  private func tellFailure(
    _ service: APIObject, _ problem: String, _ context: inout ControllerContext
  ) {
    context.event(
      service, type: "Warning", reason: "FailedToUpdateEndpointSlices",
      message: "Error updating Endpoint Slices for Service \(service.key.text): \(problem)")
  }

  public func digest(into digest: inout Digest) {
    tracker.digest(into: &digest)
    triggers.digest(into: &digest)
  }
}
