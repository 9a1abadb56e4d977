import ContainerModel
import APIServer
import Basics
import ControllerRuntime
import Controllers
import Etcd
import KubeAPI
import KubeProxy
import KubeScheduler
import Kubelet
import MVCC
import PersistentCollections
import SimulationKernel

/// A whole cluster as one value: copying it is a snapshot, assigning an old copy is a rewind.
///
/// Its future is a function of its specification, its seed and the inputs it is given
/// (`apply(_:)`); `advance(to:)` lets it happen.
public struct World: Sendable {
  /// The cluster at power-on. `hosts` has the machines added and removed since.
  public let spec: ClusterSpec
  /// The present.
  public internal(set) var now = Tick.zero
  public internal(set) var hosts: [Host] = []
  /// Their numbers by name.
  package var hostNumbers = LookupTable<String, HostID>()
  public internal(set) var processes: ProcessTable = ProcessTable()
  public package(set) var network: Network
  public internal(set) var trace: Trace
  public internal(set) var loadBalancer = LoadBalancer(servers: [])
  public internal(set) var cloud: SimulatedCloud
  /// Broken rules, the first of each kind; empty in a world that is right.
  public internal(set) var monitor: InvariantMonitor
  /// The non-essential built-in kinds that have had objects, in the order of their first use.
  var activatedKinds: [ResourceKind] = []
  /// What was done to this world and not undone, in order.
  public var activeFaults: [Fault] { faultState.active }
  /// The loads that the user has turned on, the last changed at the end.
  public internal(set) var loads: [Load] = []

  /// Everything that came from outside, in order, with the record each made.
  public internal(set) var recordedInputs = PersistentLog<RecordedInput>()

  package var wheel = TimingWheel<Delivery>()
  package var etcd: EtcdCluster = EtcdCluster()
  package var api: APIConnections = APIConnections()
  package var machineChanges: MachineChanges = MachineChanges()
  var addons: AddonInstallation = AddonInstallation()
  package var faultState: FaultState = FaultState()
  package var heartbeats: Heartbeats = Heartbeats()
  /// What each restore left out, in order; of the members restored together the first tells.
  public internal(set) var restores: [RestoreReport] = []
  package var apiServers: [APIServer] = []
  package var schedulers: [SchedulerProcess] = []
  package var controllerManagers: [ControllerManager] = []
  package var cloudControllerManagers: [CloudControllerManager] = []
  // Plain arrays: each is a reference, and of most something changes between two copies of the world.
  package var kubelets: [Kubelet] = []
  /// The timer of each kubelet for the refresh of its pods' tokens, 0 for none: side by side, for who
  /// looks at thousands of timers.
  package var tokenTimers: [UInt64] = []
  package var runtimes = BoxedVector<ContainerRuntime>()
  package var proxies: [KubeProxy] = []
  package var user = UserClient()
  var etcdClients = EtcdClients()
  /// The objects that API servers were told of last, for one another.
  var recentObjects = RecentObjects()
  /// The files on persistent volumes and host paths.
  var volumeFiles: VolumeStore = VolumeStore()

  /// Deliveries so far, and a digest over all of them in order.
  public internal(set) var events: UInt64 = 0
  var rolling = Digest()
  /// Seeds the random delays of machines, disks and the cloud.
  var hardwareSeed: UInt64
  /// A bug planted by a test of the monitor; see `plant`.
  var planted: PlantedBugState?
  var revisionCauses: RevisionCauses
  /// Records that follow from a write which has none yet, the newest last; see `TraceID.awaited`.
  var earlyRecords: [(revision: Int64, record: TraceID)] = []
  /// The time of the last write that was no heartbeat, lease or event.
  public internal(set) var lastWorkAt = Tick.zero

  // Buffers of the step in hand, reused from step to step; empty between steps.
  var effects = Effects()
  var serverEffects = APIServer.Effects()
  var memberEffects: [EtcdEffect] = []
  var runtimeEffects = RuntimeEffects()
  var criRequests: [CRIRequest] = []
  var cloudRequests: [CloudRequest] = []

  /// What the world itself draws lots about.
  enum Purpose: UInt64 {
    case boot = 1
    case power, cloud
  }

