import Basics
import Engine
import Inspection
import KubeAPI

/// Keeps `Triage`'s list from frame to frame, with the reason of its top entry and the words of NOW.
package struct ClusterHealth: Sendable {
  package private(set) var troubles: TroubleList = TroubleList()
  /// The trouble that NOW tells: the one that the user last touched, or else the worst.
  package private(set) var main: Trouble?
  /// What holds that up, as Why finds it.
  package private(set) var obstacle: Obstacle?
  /// Why nothing can be written, so that objects show their last known state.
  package private(set) var frozenBy: String?
  /// The pods of the user's that outlive an outage of the masters; nil if some have not.
  private(set) var survivors: Claim?
  package private(set) var isConverged: Bool = false
  /// Soonest first.
  package private(set) var waits: [Wait] = []
  /// The words of NOW, from the longest form to the shortest.
  package private(set) var present: [Statement] = []

  private var memory: Triage.Memory = Triage.Memory()
  private var obstacleCheckedAt: (goal: WhyNotGoal, records: UInt64, time: Tick)?

  package init() {}

  package var isWell: Bool { troubles.isEmpty }
  package var doPodsKeepRunning: Bool { survivors != nil }
  /// Components whose caches disagree with etcd after a restore.
  package var staleCaches: [Process.Role] { memory.staleCaches }
  /// The Service or route at which the most requests fail.
  package var reach: Reach? { memory.reach }
  /// `+2 more`, or `64 of 80 tried`. Nil if `reach` tells all.
  package var remarkOnReach: String? {
    let others = memory.otherHarmed.map(\.target.key.name).unique.count
    if others > 0 { return "+\(others) more" }
    let isSample = memory.entranceCount > Reach.entranceLimit
    return isSample ? "\(Reach.entranceLimit) of \(memory.entranceCount) tried" : nil
  }
  /// Nil unless the user has a Service.
  package var dnsReach: Reach? { memory.dnsReach }

  /// Reads a later state of the same branch.
  ///
  /// - Parameter unsent: the first manifests' objects of unknown kinds, of which a world has no record.
  package mutating func update(
    _ world: World, _ observation: Observation, unsent: [ObjectReference] = []
  ) {
    waits = world.waits(observation)
    let triage = Triage(world)
    troubles = triage.list(observation, waits: waits, memory: &memory)
    troubles.lasting += unsent.compactMap(triage.trouble(ofUnsent:))
    frozenBy = isFrozen(world, observation) ? memory.outage?.brief : nil
    survivors = memory.outage == nil ? nil : runningPods(triage.facts, observation)
    let isQuiet = world.now - world.lastWorkAt >= Convergence.quietSpan
    isConverged = troubles.outstanding.isEmpty && isQuiet
    main = mainTrouble(in: world)
    findObstacle(in: world, observation)
    present = Present(health: self, triage: triage, observation: observation).forms
  }

  /// Whether all is well, but for a change that a component has yet to look at.
  package var onlyAwaitsReaction: Bool {
    if case .awaitsReaction? = main { troubles.count == 1 } else { false }
  }

  /// For whoever knows that nothing comes of that change.
  package mutating func expectNoReaction(_ world: World, _ observation: Observation) {
    assert(onlyAwaitsReaction)
    troubles = TroubleList()
    main = nil
    present = Present(health: self, triage: Triage(world), observation: observation).forms
  }

  private func isFrozen(_ world: World, _ observation: Observation) -> Bool {
    // Before the first node registers, there is no state that could be frozen.
    guard memory.outage != nil, !world.awaitsInit,
      observation.nodes.contains(where: { $0.age != nil })
    else { return false }
    // Behind a dead load balancer, the masters' own components go on writing.
    let ability = ClusterAbility(of: world)
    return !ability.hasQuorum || ability.entranceOutage(for: .master) != nil
  }

  /// The runtimes are asked, because no pod's status changes during an outage.
  private func runningPods(_ facts: ClusterFacts, _ observation: Observation) -> Claim? {
    let mostAsked = 30
    let nodes = observation.nodes.lazy
    let asked =
      Array(nodes.filter { !$0.isPowered }.prefix(mostAsked)) + nodes.prefix(mostAsked)
    var claims: [Claim] = []
    for node in asked {
      let ready = observation.pods.pods(on: node.name, limit: Trouble.mostClaimed).filter {
        $0.isReady && !$0.isTerminating && !$0.key.isSystemComponent
      }
      guard ready.allSatisfy({ facts.runs($0.key, on: node.host) }) else { return nil }
      claims += ready.map { .containerRuns($0.key, on: node.name) }
      if observation.isLarge, !claims.isEmpty { break }
    }
    return claims.isEmpty ? nil : .all(claims)
  }

  private func mainTrouble(in world: World) -> Trouble? {
    // NOW names the machines that are down in any case.
    let all = troubles.all.filter { !$0.isDownMachine }
    guard let worst = all.first else { return troubles.all.first }
    if case .controlPlane = worst { return worst }
    guard case .request(let request)? = world.recordedInputs.last?.input else { return worst }
    var touched = ObjectReference(request.kind, request.key)
    if case .object(let body)? = request.body, request.name.isEmpty { touched = body.reference }
    // A new Service or budget is of no use until the pods that were applied with it are ready.
    let needsPods =
      request.verb == .create && [.service, .podDisruptionBudget].contains(request.kind)
    if needsPods, case .workload = worst { return worst }
    return all.first { $0.subject == touched } ?? worst
  }

  private mutating func findObstacle(in world: World, _ observation: Observation) {
    if case .controlPlane(let own)? = main {
      obstacle = .controlPlane(own)
      obstacleCheckedAt = nil
      return
    }
    // While a large cluster is busy, its obstacles change faster than they could be found.
    let isSettled = !observation.isLarge || world.now - world.lastWorkAt >= .seconds(1)
    guard let goal = main?.goal, isSettled else {
      obstacle = nil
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
    obstacle = WhyNot(goal, in: world).rootObstacle
    if obstacle != nil, world.isPlanted(.nowGuessesObstacle) {
      obstacle = .pod(.container("main", .cannotPull(image: "nginx")))
    }
  }
}
