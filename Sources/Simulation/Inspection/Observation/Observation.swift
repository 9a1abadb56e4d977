import Basics
import Engine
import Etcd
import KubeAPI
import MVCC
import Raft
import SimulationKernel

/// The visible state of a world as plain values, used for display and for checks.
///
/// Objects are read from the most up-to-date etcd member.
public struct Observation: Sendable {
  public struct Node: Sendable {
    public let name: String
    public let host: HostID
    public let roles: String
    public let zone: String
    public let ip: String
    public let isPowered: Bool
    /// The status as kubectl prints it (`Ready`, `NotReady`, `NotReady,SchedulingDisabled`), or `-`
    /// if there is no Node object.
    public let status: String
    public let readiness: NodeReadiness
    public let isCordoned: Bool
    public let taints: [Taint]
    public let pods: Int
    public let cpuRequested: Int64
    public let cpuAllocatable: Int64
    public let memoryRequested: Int64
    public let memoryAllocatable: Int64
    /// The time since the node's Lease was last written, regardless of the machine's own clock.
    public internal(set) var heartbeatAge: Span?
    public internal(set) var age: Span?
    public let faults: [Fault]
  }

  public struct Pod: Sendable {
    public let uid: UID
    public let key: ObjectKey
    public let summary: PodSummary
    public let phase: PodPhase
    public let isReady: Bool
    public let isTerminating: Bool
    public let node: String
    public let ip: String
    /// When it was created, by the API server's clock.
    let created: Timestamp?
    /// The creation time as a sort key.
    public var createdMicroseconds: Int64 { created.map { ($0 - .powerOn).microseconds } ?? 0 }
    /// The age at the time of the observation.
    public internal(set) var age: Span
    /// Millicores and bytes.
    public let cpuRequested: Int64
    public let memoryRequested: Int64
    /// `ReplicaSet web-d7b8cd548`; empty for a pod without an owner.
    public let owner: String
  }

  public struct Member: Sendable {
    public let name: String
    public let process: ProcessID
    public let state: Process.State
    package let status: ProcessStatus
    public let isReachable: Bool
    /// It has been removed from the cluster, whether or not its process still runs.
    public let isRemoved: Bool
    public let role: RaftRole
    public let term: UInt64
    public let leader: String
    public let commit: UInt64
    public let applied: UInt64
    public let lastIndex: UInt64
    public let revision: Int64
    public let dbSize: Int
  }

  public struct ControlProcess: Sendable {
    public let process: ProcessID
    public let host: String
    public let role: Process.Role
    public let state: Process.State
    public let isHeldDown: Bool
    public let restarts: Int
    /// Whether the process believes that it holds its component's lease.
    public let isLeader: Bool
    /// An API server's `/readyz`. A running server that cannot reach etcd is not ready.
    public let isReady: Bool
  }

  /// The holder of a leader lease, according to etcd.
  public struct LeaseHolder: Sendable {
    public let lease: String
    public let holder: String
    public let renewAge: Span
    public let transitions: Int
  }

  public struct Action: Sendable {
    public let id: TraceID
    public let at: Tick
    public let cause: TraceID
    /// `kube-scheduler@master-2`, or `you`.
    public let who: String
    public let role: Process.Role?
    public let note: Note
  }

  public let now: Tick
  public let seed: UInt64
  public let events: UInt64
  public let revision: Int64
  public private(set) var nodes: [Node]
  public private(set) var pods: PodTable
  public let members: [Member]
  public let control: [ControlProcess]
  public let leases: [LeaseHolder]
  public let faults: [Fault]
  public let violations: [InvariantMonitor.Violation]
  /// The pods' resource requests on each node.
  private(set) var load: Load
  /// The number of restores so far. An observation cannot be updated incrementally across a
  /// restore.
  let etcdRestores: Int
  let machinesVersion: UInt64
  /// The number of running members that reach the leader, or one another if there is no leader.
  public let healthyMembers: Int
  /// The number of voting members, running or not.
  public let voters: Int
  public let learners: Int
  /// How many clusters the running members form. The other counts are about the newest.
  public let etcdClusters: Int
  /// The members that have been added, but have never started.
  public let unstartedMembers: Int
  /// etcd's alarms: while one is raised, no key can be put.
  public let alarms: [Alarm]
  public var majority: Majority { Majority(of: voters) }
  public var quorum: Int { majority.size }
  public var hasQuorum: Bool { majority.isReached(by: healthyMembers) }

