import Basics
import ControllerRuntime
import KubeAPI

/// Copies the hand-written Endpoints of a Service without a selector into EndpointSlices.
struct EndpointSliceMirroringController: Controller {
  private typealias Label = EndpointSliceController.Label

  let name: String = "endpointslice-mirroring-controller"
  let workers: Int = 5
  let watches: [ResourceKind] = [.service, .endpointSlice, .endpoints]
  let maxRetries: Int? = 15
  let retryDelays: (base: Span, ceiling: Span) = (.seconds(1), .seconds(100))

  private static let manager: String = "endpointslicemirroring-controller.k8s.io"
  private static let maxEndpointsPerSubset: Int = 1_000

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    let key: ObjectKey = delta.object.key
    if delta.object.kind == .endpointSlice {
      let labels: StringMap = delta.object.metadata.labels
      guard labels[Label.managedBy] == Self.manager, let name: String = labels[Label.serviceName]
      else { return }
      context.enqueue(
        ObjectReference(.endpoints, ObjectKey(namespace: key.namespace, name: name)),
        after: EndpointSliceController.sliceChangeDelay)
    } else if let endpoints: APIObject = context[.endpoints][key],
      isMirrored(endpoints, context) || !slices(of: endpoints, context).isEmpty
    {
      context.enqueue(endpoints.reference)
    }
  }

  private func isMirrored(_ endpoints: APIObject, _ context: ControllerContext) -> Bool {
    context[.service][endpoints.key]?.service?.spec.selector.isEmpty == true
      && endpoints.metadata.labels[Endpoints.skipMirrorLabel] != "true"
      && endpoints.metadata.deletionTimestamp == nil
  }

  private func slices(of endpoints: APIObject, _ context: ControllerContext) -> [EndpointSlice] {
    context[.endpointSlice].owned(by: endpoints.metadata.uid).compactMap { $0.1.endpointSlice }
  }

  /// The garbage collector deletes the slices of Endpoints that are gone.
  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let object: APIObject = context[.endpoints][key.key],
      let endpoints: Endpoints = object.cast()
    else { return .done }
    let existing: [EndpointSlice] = slices(of: object, context)
    let wanted: [EndpointSlice] = isMirrored(object, context) ? mirror(endpoints) : []
    var spare: [EndpointSlice] = existing
    var requests: [APIRequest] = []
    for slice in wanted {
      let match: Int? = spare.firstIndex { Self.isSameGroup($0, slice) }
      guard let old: EndpointSlice = match.map({ spare.remove(at: $0) }) else {
        requests.append(.create(slice))
        continue
      }
      var new: EndpointSlice = old
      new.endpoints = slice.endpoints
      new.metadata.labels = slice.metadata.labels
      new.metadata.annotations = slice.metadata.annotations
      if new != old { requests.append(.update(new)) }
    }
    requests += spare.map { APIRequest.delete(.endpointSlice, $0.key) }
    guard !requests.isEmpty else { return .done }
    context.decide(key, .mirrorsEndpoints(addresses: wanted.flatMap(\.endpoints).count))
    for request in requests { context.call(request) }
    return .done
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome { .ofCreationInNamespace(response) }

  private static func isSameGroup(_ a: EndpointSlice, _ b: EndpointSlice) -> Bool {
    a.addressType == b.addressType && a.ports == b.ports
  }

  /// One slice for each address family and set of ports.
  private func mirror(_ endpoints: Endpoints) -> [EndpointSlice] {
    var empty: EndpointSlice = EndpointSlice(name: "", namespace: endpoints.key.namespace)
    empty.metadata.generateName = endpoints.key.name + "-"
    empty.metadata.ownerReferences = [.controller(of: endpoints)]
    empty.metadata.labels = endpoints.metadata.labels
    empty.metadata.labels[Label.serviceName] = endpoints.key.name
    empty.metadata.labels[Label.managedBy] = Self.manager
    empty.metadata.annotations = endpoints.metadata.annotations
    empty.metadata.annotations[EndpointTriggers.annotation] = nil
    empty.metadata.annotations[ClientSideApply.annotation] = nil
    var slices: [EndpointSlice] = []
    for subset in endpoints.subsets {
      empty.ports = subset.ports
      for index in empty.ports.indices { empty.ports[index].name = subset.ports[index].name ?? "" }
      let addresses: [EndpointAddress] =
        subset.addresses.sorted { $0.ip < $1.ip } + subset.notReadyAddresses
      for (position, address) in addresses.enumerated() {
        empty.addressType = address.ip.contains(":") ? "IPv6" : "IPv4"
        let index: Int = slices.firstIndex { Self.isSameGroup($0, empty) } ?? slices.count
        if index == slices.count { slices.append(empty) }
        guard slices[index].endpoints.count < Self.maxEndpointsPerSubset else { continue }
        var endpoint: Endpoint = Endpoint()
        endpoint.addresses = [address.ip]
        endpoint.ready = position < subset.addresses.count
        endpoint.hostname = address.hostname.isEmpty ? nil : address.hostname
        endpoint.nodeName = address.nodeName
        endpoint.targetRef = address.targetRef
        slices[index].endpoints.append(endpoint)
      }
    }
    return slices
  }

  // It keeps no state.
  func digest(into digest: inout Digest) {}
}
