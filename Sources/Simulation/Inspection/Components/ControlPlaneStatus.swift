import APIServer
import Basics
import ControllerRuntime
import Engine
import KubeAPI
import KubeScheduler
import MVCC

/// The data for the control plane view: controllers and their queues, cache revisions, and the
/// scheduler's queues and last cycle.
package struct ControlPlaneStatus: Sendable {
  package typealias ManagerView = ControllerHostView
  package typealias Verdict = Decision.NodeVerdict
  package typealias SchedulerPlugin = Plugin

  package struct Manager: Sendable {
    package let role: Process.Role
    package let host: String
    package let view: ControllerHostView
  }

  package struct Row: Sendable {
    package let manager: Int
    package let controller: ControllerHostView.Controller
  }

  /// A pod in one of the scheduler's queues.
  package struct Queued: Sendable {
    package enum Place: Sendable { case active, backoff, unschedulable }
    package let place: Place
    package let waiting: SchedulerProcess.Observation.Waiting
    package let uid: UID?
  }

  /// The state of an API server's cache of a kind.
  package enum Held: Sendable {
    case down
    /// The kind is not cached and is read from etcd each time, as Events are unless they are
    /// watched.
    case nothing
    case revision(Int64)
  }

  /// The revisions of a kind in each API server's cache and in the controller managers' informers.
  package struct Cache: Sendable {
    package let kind: ResourceKind
    package let servers: [Held]
    /// Nil if no API server caches the kind.
    package let objects: Int?
    package let informer: Int64?
    /// The revision of the latest write to the kind, if it is recent.
    package let newest: Int64
  }

  /// The leading controller managers, or the running ones if none leads.
  package private(set) var managers: [Manager] = []
  package private(set) var rows: [Row] = []
  package private(set) var servers: [String] = []
  package private(set) var caches: [Cache] = []
  package private(set) var scheduler: SchedulerProcess.Observation?
  package private(set) var schedulerHost = ""
  package private(set) var queue: [Queued] = []
  package private(set) var verdicts: [Decision.NodeVerdict] = []

  private static let queueLimit = 50

  /// - Parameter last: an earlier status. Its sorted verdicts are reused if the scheduler has made
  ///   no decision since.
  package init(_ world: World, _ masters: [String], after last: ControlPlaneStatus? = nil) {
    let hosts = masters.compactMap { world.host(named: $0) }
    for role in [Process.Role.controllerManager, .cloudControllerManager] {
      var views: [Manager] = []
      for host in hosts {
        let view = world.managerView(role, on: host.id)
        if let view { views.append(Manager(role: role, host: host.name, view: view)) }
      }
      if let leader = views.first(where: \.view.isLeader) ?? views.first { managers.append(leader) }
    }
    for (index, manager) in managers.enumerated() where manager.view.isLeader {
      rows += manager.view.controllers.map { Row(manager: index, controller: $0) }
    }
    // Most controllers never have anything to decide, and would hide those that do.
    rows =
      rows.filter { !$0.controller.lastDecision.isEmpty }
      + rows.filter { $0.controller.lastDecision.isEmpty }
    readCaches(world, hosts)
    readScheduler(world, hosts, last)
  }

  private mutating func readCaches(_ world: World, _ hosts: [Host]) {
    let views = hosts.map { world.apiServerView(on: $0.id) }
    servers = hosts.map(\.name)
    let newest = Self.newestRevisions(world)
    let informers = managers.filter(\.view.isLeader).flatMap(\.view.caches)
    caches = ResourceKind.essential.map { kind in
      let each = views.map { $0?.caches.first { $0.kind == kind } }
      return Cache(
        kind: kind,
        servers: each.map { cache in
          guard let cache else { return .down }
          return cache.isReady ? .revision(cache.revision) : .nothing
        },
        objects: each.compactMap { $0 }.filter(\.isReady).map(\.objects).max(),
        informer: informers.filter { $0.kind == kind }.map(\.resourceVersion).max(),
        newest: newest[kind] ?? 0)
    }
  }

  /// The revision of the latest write to each kind, from the end of etcd's history.
  private static func newestRevisions(_ world: World) -> [ResourceKind: Int64] {
    guard let history = world.store?.history else { return [:] }
    // Test for Leases first, because they make up nearly all writes.
    let kinds = [.lease] + ResourceKind.essential.filter { $0 != .lease }
    let prefixes = kinds.map { (kind: $0, key: Key($0.registryPrefix)) }
    var found: [ResourceKind: Int64] = [:]
    var index = history.endIndex
    let stop = max(history.startIndex, index - 1000)
    while index > stop, found.count < ResourceKind.essential.count {
      index -= 1
      let kv = history[index].kv
      for (kind, prefix) in prefixes where kv.key.hasPrefix(prefix) {
        if found[kind] == nil { found[kind] = kv.modRevision }
        break
      }
    }
    return found
  }

  private mutating func readScheduler(_ world: World, _ hosts: [Host], _ last: ControlPlaneStatus?)
  {
    for host in hosts {
      let earlier = last?.schedulerHost == host.name ? last?.scheduler : nil
      guard let view = world.schedulerView(on: host.id, limit: Self.queueLimit, after: earlier)
      else { continue }
      if scheduler == nil || view.isLeader {
        scheduler = view
        schedulerHost = host.name
      }
      if view.isLeader { break }
    }
    guard let scheduler else { return }
    func add(_ list: [SchedulerProcess.Observation.Waiting], _ place: Queued.Place) {
      for waiting in list {
        let pod = world.object(.pod, waiting.pod)?.metadata.uid
        queue.append(
          Queued(
            place: place, waiting: waiting,
            uid: pod))
      }
    }
    add(scheduler.active, .active)
    add(scheduler.backoff, .backoff)
    add(scheduler.unschedulable, .unschedulable)
    let decision = scheduler.lastDecision
    if let last, last.scheduler?.lastDecision == decision {
      verdicts = last.verdicts
      return
    }
    // The chosen node first, then by score, then the rejected nodes. Ties stay in name order.
    let nodes = decision?.nodes ?? []
    let feasible = nodes.indices.filter { nodes[$0].isFeasible }
      .map { (rank: nodes[$0].name == decision?.node ? .min : -nodes[$0].total, at: $0) }
    verdicts = feasible.sorted(by: <).map { nodes[$0.at] }
    verdicts.reserveCapacity(nodes.count)
    for at in nodes.indices where !nodes[at].isFeasible { verdicts.append(nodes[at]) }
  }

}

extension World {
  /// The view of a controller manager or a cloud controller manager.
  package func managerView(_ role: Process.Role, on host: Int) -> ControllerHostView? {
    role == .cloudControllerManager
      ? cloudControllerManagerView(on: host) : controllerManagerView(on: host)
  }
}
