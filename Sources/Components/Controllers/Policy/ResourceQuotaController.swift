import Basics
import ControllerRuntime
import KubeAPI

/// Writes a namespace's usage to the status of its quotas. Admission already charges each new
/// object, so this only has work when a quota changes or usage falls.
struct ResourceQuotaController: Controller {
  /// `--resource-quota-sync-period`
  private static let resyncPeriod: Span = .minutes(5)

  let name: String = "resourcequota-controller"
  let workers: Int = 5
  let activatedBy: [ResourceKind] = [.resourceQuota]
  let watches: [ResourceKind] = [
    .pod, .service, .endpointSlice, .configMap, .secret, .serviceAccount, .lease, .deployment,
    .replicaSet, .resourceQuota,
  ]
  let watchesDiscoveredKinds: Bool = true
  private var isResyncArmed: Bool = false

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    let (kind, now): (ResourceKind, Timestamp) = (delta.object.kind, context.time.wall)
    switch delta {
    case .added(let object):
      if kind == .resourceQuota { context.enqueue(object.reference) }
    case .updated(let old, let new) where kind == .resourceQuota:
      if old.fields["spec"] != new.fields["spec"] { context.enqueue(new.reference) }
    case .updated(let old, let new):
      guard kind == .service || new.pod.map({ !ResourceQuota.usesResources($0, at: now) }) == true
      else { return }
      for quota in context.views(of: ResourceQuota.self, in: new.key.namespace)
      where quota.usage(of: old, at: now) != quota.usage(of: new, at: now) {
        context.enqueue(quota.reference)
      }
    case .deleted(let object):
      guard kind.isNamespaced else { return }
      for quota in context.views(of: ResourceQuota.self, in: object.key.namespace)
      where !quota.resources(of: kind).isEmpty {
        context.enqueue(quota.reference)
      }
    }
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let quota: ResourceQuota = context.view(key.key) else { return .done }
    let kinds: [ResourceKind] = (watches.filter(\.isEssential) + context.discoveredKinds).filter {
      !quota.resources(of: $0).isEmpty
    }
    guard kinds.allSatisfy(\.isEssential) || context.hasSyncedDiscoveredKinds else {
      context.enqueue(key, after: .milliseconds(100))
      return .waiting(.staleCache)
    }
    if !isResyncArmed { context.arm(0, after: Self.resyncPeriod) }
    isResyncArmed = true
    let now: Timestamp = context.time.wall
    var used: ResourceList = ResourceList().amounts(
      of: quota.hard.names.filter { ResourceQuota.source(of: $0) != nil })
    for kind in kinds {
      context[kind].forEach(inNamespace: key.key.namespace) {
        used.add(quota.usage(of: $0, at: now))
      }
    }
    let updated: APIObject = quota.with(used: used, enforced: quota.hard)
    context.compare(room(used, in: quota).map { .room($0) })
    guard updated !== quota.object else { return .done }
    let changed: [String] = used.names.filter {
      used[$0]?.text != quota.used[$0]?.text || quota.hard[$0] != quota.enforced[$0]
    }
    let shown: [String] = changed.isEmpty ? used.names : changed
    context.decide(
      key, .countsQuota(room(used.amounts(of: shown), in: quota)),
      Basis(
        "syncResourceQuota",
        inputs: [
          Basis.Input(
            "status.used", quota.used.pairs, of: key, revision: quota.object.resourceVersion)
        ]))
    context.call(.update(object: updated, .status))
    return .done
  }

  mutating func timer(_ id: UInt32, _ context: inout ControllerContext) {
    isResyncArmed = false
    for quota in context.views(of: ResourceQuota.self) { context.enqueue(quota.reference) }
  }

  func purpose(ofTimer id: UInt32) -> Deadline? {
    Deadline(
      .sync, "\(name) recounts all quotas (every \(Self.resyncPeriod.brief))", isRoutine: true)
  }

  private func room(_ used: ResourceList, in quota: ResourceQuota) -> Basis.Room? {
    let places = zip(used.entries, quota.hard.amounts(of: used.names).entries).map {
      Basis.Room.Place($0.name, capacity: .quantity($1.quantity), used: .quantity($0.quantity))
    }
    return places.first.map { Basis.Room($0.name, needed: nil, in: places) }
  }

  func digest(into digest: inout Digest) {
    digest.combine(isResyncArmed)
  }
}