  /// The pod count and resource requests on each node, excluding finished pods.
  struct Load: Sendable {
    struct Entry: Sendable {
      var pods = 0
      var cpu: Int64 = 0
      var memory: Int64 = 0
    }
    private var entries = LookupTable<String, Entry>()

    subscript(node: String) -> Entry { entries[node] ?? Entry() }

    mutating func take(_ pod: Pod, sign: Int) {
      guard !pod.node.isEmpty, !pod.phase.isFinished else { return }
      var entry = self[pod.node]
      entry.pods += sign * Int(pod.key.podSlots)
      entry.cpu += Int64(sign) * pod.cpuRequested
      entry.memory += Int64(sign) * pod.memoryRequested
      entries[pod.node] = entry
    }
  }

  /// Moves the rows out, so that they can be changed without copying.
  mutating func takeRows() -> (pods: PodTable, nodes: [Node], load: Load) {
    defer { (pods, nodes, load) = (PodTable([], wall: pods.wall), [], Load()) }
    return (pods, nodes, load)
  }
}

extension World {
  public func observe() -> Observation {
    let wall = wallClock
    var load = Observation.Load()
    let pods = objects(.pod).compactMap(\.pod).map { observe($0) }
    for pod in pods { load.take(pod, sign: 1) }
    var objects = LookupTable<String, Node>()
    for object in self.objects(.node) { objects[object.metadata.name] = object.node }
    let nodes = hosts.filter { ($0.role == .master || $0.role == .worker) && !$0.isRemoved }
      .map { observe($0, objects[$0.name], load[$0.name]) }
    return observation(pods: PodTable(pods, wall: wall), nodes: nodes, load: load)
  }

  func observation(
    pods: PodTable, nodes: [Observation.Node], load: Observation.Load
  ) -> Observation {
    let members = newestEtcdState?.members ?? []
    let leaders = LeaderFacts.roles.map(ClusterFacts(self).leader)
    return Observation(
      now: now, seed: spec.seed, events: events, revision: store?.revision ?? 0, nodes: nodes,
      pods: pods, members: etcd.members.indices.map(observeMember),
      control: observeControl(active: leaders.flatMap(\.active).map(\.id)),
      leases: leaders.compactMap(\.stored), faults: activeFaults, violations: monitor.violations,
      load: load, etcdRestores: etcd.restoreCount, machinesVersion: machineChanges.version,
      healthyMembers: connectedMembers,
      voters: etcdVoters, learners: members.count { $0.isLearner },
      etcdClusters: etcdClusters.count, unstartedMembers: members.count { $0.name.isEmpty },
      alarms: newestEtcdState?.alarms ?? [])
  }

  func observe(_ pod: Pod) -> Observation.Pod {
    var (cpu, memory): (Int64, Int64) = (0, 0)
    for container in pod.spec.containers {
      cpu += container.resources.requests.cpuMilli
      memory += container.resources.requests.memoryBytes
    }
    // Init containers, sidecars and the pod's own figures count too, but few pods have any.
    if !pod.spec.initContainers.isEmpty || PodResources.hasPodLevelRequests(pod) {
      let requests = PodResources.requests(of: pod)
      cpu = requests.cpuMilli
      memory = requests.memoryBytes
    }
    var summary: PodSummary = PodSummary(pod)
    // kubectl shows how an evicted pod's container ended, which may well be "Completed".
    if pod.status.isEvicted { summary.status = .evicted }
    if isPlanted(.podStatusIsPhase) { summary.status = PodSummary.Status(pod.status.phase) }
    return Observation.Pod(
      uid: pod.metadata.uid, key: pod.key, summary: summary, phase: pod.status.phase,
      isReady: pod.isReady,
      isTerminating: pod.metadata.deletionTimestamp != nil, node: pod.spec.nodeName,
      ip: pod.status.podIP, created: pod.metadata.creationTimestamp, age: .zero,
      cpuRequested: cpu, memoryRequested: memory,
      owner: pod.metadata.controller.map { "\($0.kind) \($0.name)" } ?? "")
  }