  /// The world of `spec` with every machine switched off at time zero; `powerOn()` starts it.
  public init(_ spec: ClusterSpec, traceCapacity: Int = 50_000) {
    self.spec = spec
    var streams = Draws(spec.seed, 1)
    hardwareSeed = streams.next()
    network = Network(seed: streams.next())
    trace = Trace(capacity: traceCapacity)
    revisionCauses = RevisionCauses(capacity: traceCapacity)
    cloud = SimulatedCloud()
    monitor = InvariantMonitor()
    build()
  }

  /// Gives back the room of buffers that hold nothing, before a copy that is to be kept: it would
  /// keep them too.
  mutating func releaseCapacity() {
    wheel.releaseCapacity()
    api.arrivals.forget(before: now)
    for member in etcd.members.indices { etcd.members[member].releaseCapacity() }
    for server in apiServers.indices { apiServers[server].releaseCapacity() }
    effects = Effects()
    serverEffects = APIServer.Effects()
    memberEffects = []
    runtimeEffects = RuntimeEffects()
    criRequests = []
    cloudRequests = []
  }

  /// Lets etcd members and API servers, which hold the same three times, keep it once, before a copy
  /// that is to be kept. Nothing that they hold changes, nor what they do with it.
  mutating func shareReplicas() {
    etcd.shareReplicas()
    for server in apiServers.indices {
      for other in 0..<server { apiServers[server].share(with: apiServers[other]) }
    }
    // What heartbeats write all the time; of all else copies of the world share most anyway.
    for kind in [ResourceKind.lease, .node] {
      guard let server = apiServers.first else { return }
      let objects = server.objects(kind)
      for index in schedulers.indices { schedulers[index].share(kind, with: objects) }
      for index in controllerManagers.indices {
        controllerManagers[index].share(kind, with: objects)
      }
      for index in cloudControllerManagers.indices {
        cloudControllerManagers[index].share(kind, with: objects)
      }
    }
  }

  /// The kube-proxies, in host order.
  public var proxyProcesses: [ProcessID] { processes.proxies }

  /// The masters by number, found without a walk over the workers.
  public var masterHosts: [HostID] { processes.apiServers.map { processes[$0].host } }

  /// The master, worker or etcd host, or any other, of this name.
  public func host(named name: String) -> Host? { hostNumbers[name].map { hosts[$0] } }

  /// The process of this role on the host.
  public func process(_ role: Process.Role, on host: HostID) -> Process? {
    for id in hosts[host].processes where processes[id].role == role { return processes[id] }
    return nil
  }

  /// The process that `name` (its binary's name) means on the host.
  public func process(named name: String, on host: HostID) -> Process? {
    hosts[host].processes.map { processes[$0] }.first { $0.role.name == name }
  }
}

// MARK: - Running

extension World {
  /// Lets happen everything due up to `deadline`, one delivery at a time; the present is then
  /// `deadline`.
  public mutating func advance(to deadline: Tick) {
    while let (tick, delivery) = wheel.next(through: deadline) {
      now = tick
      deliver(delivery)
    }
    now = max(now, deadline)
  }

  /// Lets the next delivery happen if it is due by `deadline`. False, and the present is
  /// `deadline`, when there is none.
  @discardableResult
  public mutating func step(through deadline: Tick = .distantFuture) -> Bool {
    guard let (tick, delivery) = wheel.next(through: deadline) else {
      if deadline < .distantFuture { now = max(now, deadline) }
      return false
    }
    now = tick
    deliver(delivery)
    return true
  }

  /// Advances until `condition` holds after some delivery, looking at most every `interval`; false
  /// when `deadline` came first.
  @discardableResult
  public mutating func advance(
    to deadline: Tick, every interval: Span = .milliseconds(10), until condition: (World) -> Bool
  ) -> Bool {
    while true {
      if condition(self) { return true }
      guard now < deadline else { return false }
      advance(to: min(deadline, now + interval))
    }
  }

  /// The wall clock of a host whose clock is right.
  public var wallClock: Timestamp { .powerOn + (now - .zero) }
  /// Deliveries that wait.
  public var pendingDeliveries: Int { wheel.count }
  /// When the next delivery is due.
  public var nextTick: Tick? { wheel.nextTick }
}
