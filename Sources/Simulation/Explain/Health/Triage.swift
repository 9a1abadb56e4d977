import Basics
import Engine
import Inspection
import KubeAPI

/// The one type that decides what is unwell. The header counts its list, NOW shows the top, and `C` all
/// of it. Why asks it about one object at a time, also on copies of the past and the future.
///
/// Its extensions have one rule for each kind of object.
package struct Triage {
  /// The costly parts of the last list, each with what it depends on.
  struct Memory: Sendable {
    fileprivate(set) var outage: Obstacle.ControlPlane?
    fileprivate(set) var staleCaches: [Process.Role] = []
    fileprivate(set) var reach: Reach?
    fileprivate(set) var otherHarmed: [Reach] = []
    fileprivate(set) var entranceCount: Int = 0
    fileprivate(set) var dnsReach: Reach?
    fileprivate var records: UInt64?
    fileprivate var lostPods: [ObjectKey] = []
    fileprivate var stamp: Stamp?
    fileprivate var objects: TroubleList = TroubleList()
    fileprivate var exits: [Trouble]?
    fileprivate var lookups: [Trouble]?
    fileprivate var nodes: TroubleList = TroubleList()
    fileprivate var traffic: [Trouble] = []
    fileprivate var calls: [Trouble] = []
    fileprivate var sampled: (time: Tick, faults: [Fault])?
  }

  fileprivate struct Stamp: Sendable, Equatable {
    let counts: [Int]
    let faults: [Fault]
  }

  let world: World
  let facts: ClusterFacts

  package init(_ world: World) {
    self.world = world
    facts = ClusterFacts(world)
  }

  /// The list, made from scratch.
  package var list: TroubleList {
    let observation = world.observe()
    var memory = Memory()
    return list(observation, waits: world.waits(observation), memory: &memory)
  }

  /// - Parameter memory: from an earlier state of the same branch.
  func list(_ observation: Observation, waits: [Wait], memory: inout Memory) -> TroubleList {
    refresh(&memory, observation, waits)
    guard !world.isPlanted(.presentUntold) else { return TroubleList() }
    var list = entries(observation, memory: &memory)
    guard !list.isEmpty, !observation.isLarge else { return list }
    list = PowerChange(startingIn: world).fold(list)
    list = PowerChange(shuttingDownIn: world).fold(list)
    list.onTime = Progress(world: world).onTime(among: list.all)
    return list
  }

  private func entries(_ observation: Observation, memory: inout Memory) -> TroubleList {
    let gravest = [emptiedEtcd, memory.outage, ControlPlaneDiagnosis(world).alarm]
    var list = TroubleList(
      outstanding: gravest.compactMap { $0.map(Trouble.controlPlane) }, lasting: memory.traffic)
    // While nothing can be written, the objects show only their last known state.
    guard memory.outage == nil else {
      list.lasting += downMachines(besides: []) + memory.calls
      return list
    }
    list.outstanding += controlPlaneTroubles(observation, staleCaches: memory.staleCaches)
    list.lasting += memory.lostPods.map(Trouble.lostPod)
    list.append(memory.nodes)
    list.lasting += componentTroubles(observation) + manifestTroubles
    guard !observation.isEtcdOnly else { return list }
    list.append(memory.objects)
    list.lasting += memory.calls
    guard !observation.isLarge else { return list }
    list.lasting += unstableWorkloads(observation, besides: list.all.compactMap(\.subject))
    // The rest are early signs of troubles, and would only repeat those that have shown.
    if list.outstanding.isEmpty, world.spec.isSmall {
      list.outstanding = memory.exits ?? unreportedExits(observation)
      memory.exits = list.outstanding
    }
    guard list.isEmpty else { return list }
    let lookups = memory.lookups ?? failingLookups
    memory.lookups = lookups
    list.lasting = lookups + dueReactions
    return list
  }

  private func refresh(_ memory: inout Memory, _ observation: Observation, _ waits: [Wait]) {
    memory.outage = outage(observation)
    if memory.records != world.trace.total {
      memory.lostPods = lostPods(after: TraceID(memory.records ?? 0), known: memory.lostPods)
      memory.records = world.trace.total
      memory.staleCaches = staleCaches
      memory.exits = nil
      memory.lookups = nil
    }
    let stamp = stamp(observation)
    let hasChanged = memory.stamp != stamp
    if hasChanged {
      memory.stamp = stamp
      memory.objects = objectTroubles(observation)
      memory.exits = nil
      memory.lookups = nil
    }
    // A crowded cluster is sampled once a second, and after each change unless it is large.
    let isFresh = memory.sampled.map {
      world.now - $0.time < .seconds(1) && $0.faults == observation.faults
    }
    let isDue = !observation.isCrowded || isFresh != true || hasChanged && !observation.isLarge
    if isDue || hasChanged, memory.outage == nil {
      memory.nodes = nodeTroubles(observation, waits: waits)
    }
    guard isDue else { return }
    memory.sampled = (world.now, observation.faults)
    let requests = facts.requests
    let worst = requests.worst
    memory.reach = worst
    memory.otherHarmed = requests.filter {
      $0.percent < 100 && $0.target.key.name != worst?.target.key.name
    }
    memory.entranceCount = facts.entranceCount
    memory.dnsReach = memory.reach == nil ? nil : facts.lookups
    memory.traffic = memory.reach.flatMap(trouble(at:)).map { [$0] } ?? []
    memory.calls = failingCalls
  }

  private func stamp(_ observation: Observation) -> Stamp {
    // Heartbeats raise the revision all the time. The last other write is recorded just after etcd
    // applies it, which is soon enough in a crowded cluster.
    let version = observation.isCrowded ? 0 : Int(observation.revision)
    // A refusal of the user's request leaves nothing but a record.
    let mayBeRefused = world.recordedInputs.last.map { world.now - $0.at < .seconds(1) } == true
    let records = mayBeRefused && !observation.isCrowded ? Int(world.trace.total) : 0
    let counts = [
      version, records, Int(world.lastWorkAt.microseconds), observation.nodes.count,
      observation.nodes.readyCount, observation.pods.readyCount,
      observation.nodes.count { $0.isPowered }, observation.control.count { $0.isLeader },
    ]
    return Stamp(counts: counts, faults: observation.faults)
  }

  private func objectTroubles(_ observation: Observation) -> TroubleList {
    var list = TroubleList(outstanding: undecodableKeys, lasting: blockedDrains(observation))
    list.lasting += heldAutoscalers + refusedObjects
    list.append(workloadTroubles(observation))
    if list.outstanding.isEmpty { list.outstanding = stragglers(observation) }
    list.append(deletions(observation))
    // A large cluster that is at work changes in every frame, so these scans wait until it is done.
    guard list.outstanding.isEmpty || !observation.isLarge else { return list }
    list.outstanding += missingBalancers
    list.lasting += unboundClaims + uncountableBudgets
    return list
  }
}