  func observe(
    _ host: Host, _ node: Node?, _ load: Observation.Load.Entry
  ) -> Observation.Node {
    var readiness = node?.readiness ?? .unreported
    if readiness == .unknown, isPlanted(.unknownNodeSeemsReady) { readiness = .ready }
    if readiness == .other("") { readiness = .unreported }
    let isCordoned = node?.spec.unschedulable ?? false
    let shown: NodeReadiness = readiness.isReady ? .ready : .notReady
    let status = node == nil ? "-" : shown.column(isCordoned: isCordoned)
    let lease = object(.lease, ObjectKey(namespace: "kube-node-lease", name: host.name))?.lease
    return Observation.Node(
      name: host.name, host: host.id,
      roles: host.role == .master ? "control-plane" : "<none>", zone: host.zone, ip: host.ip,
      isPowered: host.isPowered, status: status, readiness: readiness, isCordoned: isCordoned,
      taints: node?.spec.taints ?? [],
      pods: load.pods, cpuRequested: load.cpu,
      cpuAllocatable: node?.status.allocatable.cpuMilli ?? 0, memoryRequested: load.memory,
      memoryAllocatable: node?.status.allocatable.memoryBytes ?? 0,
      heartbeatAge: silence(of: host.id, lease),
      age: node?.metadata.creationTimestamp.map { wallClock - $0 },
      faults: activeFaults.filter { $0.concerns(host.name) })
  }

  /// The time since a node's Lease was last written, which is what the node lifecycle controller
  /// measures. The Lease's own timestamp is used only if it was never written in this world, such
  /// as in a world loaded from a snapshot.
  package func silence(of host: HostID, _ lease: KubeAPI.Lease?) -> Span? {
    guard let renewed = lease?.spec.renewTime else { return nil }
    return heartbeats.nodes[host].wrappedValue.map { now - $0 } ?? wallClock - renewed
  }

  private func observeMember(_ index: Int) -> Observation.Member {
    let member = etcd.members[index]
    let process = processes[processes.etcd[index]]
    let host = hosts[process.host]
    let isUp = process.isRunning
    let leader = memberIndex(member.leader, in: member.config.clusterID)
    let isInOtherCluster = isUp && member.config.clusterID != etcd.clusterID
    let known = isInOtherCluster ? member.state : newestEtcdState
    return Observation.Member(
      name: host.name, process: process.id, state: process.state,
      status: ProcessStatus(of: process, in: self),
      isReachable: isUp && host.isPowered && !network.isIsolated(host.id),
      isRemoved: known.map { $0.member(member.id) == nil } ?? isAbsent(process),
      role: isPlanted(.leaderSeemsFollower) ? .follower : member.role ?? .follower,
      term: member.term,
      leader: leader.map { hosts[processes[processes.etcd[$0]].host].name } ?? "",
      commit: member.committedIndex, applied: member.appliedIndex, lastIndex: member.lastIndex,
      revision: member.revision, dbSize: member.store?.size ?? 0)
  }

  private func observeControl(active: [ProcessID]) -> [Observation.ControlProcess] {
    var rows: [Observation.ControlProcess] = []
    for host in masterHosts {
      for id in hosts[host].processes {
        let process = processes[id]
        guard !isAbsent(process) else { continue }
        switch process.role {
        case .apiServer, .scheduler, .controllerManager, .cloudControllerManager:
          rows.append(
            Observation.ControlProcess(
              process: id, host: hosts[host].name, role: process.role, state: process.state,
              isHeldDown: process.isHeldDown, restarts: process.restarts,
              isLeader: active.contains(id),
              isReady: process.role != .apiServer || isAPIServerReady(on: hosts[host].name)))
        default: break
        }
      }
    }
    return rows
  }

  /// The newest records worth reading, newest first.
  public func actions(
    _ limit: Int, where isWanted: (Note) -> Bool = { _ in true }
  ) -> [Observation.Action] {
    trace.newest(limit) { isWanted($0.record.note) }.map(action)
  }

  /// A record of the trace with its author named.
  public func action(_ entry: Trace.Entry) -> Observation.Action {
    let process = entry.record.process.map { processes[$0] }
    let who = process.map { "\($0.role.name)@\(hosts[$0.host].name)" } ?? "you"
    return Observation.Action(
      id: entry.id, at: entry.at, cause: entry.cause, who: who, role: process?.role,
      note: entry.record.note)
  }
}

extension Fault {
  /// Whether the fault should be shown for this host.
  public func concerns(_ host: String) -> Bool {
    switch target {
    case .host(let name), .disk(let name), .clock(let name), .cloud(let name): name == host
    case .process(let name, _): name == host
    case .link(let from, let to, _): from == host || to == host
    case .zone, .container, .loop: false
    }
  }
}

extension World {
  /// The number of endpoints that a node's kube-proxy has for a Service; nil if it has no rules for
  /// the Service.
  public func proxyEndpoints(on node: String, of service: ObjectKey) -> Int? {
    guard let host = host(named: node), let process = process(.kubeProxy, on: host.id) else {
      return nil
    }
    return proxies[process.index].rules.services[service]?.endpointCount
  }
}
