import Basics
import Engine
import Inspection
import KubeAPI
import SimulationKernel

/// Whether the cluster has converged, what is wrong and why, and what its users see.
package struct ClusterHealth: Sendable {
  /// What keeps the cluster from its desired state, most important first.
  package private(set) var outstanding: [Trouble] = []
  /// What is wrong although no controller has anything to do about it.
  package private(set) var lasting: [Trouble] = []
  /// The trouble that NOW tells: the one that the user last touched, or else the worst.
  package private(set) var main: Trouble?
  /// What holds that up, as Why finds it, and what Why suggests.
  package private(set) var obstacle: Obstacle?
  package private(set) var advice: String?
  /// Why nothing can be written, so that objects show their last known state.
  package private(set) var frozenBy: String?
  /// Whether the masters have an outage, and it leaves some of the user's pods running on workers.
  package private(set) var doPodsKeepRunning: Bool = false
  /// Components whose caches disagree with etcd after a restore.
  package private(set) var staleCaches: [Process.Role] = []
  package private(set) var isConverged: Bool = false
  /// The entrance at which the most requests fail.
  package private(set) var reach: Reach?
  /// Soonest first.
  package private(set) var waits: [Wait] = []
  /// The words of NOW, from the longest form to the shortest.
  package private(set) var present: [Statement] = []

  // The results of the expensive checks are kept until their inputs change.
  private var objects: (key: ObjectsKey, outstanding: [Trouble], lasting: [Trouble])?
  private var cachesCheckedAt: UInt64?
  private var exits: (changes: UInt64, troubles: [Trouble])?
  private var failingCalls: [Trouble] = []
  private var reachCheckedAt: (time: Tick, faults: [Fault])?
  private var obstacleCheckedAt: (goal: WhyNotGoal, records: UInt64, time: Tick)?

  private struct ObjectsKey: Sendable, Equatable {
    let counts: [Int]
    let faults: [Fault]
  }

  package init() {}

  package var isWell: Bool { outstanding.isEmpty && lasting.isEmpty }

  /// Reads a later state of the same branch.
  package mutating func update(_ world: World, _ observation: Observation) {
    refreshCaches(world, observation)
    waits = world.waits(observation)
    let outage = outage(in: world, observation)
    let diagnosis = ControlPlaneDiagnosis(world)
    // Behind a dead load balancer, the masters' own components go on writing.
    let isFrozen = !observation.hasQuorum || outage != nil && !diagnosis.hasServingAPIServer
    // Before the first node registers, there is no state that could be frozen.
    let hasState = !world.awaitsInit && observation.nodes.contains { $0.age != nil }
    frozenBy = isFrozen && hasState ? outage?.brief : nil
    doPodsKeepRunning = outage != nil && hasRunningPods(in: world, observation)
    outstanding = [outage, diagnosis.alarm].compactMap { $0.map(Trouble.controlPlane) }
    if outage == nil { addUnfinishedWork(in: world, observation) }
    lasting = lastingTroubles(in: world, observation)
    // These usually come with another trouble, which says more.
    if isWell, !observation.isLarge {
      let troubles = ObjectTroubles(world: world, observation: observation)
      lasting = troubles.brokenComponents + troubles.missingProxies + troubles.failingLookups
      if lasting.isEmpty { lasting = troubles.unstableWorkloads + troubles.dueReactions }
    }
    if world.isPlanted(.presentUntold) { (outstanding, lasting) = ([], []) }
    isConverged = outstanding.isEmpty && world.now - world.lastWorkAt >= Convergence.quietSpan
    main = mainTrouble(in: world)
    findObstacle(in: world, observation)
    present = Present(health: self, world: world, observation: observation).forms
  }

  private mutating func refreshCaches(_ world: World, _ observation: Observation) {
    if cachesCheckedAt != world.trace.total {
      cachesCheckedAt = world.trace.total
      staleCaches = StaleCaches(in: world).holders
    }
    // In a large cluster, heartbeats raise the revision in every frame. The last other write is
    // recorded just after etcd applies it.
    let version =
      observation.isLarge ? Int(world.lastWorkAt.microseconds) : Int(observation.revision)
    let key = ObjectsKey(
      counts: [
        version, observation.nodes.count, observation.nodes.readyCount, observation.pods.readyCount,
        observation.nodes.count { $0.isPowered }, world.machineChanges.phases.sortedKeys.count,
        observation.control.count { $0.isLeader },
        observation.isLarge ? 0 : world.hosts.count { world.hasJoined($0.id) },
      ], faults: observation.faults)
    let troubles = ObjectTroubles(world: world, observation: observation)
    if objects?.key != key { objects = (key, troubles.outstanding, troubles.lasting) }
    let isReachFresh = reachCheckedAt.map {
      world.now - $0.time < .seconds(1) && $0.faults == observation.faults
    }
    guard !observation.isLarge || isReachFresh != true else { return }
    reach = world.usersReach
    reachCheckedAt = (world.now, observation.faults)
    failingCalls = troubles.failingCalls
  }

  /// The runtimes are asked, because no pod's status changes during an outage.
  private func hasRunningPods(in world: World, _ observation: Observation) -> Bool {
    guard observation.pods.readyCount > 0 else { return false }
    let workers = observation.nodes.lazy.filter { $0.roles != "control-plane" }
    return workers.contains { node in
      world.runningPods(on: world.hosts[node.host]).contains { !$0.key.isSystemComponent }
    }
  }

  /// Why the user's writes cannot succeed.
  private func outage(in world: World, _ observation: Observation) -> Obstacle.ControlPlane? {
    if world.awaitsInit { return .noCluster }
    if world.spec.isBare, !observation.nodes.contains(where: { $0.age != nil }) { return .starting }
    let diagnosis = ControlPlaneDiagnosis(world)
    return diagnosis.lostQuorum ?? (observation.isEtcdOnly ? nil : diagnosis.lostEntrance)
  }

  private mutating func addUnfinishedWork(in world: World, _ observation: Observation) {
    let diagnosis = ControlPlaneDiagnosis(world)
    var found: [Obstacle.ControlPlane?] = [
      observation.hasLostData ? .dataLost : nil, observation.etcdVacancy, diagnosis.split,
      staleCaches.isEmpty ? nil : .staleCaches(staleCaches),
    ]
    for role in [Process.Role.controllerManager, .scheduler] where !observation.isEtcdOnly {
      let leads = observation.control.contains { $0.role == role && $0.isLeader }
      if !leads, world.outsideLeader(of: role) == nil { found.append(.noLeader(role)) }
    }
    found += world.machineChanges.phases.sortedKeys.map(diagnosis.blockedJoin)
    outstanding += found.compactMap { $0.map(Trouble.controlPlane) }
    let awaited = Set(waits.filter { $0.kind == .heartbeat }.map(\.host))
    let unheard = observation.nodes.filter { $0.isPowered && awaited.contains($0.name) }
    if !unheard.isEmpty { outstanding.append(.nodes(unheard.map(\.name), .unheard)) }
    guard !observation.isEtcdOnly else { return }
    // What `unmetGoals` adds would only repeat these.
    let isExplained = !outstanding.isEmpty
    outstanding += (objects?.outstanding ?? []).filter {
      if case .other = $0 { !isExplained } else { true }
    }
    if outstanding.isEmpty { outstanding = unreportedExits(in: world, observation) }
  }

  /// Only a small cluster has few enough runtimes to ask.
  private mutating func unreportedExits(in world: World, _ observation: Observation) -> [Trouble] {
    guard world.spec.isSmall else { return [] }
    let changes = world.trace.total + UInt64(observation.revision)
    if exits?.changes != changes {
      exits = (changes, ObjectTroubles(world: world, observation: observation).unreportedExits)
    }
    return exits?.troubles ?? []
  }

  private func lastingTroubles(in world: World, _ observation: Observation) -> [Trouble] {
    let away = observation.members.filter { !$0.isRemoved && !$0.isReachable }
    let off = observation.nodes.filter { !$0.isPowered }.map(\.name)
    var found: [Trouble] = []
    if let reach, reach.percent < 100 {
      let starting = ObjectTroubles(world: world, observation: observation).startingService(
        behind: reach)
      found.append(starting ?? .requests(reach))
    }
    let down = away.filter { $0.state != .running }.map(\.name)
    let cutOff = away.filter { $0.state == .running }.map(\.name)
    if !down.isEmpty { found.append(.membersDown(down)) }
    if !cutOff.isEmpty { found.append(.membersCutOff(cutOff)) }
    if !off.isEmpty { found.append(.machinesOff(off)) }
    return found + (objects?.lasting ?? []) + failingCalls
  }

  private func mainTrouble(in world: World) -> Trouble? {
    let all = outstanding + lasting
    if case .controlPlane? = all.first { return all.first }
    guard all.count > 1, case .request(let request)? = world.recordedInputs.last?.input else {
      return all.first
    }
    var touched = ObjectReference(request.kind, request.key)
    if case .object(let body)? = request.body, request.name.isEmpty { touched = body.reference }
    // A new Service has nothing to serve until the pods that were applied with it are ready.
    let isNewService = request.verb == .create && request.kind == .service
    if isNewService, case .workload? = all.first { return all.first }
    return all.first { $0.subject == touched } ?? all.first
  }

  private mutating func findObstacle(in world: World, _ observation: Observation) {
    if case .controlPlane(let own)? = main {
      obstacle = .controlPlane(own)
      advice = own.advice?.text.asSentence
      obstacleCheckedAt = nil
      return
    }
    // While a large cluster is busy, its obstacles change faster than they could be found.
    let isSettled = !observation.isLarge || world.now - world.lastWorkAt >= .seconds(1)
    guard let goal = main?.goal, isSettled else {
      obstacle = nil
      advice = nil
      obstacleCheckedAt = nil
      return
    }
    // etcd applies a write a moment before the trace records it.
    let changes = world.trace.total + UInt64(observation.revision)
    let records = observation.isLarge ? world.lastWorkAt.microseconds : changes
    let lifetime: Span = observation.isLarge ? .seconds(10) : .seconds(1)
    if let last = obstacleCheckedAt, last.goal == goal, last.records == records,
      world.now - last.time < lifetime
    {
      return
    }
    obstacleCheckedAt = (goal, records, world.now)
    let answer = WhyNot(goal, in: world)
    obstacle = answer.rootObstacle
    advice = answer.advice
    if obstacle != nil, world.isPlanted(.nowGuessesObstacle) {
      obstacle = .pod(.container("main", .cannotPull(image: "nginx")))
    }
  }
}

extension Observation {
  var isEtcdOnly: Bool { control.isEmpty && nodes.isEmpty }

  /// Whether the newest leader has applied its whole log, and is still behind what etcd once held.
  fileprivate var hasLostData: Bool {
    members.contains { leader in
      leader.role == .leader && leader.isReachable && leader.applied == leader.lastIndex
        && members.allSatisfy { $0.term <= leader.term && $0.revision < revision }
    }
  }

  fileprivate var etcdVacancy: Obstacle.ControlPlane? {
    let leaders = members.filter { $0.state == .running && $0.role == .leader }
    guard !leaders.contains(where: \.isReachable) else { return nil }
    return leaders.first.map { .leaderCutOff($0.name, term: $0.term) } ?? .noEtcdLeader
  }
}
