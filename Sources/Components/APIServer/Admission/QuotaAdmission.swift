import Basics
import Etcd
import KubeAPI
import MVCC

/// The writes waiting to be charged to their quotas. They run one at a time, so only other servers
/// can cause conflicts.
struct QuotaQueue: Sendable {
  var calls: [UInt64] = []
  /// Some writes wait for the first count of a new quota.
  var hasParkedCalls: Bool = false
  /// The quota update in flight to etcd.
  var pending: (quota: APIObject, call: UInt64, cause: TraceID)?
  /// The quotas that etcd has returned since the queue was last empty. The cache may be older.
  var latest: LookupTable<ObjectKey, APIObject> = LookupTable()
}

// The ResourceQuota plugin, which runs last. It first adds a write's usage to each quota's status,
// and only then stores the object. If that fails, the controller's next count corrects the status.
extension APIServer {
  /// Queues a write that may consume quota. Returns false if it consumes none.
  mutating func awaitQuota(
    _ call: Call, _ proposal: Proposal, _ time: HostTime, into effects: inout Effects
  ) -> Bool {
    let kind: ResourceKind = call.request.kind
    guard slots[.resourceQuota] >= 0, call.request.subresource == nil, call.request.verb != .delete,
      kind.isNamespaced, kind != .event, kind != .lease || proposal.action == .create
    else { return false }
    guard let quotas: [APIObject] = policies(.resourceQuota, namespace: call.request.namespace)
    else {
      park(call.id)
      return true
    }
    let relevant: [ResourceQuota] = quotas.map(ResourceQuota.init).filter {
      !$0.resources(of: kind).isEmpty
    }
    guard !relevant.isEmpty else { return false }
    if relevant.contains(where: { $0.awaitsFirstCount(at: time.wall) }) {
      quotaQueue.hasParkedCalls = true
      park(call.id)
      return true
    }
    calls.modify(call.id) {
      $0.proposal = proposal
      $0.stage = .awaitingQuota
    }
    quotaQueue.calls.append(call.id)
    serveQuotaQueue(time, into: &effects)
    return true
  }

  mutating func retryUncounted(_ time: HostTime, into effects: inout Effects) {
    guard quotaQueue.hasParkedCalls else { return }
    quotaQueue.hasParkedCalls = false
    unpark(time, into: &effects)
  }

  private mutating func serveQuotaQueue(_ time: HostTime, into effects: inout Effects) {
    while quotaQueue.pending == nil, !quotaQueue.calls.isEmpty {
      guard let call: Call = calls[quotaQueue.calls.removeFirst()],
        let proposal: Proposal = call.proposal
      else { continue }
      effects.because(call.cause)
      do throws(APIStatus) {
        let charged: [APIObject] = try chargedQuotas(call, proposal.object, at: time.wall)
        if let quota: APIObject = charged.first, !call.request.options.dryRun {
          return store(quota, for: call, into: &effects)
        }
        if isAudited(call) { audit?.add(check: "ResourceQuota", of: proposal.object, nil) }
        propose(call.id, proposal, time, into: &effects)
      } catch {
        if isAudited(call) {
          audit?.add(check: "ResourceQuota", of: proposal.object, .refuse(error))
        }
        finish(call.id, .status(error), into: &effects)
      }
    }
    if quotaQueue.pending == nil { quotaQueue.latest.removeAll() }
  }

