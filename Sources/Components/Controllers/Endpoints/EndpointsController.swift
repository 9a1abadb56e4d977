import Basics
import ControllerRuntime
import KubeAPI

/// Lists each Service's pods in one Endpoints object, for older clients. kube-proxy does not read it.
struct EndpointsController: Controller {
  let name: String = "endpoints-controller"
  let eventSource: String = "endpoint-controller"
  let workers: Int = 5
  let watches: [ResourceKind] = [.pod, .service, .endpoints]
  let maxRetries: Int? = 15

  private static let managedByLabel: String = "endpoints.kubernetes.io/managed-by"
  private static let capacity: Int = 1_000
  /// Every change rewrites the whole object, so pod changes are batched above this many addresses.
  private static let batchThreshold: Int = 100
  private static let batchPeriod: Span = .seconds(10)

  private var triggers: EndpointTriggers = EndpointTriggers()
  /// Its own writes that the cache has not seen yet.
  private var written: LookupTable<ObjectKey, APIObject> = LookupTable()

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    let object: APIObject = delta.object
    if let pod: Pod = object.pod {
      for key in context.services(affectedBy: delta, pod) {
        let isLarge: Bool = current(key, context)?.count ?? 0 > Self.batchThreshold
        context.enqueue(ObjectReference(.endpoints, key), after: isLarge ? Self.batchPeriod : .zero)
      }
      return
    }
    let reference: ObjectReference = ObjectReference(.endpoints, object.key)
    guard object.kind == .endpoints else { return context.enqueue(reference) }
    if written[object.key]?.resourceVersion ?? .max <= object.resourceVersion {
      written[object.key] = nil
    }
    // Endpoints without a Service were left behind while no controller ran.
    let hasService: Bool = context[.service][object.key] != nil
    if case .deleted = delta {
      if hasService { context.enqueue(reference) }
    } else if !hasService, object.metadata.labels[Self.managedByLabel] == eventSource {
      context.enqueue(reference)
    }
  }

  private func current(_ key: ObjectKey, _ context: ControllerContext) -> Endpoints? {
    (written[key] ?? context[.endpoints][key])?.cast()
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    let old: Endpoints? = current(key.key, context)
    guard let service: Service = context.get(key.key) else {
      triggers.forget(key.key)
      guard old != nil else { return .done }
      context.decide(key, .deletesLegacyEndpoints)
      context.call(.delete(.endpoints, key.key))
      return .done
    }
    guard service.selectsPods else { return .done }
    let pods: [Pod] = context.pods(of: service)
    let trigger: Timestamp? = triggers.first(
      of: service, pods.compactMap(EndpointTriggers.PodChange.init))
    var new: Endpoints = old ?? Endpoints(name: key.name, namespace: key.key.namespace)
    fill(&new, for: service, pods)
    guard new != old else { return .done }
    new.metadata.annotations[EndpointTriggers.annotation] = trigger?.rfc3339
    let before: Int = old?.readyCount ?? 0
    // Other updates would only repeat what the EndpointSlice controller reports.
    if old == nil || (before == 0) != (new.readyCount == 0) {
      context.decide(key, .writesLegacyEndpoints(ready: new.readyCount, of: new.count))
    }
    context.call(old == nil ? .create(new) : .update(new))
    return .done
  }

  private func fill(_ endpoints: inout Endpoints, for service: Service, _ selected: [Pod]) {
    let publishesAll: Bool = service.spec.publishNotReadyAddresses
    var pods: [Pod] = selected.filter { $0.isEndpoint && (publishesAll || $0.isActive) }
    let isTruncated: Bool = pods.count > Self.capacity
    if isTruncated {
      pods = Array((pods.filter(\.isReady) + pods.filter { !$0.isReady }).prefix(Self.capacity))
    }
    var subsets: [EndpointSubset] = []
    for pod in pods.sorted(by: { $0.status.podIP < $1.status.podIP }) {
      var ports: [EndpointPort] = service.endpointPorts(of: pod)
      guard !ports.isEmpty || service.spec.ports.isEmpty else { continue }
      for index in ports.indices where ports[index].name == "" { ports[index].name = nil }
      let index: Int = subsets.firstIndex { $0.ports == ports } ?? subsets.count
      if index == subsets.count {
        subsets.append(EndpointSubset())
        subsets[index].ports = ports
      }
      var address: EndpointAddress = EndpointAddress(ip: pod.status.podIP)
      address.hostname = pod.hostname(in: service) ?? ""
      address.nodeName = pod.spec.nodeName
      address.targetRef = pod.endpointTarget
      if publishesAll || pod.isReady {
        subsets[index].addresses.append(address)
      } else {
        subsets[index].notReadyAddresses.append(address)
      }
    }
    endpoints.subsets = subsets
    endpoints.metadata.labels = service.metadata.labels
    endpoints.metadata.labels[Self.managedByLabel] = eventSource
    endpoints.metadata.labels[EndpointSliceController.Label.headless] =
      service.spec.clusterIP == "None" ? "" : nil
    endpoints.metadata.annotations["endpoints.kubernetes.io/over-capacity"] =
      isTruncated ? "truncated" : nil
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    let key: ObjectKey = call.target.key
    written[key] = nil
    if call.verb == .delete { return .unlessGone(response) }
    if let object: APIObject = response.object,
      object.resourceVersion > context[.endpoints][key]?.resourceVersion ?? 0
    {
      written[key] = object
    }
    guard let refusal: APIStatus = response.refusal,
      !refusal.causes.contains(where: { $0.reason == "NamespaceTerminating" })
    else { return .ok }
    context.event(
      context[.endpoints][key] ?? Endpoints(name: key.name, namespace: key.namespace).boxed,
      type: "Warning",
      reason: call.verb == .create ? "FailedToCreateEndpoint" : "FailedToUpdateEndpoint",
      message: "Failed to \(call.verb) endpoint \(key.text): \(refusal.message)")
    return .retry(refusal.message)
  }

  func digest(into digest: inout Digest) {
    triggers.digest(into: &digest)
    digest.combine(table: written) { $0.combine(Int($1.resourceVersion)) }
  }
}
