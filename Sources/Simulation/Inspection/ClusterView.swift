import Basics
import Branching
import Controllers
import Engine
import Etcd
import KubeAPI
import KubeProxy
import MVCC
import SimulationKernel

/// Read-only access to the present of a timeline, for screens.
///
/// Make one for a single frame or key and then drop it: while it exists, every change to the
/// timeline has to copy the storage that they share.
package final class ClusterView: Sendable {
  /// These two are for the queries of `Inspection`, `Story` and `Explain`. Screens use those instead.
  package let timeline: Timeline
  package let world: World

  package init(_ timeline: Timeline) {
    self.timeline = timeline
    world = timeline.world
  }

  // MARK: Machines and processes

  package var now: Tick { world.now }
  package var wallClock: Timestamp { world.wallClock }
  package var spec: ClusterSpec { world.spec }
  package var hosts: [Host] { world.hosts }
  package var processes: ProcessTable { world.processes }
  package var network: Network { world.network }
  package var isCloudDown: Bool { world.cloud.outage != nil }
  /// Changes whenever a machine is added or removed.
  package var machinesVersion: UInt64 { world.machineChanges.version }
  package func isPlanted(_ bug: PlantedBug) -> Bool { world.isPlanted(bug) }
  package func host(named name: String) -> Host? { world.host(named: name) }
  package func name(of process: ProcessID?) -> String { world.name(of: process) }

  package func process(_ role: Process.Role, on host: HostID) -> Process? {
    world.process(role, on: host)
  }

  // MARK: Objects

  package var registry: ResourceRegistry { world.registry }
  package var zoneStates: [ZoneView] { world.zoneStates }
  package var loads: [Load] { world.loads }
  package func objects(_ kind: ResourceKind) -> [APIObject] { world.objects(kind) }
  package func object(_ kind: ResourceKind, _ key: ObjectKey) -> APIObject? {
    world.object(kind, key)
  }
  package func workload(of object: APIObject) -> ObjectReference { world.workload(of: object) }
  package func beliefs(about subject: ObjectReference) -> Beliefs { world.beliefs(about: subject) }
  package func proxyView(on host: HostID) -> KubeProxyView? { world.proxyView(on: host) }
  package func proxyRules(on host: HostID) -> RuleTable? { world.proxyRules(on: host) }

  package func networkStatus(_ filter: RowFilter) -> NetworkStatus {
    NetworkStatus(world, filter, withIngresses: true)
  }

  package func controlPlane(_ masters: [String], after last: ControlPlaneStatus?)
    -> ControlPlaneStatus
  {
    ControlPlaneStatus(world, masters, after: last)
  }

  // MARK: etcd

  package var etcdMemberNames: [String] { world.etcdMemberNames }
  package var raftTiming: RaftTiming { RaftTiming(world.spec) }
  package var etcdQuotaBytes: Int { Int(world.etcdConfig(at: 0)?.quotaBackendBytes ?? 1) }
  package func etcdView(at index: Int) -> EtcdView? { world.etcdView(at: index) }
  package func etcdMemberName(_ id: UInt64) -> String { world.etcdMemberName(id) }
  package func etcdLeases(limit: Int) -> [EtcdMember.LeaseView] { world.etcdLeases(limit: limit) }
  package func nextRaftTick(of process: ProcessID) -> Tick? { world.nextRaftTick(of: process) }
  package func history(ofKey row: String) -> KeyHistory? {
    world.store.map { KeyHistory(row: row, in: $0) }
  }

  package func etcdEntries(member: Int, _ range: ClosedRange<UInt64>) -> [EtcdMember.LogEntry?] {
    world.etcdEntries(member: member, range)
  }

  package func etcdContents(
    _ arrangement: EtcdContents.Arrangement, open: Set<String>, filter: String
  ) -> EtcdContents {
    EtcdContents(world, arrangement: arrangement, open: open, filter)
  }

  /// When the user last asked for a snapshot, and when one was last restored.
  package var backupTimes: (saved: Tick?, restored: Tick?) {
    let recent = timeline.inputs[..<timeline.seen].suffix(500)
    let saved = recent.last {
      if case .etcdRequest(_, .snapshot) = $0.input { true } else { false }
    }
    let restored = recent.last { if case .etcdRestore = $0.input { true } else { false } }
    return (saved?.at, restored?.at)
  }

  // MARK: The trace, and what is pending

  package var trace: Trace { world.trace }
  package var pendingDeliveries: Int { world.pendingDeliveries }
  package func action(_ entry: Trace.Entry) -> Observation.Action { world.action(entry) }

  package func pending(limit: Int, folding: Bool, scanning: Int) -> [PendingItem] {
    world.pending(limit: limit, folding: folding, scanning: scanning)
  }

  package func messagesInFlight(limit: Int, through horizon: Tick) -> [PendingItem] {
    world.messagesInFlight(limit: limit, through: horizon)
  }
}