  /// The quotas not yet charged for this call, each with the call's usage added.
  private func chargedQuotas(_ call: Call, _ object: APIObject, at now: Timestamp) throws(APIStatus)
    -> [APIObject]
  {
    func forbidden(_ reason: String) -> APIStatus {
      .forbidden(object.kind, object.key.name, reason)
    }
    var charged: [APIObject] = []
    for known in cached(.resourceQuota, in: object.key.namespace)
    where !call.paidQuotas.contains(known.key.name) {
      let quota: ResourceQuota = ResourceQuota(quotaQueue.latest[known.key] ?? known)
      let (name, limits): (String, ResourceList) = (known.key.name, quota.enforced)
      let usage: ResourceList = quota.usage(of: object, at: now)
      let resources: [String] = usage.names.filter { limits[$0] != nil }
      if call.current == nil, let missing: String = object.pod?.unspecified(resources) {
        throw forbidden("failed quota: \(name): must specify \(missing)")
      }
      let requested: ResourceList = usage.amounts(of: resources)
        .excess(over: quota.usage(of: call.current, at: now))
      guard !requested.isEmpty else { continue }
      var used: ResourceList = quota.used
      if resources.contains(where: { used[$0] == nil }) {
        throw forbidden(
          "status unknown for quota: \(name), resources: \(resources.joined(separator: ","))")
      }
      used.add(requested)
      let exceeded: [String] = used.amounts(of: requested.names).excess(over: limits).names
      if let first = exceeded.first {
        var refusal = forbidden(
          "exceeded quota: \(name), requested: \(requested.amounts(of: exceeded).pairs), used: "
            + "\(quota.used.amounts(of: exceeded).pairs), limited: \(limits.amounts(of: exceeded).pairs)"
        )
        let none = Quantity(0)
        let place = Basis.Room.Place(
          name, capacity: .quantity(limits[first] ?? none),
          used: .quantity(quota.used[first] ?? none),
          .refused(.tooLittle(resource: first)))
        refusal.comparison = .room(
          Basis.Room(first, needed: .quantity(requested[first] ?? none), in: [place]))
        throw refusal
      }
      charged.append(quota.with(used: used, enforced: limits))
    }
    return charged
  }

  private mutating func store(_ quota: APIObject, for call: Call, into effects: inout Effects) {
    let key: Key = StorageKey.object(.resourceQuota, quota.key)
    var txn: TxnRequest = TxnRequest(
      compare: [Compare(key: key, .equal, .mod(quota.resourceVersion))],
      failure: [.range(RangeRequest(key: key))])
    txn.success = [.put(PutRequest(key: key, value: .boxed(quota.at(resourceVersion: 0))))]
    quotaQueue.pending = (quota, call.id, call.cause)
    ask(.txn(txn), for: .quota, into: &effects)
  }

  mutating func quotaStored(
    _ answer: Result<EtcdResponse, EtcdError>, _ time: HostTime, into effects: inout Effects
  ) {
    guard let (quota, id, cause) = quotaQueue.pending.take() else { return }
    effects.because(cause)
    switch answer {
    case .success(.txn(let result)) where result.succeeded:
      quotaQueue.latest[quota.key] = quota.at(resourceVersion: result.revision)
      calls[id]?.paidQuotas.append(quota.key.name)
      effects.note(
        Note(
          wrote: quota.reference, change: .updated, revision: result.revision, subresource: .status,
          user: Self.loopbackUser))
    case .success(let response):
      if case .txn(let result) = response, case .range(let found)? = result.responses.first,
        let current: APIObject = found.kvs.first?.object, current.reference == quota.reference
      {
        quotaQueue.latest[quota.key] = current
      } else {
        // The quota was deleted in the meantime.
        calls[id]?.paidQuotas.append(quota.key.name)
      }
    case .failure(let error): finish(id, .status(.internalError(error.message)), into: &effects)
    }
    quotaQueue.calls.insert(id, at: 0)
    serveQuotaQueue(time, into: &effects)
  }
}

extension ResourceQuota {
  /// A quota has no effect until the controller has counted it. Simulated commands follow each other
  /// within milliseconds, so they would win that race far more often than real ones do.
  fileprivate func awaitsFirstCount(at now: Timestamp) -> Bool {
    guard enforced.isEmpty, let created: Timestamp = metadata.creationTimestamp else {
      return false
    }
    return (now - created).wholeSeconds.magnitude < 3
  }
}

extension Pod {
  /// Under a CPU or memory quota, every container has to state that resource. Nil if all do.
  fileprivate func unspecified(_ quotaResources: [String]) -> String? {
    guard spec.carried["resources"] == nil else { return nil }
    let missing: [String] = quotaResources.compactMap { name in
      let resource: String = String(name.split(separator: ".").last ?? "")
      guard resource == "cpu" || resource == "memory" else { return nil }
      let containers: [String] = (spec.containers + spec.initContainers).filter {
        (name.hasPrefix("limits.") ? $0.resources.limits : $0.resources.requests)[resource] == nil
      }.map(\.name)
      return containers.isEmpty ? nil : "\(name) for: \(containers.sorted().joined(separator: ","))"
    }
    return missing.isEmpty ? nil : missing.joined(separator: "; ")
  }
}
