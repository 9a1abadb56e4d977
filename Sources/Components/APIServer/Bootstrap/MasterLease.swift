import Basics
import Etcd
import KubeAPI
import MVCC

/// Keeps the `kubernetes` Service's endpoints in sync with the live servers. Each server holds an
/// etcd key with a 15 s lease, and sets the endpoints from all such keys (reconcilers/lease).
struct MasterLease: Sendable {
  enum Step: Sendable {
    case idle, granting, putting, listing
    /// The steps of a shutdown.
    case removing, listingOthers, publishingOthers
  }

  var step = Step.idle
  /// Set once the server has been told to shut down.
  var shutdownCause: TraceID?
  /// The writes to the Endpoints and the EndpointSlice that have no response yet.
  var pendingWrites: Int = 0
  /// The subsets that this server last wrote. It may have no Endpoints cache to read them from.
  var published: [EndpointSubset]?

  /// The values are from controlplane/instance.go.
  static let interval = Span.seconds(10)
  static let seconds: Int64 = 15
}

extension APIServer {
  mutating func reconcileMasters(_ time: HostTime, into effects: inout Effects) {
    effects.arm(TimerID(tag: TimerTag.masterLease), after: MasterLease.interval)
    guard areCachesReady, masterLease.shutdownCause == nil else { return }
    ensureNamespaces(time, into: &effects)
    renewIdentity(time, into: &effects)
    collectIdentities(time, into: &effects)
    guard cache(.namespace).get(ObjectKey(name: "default")) != nil, masterLease.step == .idle
    else { return }
    ensureKubernetesService(time, into: &effects)
    masterLease.step = .granting
    ask(.leaseGrant(id: 0, ttl: MasterLease.seconds), for: .masterLease, into: &effects)
  }

  mutating func masterLeaseAnswered(
    _ answer: Result<EtcdResponse, EtcdError>, _ time: HostTime, into effects: inout Effects
  ) {
    if masterLease.shutdownCause != nil { return continueShutdown(answer, time, into: &effects) }
    let step = masterLease.step
    masterLease.step = .idle
    switch (step, answer) {
    case (.granting, .success(.leaseGrant(let lease, _))):
      masterLease.step = .putting
      let put = PutRequest(key: masterKey, value: Blob(configuration.address), lease: lease)
      ask(.put(put), for: .masterLease, into: &effects)
    case (.putting, .success(.put)):
      masterLease.step = .listing
      listMasters(into: &effects)
    case (.listing, .success(.range(let found))) where !found.kvs.isEmpty:
      publishMasters(found.kvs, time, into: &effects)
    default: break
    }
  }

  var masterKey: Key {
    Key(bytes: StorageKey.masterLeases.bytes + Array(configuration.address.utf8))
  }

  mutating func listMasters(into effects: inout Effects) {
    // The member has just applied this server's write, so its data is as new as a quorum's was then.
    let request = RangeRequest(prefix: StorageKey.masterLeases, serializable: true)
    ask(.range(request), for: .masterLease, into: &effects)
  }

  mutating func publishMasters(_ keys: [KeyValue], _ time: HostTime, into effects: inout Effects) {
    let addresses = keys.map { String(decoding: $0.value.encoded(), as: UTF8.self) }
    reconcileSlice(addresses.sorted(), time, into: &effects)
  }

  mutating func mastersPublished(_ response: APIResponse, into effects: inout Effects) {
    masterLease.pendingWrites -= 1
    if case .status = response { masterLease.published = nil }
    if masterLease.step == .publishingOthers, masterLease.pendingWrites == 0 {
      finishShutdown(into: &effects)
    }
  }

  private mutating func ensureKubernetesService(_ time: HostTime, into effects: inout Effects) {
    let key = ObjectKey(namespace: "default", name: "kubernetes")
    guard cache(.service).get(key) == nil else { return }
    var service = Service(name: "kubernetes", namespace: "default")
    service.metadata.labels = ["component": "apiserver", "provider": "kubernetes"]
    service.spec.type = "ClusterIP"
    service.spec.sessionAffinity = "None"
    service.spec.clusterIP = IPv4.text(configuration.serviceClusterIPRange.address(1))
    var port = ServicePort()
    port.name = "https"
    port.protocolName = "TCP"
    port.port = 443
    port.targetPort = .integer(configuration.port)
    service.spec.ports = [port]
    var request = APIRequest(.create, .service, namespace: "default", name: "kubernetes")
    request.body = .object(service.boxed)
    own(.kubernetesService, request, time, into: &effects)
    let range: CIDR = configuration.serviceClusterIPRange
    let spec: JSONValue = .fields([
      "cidrs": [CIDR(base: range.base, prefix: range.prefix).text]
    ])
    request = APIRequest(.create, .serviceCIDR, name: key.name)
    request.body = .object(
      .make(.serviceCIDR, ObjectMeta(name: key.name), JSONObject([("spec", spec)])))
    own(.kubernetesService, request, time, into: &effects)
  }

  /// Writes the EndpointSlice only if it differs.
  private mutating func reconcileSlice(
    _ addresses: [String], _ time: HostTime, into effects: inout Effects
  ) {
    let key = ObjectKey(namespace: "default", name: "kubernetes")
    let current = cache(.endpointSlice).get(key)?.endpointSlice
    var slice = current ?? EndpointSlice(name: key.name, namespace: key.namespace)
    slice.metadata.labels["kubernetes.io/service-name"] = "kubernetes"
    slice.addressType = "IPv4"
    slice.endpoints = addresses.map {
      var endpoint = Endpoint()
      endpoint.addresses = [$0]
      endpoint.ready = true
      return endpoint
    }
    var port = EndpointPort()
    port.name = "https"
    port.protocolName = "TCP"
    port.port = configuration.port
    slice.ports = [port]
    reconcileEndpoints(like: slice, time, into: &effects)
    if slice == current { return }
    var request = APIRequest(
      current == nil ? .create : .update, .endpointSlice, namespace: key.namespace, name: key.name)
    request.body = .object(slice.boxed)
    masterLease.pendingWrites += 1
    own(.kubernetesSlice, request, time, into: &effects)
  }

  private mutating func reconcileEndpoints(
    like slice: EndpointSlice, _ time: HostTime, into effects: inout Effects
  ) {
    var subset: EndpointSubset = EndpointSubset()
    subset.addresses = slice.endpoints.flatMap(\.addresses).map(EndpointAddress.init(ip:))
    subset.ports = slice.ports
    let subsets = subset.addresses.isEmpty ? [] : [subset]
    let key: ObjectKey = slice.key
    let known: [EndpointSubset]? =
      cache(.endpoints).isReady
      ? cache(.endpoints).get(key)?.cast(to: Endpoints.self)?.subsets : masterLease.published
    guard known != subsets else { return }
    masterLease.published = subsets
    var endpoints: Endpoints = Endpoints(name: key.name, namespace: key.namespace)
    endpoints.metadata.labels[Endpoints.skipMirrorLabel] = "true"
    endpoints.subsets = subsets
    var request: APIRequest = APIRequest(
      .update, .endpoints, namespace: key.namespace, name: key.name)
    request.body = .object(endpoints.boxed)
    masterLease.pendingWrites += 1
    own(.kubernetesSlice, request, time, into: &effects)
  }
}
