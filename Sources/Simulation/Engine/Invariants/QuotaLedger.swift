import Basics
import KubeAPI
import MVCC
import PersistentCollections

/// Adds up what the objects in etcd really use of each quota, and finds a creation that exceeds one.
///
/// Kubernetes itself allows that in one case. The controller counts from its cache, so it misses an
/// object that is admitted but not yet seen, and the status stays too low until the next count. A
/// quota in that state is not checked.
struct QuotaLedger: Sendable {
  private struct Account: Sendable {
    var quota: ResourceQuota
    var actual: ResourceList = ResourceList()
    var countedAt: Tick
    var isUndercounted: Bool = false

    var isStatusLow: Bool { !actual.excess(over: quota.used).isEmpty }
  }

  /// How long an object may take from admission to etcd and still be checked.
  private static let flightTime: Span = .seconds(3)
  /// Terminating pods count until they are gone, so that each releases exactly what it was charged.
  private static let epoch: Timestamp = Timestamp(microseconds: 0)

  private var accounts: PersistentMap<ObjectKey, Account> = PersistentMap()

  /// One result for each quota that a creation was checked against: the evidence of a breach, or nil.
  mutating func apply(
    old: APIObject?, new: APIObject?, in store: Store, kinds: [ResourceKind], at time: HostTime
  ) -> [String?] {
    guard let object: APIObject = new ?? old else { return [] }
    var results: [String?] = []
    for (key, var account) in accounts.range(
      from: ObjectKey(namespace: object.key.namespace, name: ""))
    {
      guard key.namespace == object.key.namespace else { break }
      let before: ResourceList = account.quota.usage(of: old, at: Self.epoch)
      let after: ResourceList = account.quota.usage(of: new, at: Self.epoch)
      guard before != after else { continue }
      account.actual.add(after)
      account.actual = account.actual.excess(over: before)
      let age: Span = time.wall - (object.metadata.creationTimestamp ?? Self.epoch)
      if old != nil || age > Self.flightTime
        || time.monotonic - account.countedAt < Self.flightTime * 2
      {
        account.isUndercounted = account.isUndercounted || account.isStatusLow
      } else if !account.isUndercounted {
        let limits: ResourceList = account.quota.enforced
        let exceeded: [String] = account.actual.excess(over: limits).names.filter {
          limits[$0] != nil && after[$0]?.isZero == false
        }
        let evidence: String =
          "\(object.reference.text) takes quota \(key.name) to \(account.actual.amounts(of: exceeded).pairs), "
          + "above \(limits.amounts(of: exceeded).pairs)"
        results.append(exceeded.isEmpty ? nil : evidence)
      }
      accounts[key] = account
    }
    if object.kind == .resourceQuota {
      accounts[object.key] = new.map {
        account(ResourceQuota($0), store, kinds, at: time.monotonic)
      }
    }
    return results
  }

  private func account(
    _ quota: ResourceQuota, _ store: Store, _ kinds: [ResourceKind], at now: Tick
  ) -> Account {
    var account: Account = Account(quota: quota, countedAt: now)
    if let known: Account = accounts[quota.key], known.quota.spec == quota.spec {
      account.actual = known.actual
      // Admission only ever raises the usage.
      if known.quota.enforced == quota.enforced, known.quota.used.excess(over: quota.used).isEmpty,
        !known.isUndercounted
      {
        account.countedAt = known.countedAt
        return account
      }
    } else {
      for kind in kinds where !quota.resources(of: kind).isEmpty {
        var request: RangeRequest = RangeRequest(
          prefix: Key(kind.registryPrefix + quota.key.namespace + "/"), serializable: true)
        request.revision = quota.object.resourceVersion
        for kv in (try? store.range(request))?.kvs ?? [] {
          account.actual.add(quota.usage(of: kv.value.storedObject, at: Self.epoch))
        }
      }
    }
    account.isUndercounted = account.isStatusLow
    return account
  }
}

extension World {
  /// Checks the rule "no quota exceeded" on the revisions after `revision`.
  mutating func checkQuotas(in store: Store, after revision: Int64) {
    guard activatedKinds.contains(.resourceQuota), monitor.interventions.isEmpty, restores.isEmpty
    else { return }
    let time: HostTime = HostTime(monotonic: now, wall: wallClock)
    for event in store.history[store.firstPosition(atOrAfter: revision + 1)...] {
      let old: APIObject? = event.previous?.value.storedObject
      let new: APIObject? = event.kv.value.storedObject
      // Admission does not count events.
      guard let kind: ResourceKind = (new ?? old)?.kind, kind != .event else { continue }
      let kinds: [ResourceKind] = kind == .resourceQuota ? kindsInUse : []
      for evidence in monitor.quotas.apply(old: old, new: new, in: store, kinds: kinds, at: time) {
        monitor.count(.quotasKept)
        if let evidence { monitor.breach(.quotasKept, at: now, evidence) }
      }
    }
  }
}
