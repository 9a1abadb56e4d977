import Basics
import Engine
import Etcd
import Inspection
import KubeAPI
import SimulationKernel

/// Why there is no leader, or why writes are not committed.
struct CommitDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  func whyNoEtcdLeader() -> WhyNot {
    var chain: RequirementChain = RequirementChain("why does etcd have no leader?")
    let members: [Process] = world.processes.etcd.map { world.processes[$0] }
    let quorum: Int = world.etcdMajority.size
    let healthy: Int = world.healthyMembers()
    if let lost = ControlPlaneDiagnosis(world).lostQuorum {
      let hasFault = members.contains { ProcessDiagnosis(world).suppressor(of: $0) != nil }
      // Few details are shown, so the missing members come first.
      let ordered: [Process] = members.filter { !$0.isRunning } + members.filter(\.isRunning)
      return chain.waiting(
        .controlPlane(lost), ordered.map(ProcessDiagnosis(world).state),
        cause: hasFault ? nil : commonProblem(of: members)?.long,
        for: recovery(of: members, needing: quorum))
    }
    chain.pass("etcd has quorum (\(healthy) of \(world.etcdVoters))")
    if let leader = world.leaders(of: "etcd").first {
      return chain.reached("\(leader) is the etcd leader")
    }
    chain.fail(.controlPlane(.noEtcdLeader))
    return chain.answer(next(.election, among: members).map { WhyNot.Waiter($0) })
  }

  /// - Parameter isLocal: true for a master's own components, which bypass the load balancer.
  func whyNotCommitted(isLocal: Bool = false) -> WhyNot {
    let election: WhyNot = whyNoEtcdLeader()
    var chain: RequirementChain = RequirementChain("why are writes not committed?", after: election)
    guard election.unmet == nil else { return chain.answer(election.waiter) }
    if let blocked: WhyNot.Waiter = checkAlarms(&chain) ?? checkServers(&chain, isLocal: isLocal)
      ?? checkDisks(&chain)
    {
      return chain.answer(blocked)
    }
    chain.pass("nothing is blocking writes")
    return chain.answer(
      world.user.waiting.first.map {
        WhyNot.Waiter(
          "etcd", "finishes \($0.asked.words), sent \((world.now - $0.asked.at).brief) ago")
      })
  }

  /// An alarm stays raised after its cause is gone, until it is disarmed.
  private func checkAlarms(_ chain: inout RequirementChain) -> WhyNot.Waiter? {
    let alarms: [Alarm] = world.newestEtcdState?.alarms ?? []
    guard let raised = ControlPlaneDiagnosis(world).alarm else {
      chain.pass("no alarm is raised")
      return nil
    }
    chain.fail(.controlPlane(raised))
    let revision: Int64 = world.newestEtcdState?.store.revision ?? 0
    let shrink: [Command] = [
      .etcdctl(["compaction", "\(revision)"]), .etcdctl(["defrag", "--cluster"]),
    ]
    let advice: Advice =
      alarms.contains { $0.kind == .noSpace }
      ? "Delete any large keys, then run \(shrink) and \(Command.etcdctl(["alarm", "disarm"]))"
      : "Replace the corrupt member, then run etcdctl alarm disarm"
    let isCorrupt: Bool = alarms.contains { $0.kind == .corrupt }
    return .user(advice, after: faultOfDisk { isCorrupt && $0.effect == .corruptValue })
  }

  private func checkServers(_ chain: inout RequirementChain, isLocal: Bool) -> WhyNot.Waiter? {
    if !isLocal, let balancer: Process = world.process(.loadBalancer, on: 0), !balancer.isRunning {
      chain.fail(.controlPlane(.balancerDown), [ProcessDiagnosis(world).state(of: balancer)])
      return ProcessDiagnosis(world).recovery(of: balancer)
    }
    if !isLocal, let overload: WhyNot.Waiter = checkOverload(&chain) { return overload }
    let servers: [Process] = world.processes.apiServers.map { world.processes[$0] }
    let isUp: Bool =
      isLocal
      ? servers.contains(where: \.isRunning) : world.loadBalancer.backends.contains(where: \.isUp)
    if isUp {
      chain.pass("an API server is available")
      // A master's components go on as long as one API server takes their writes.
      let isAnyTrusted = ClusterAbility(of: world).entranceOutage(for: .master) == nil
      return isLocal && isAnyTrusted ? nil : checkCertificates(of: servers, &chain)
    }
    chain.fail(
      .controlPlane(.noAPIServer), servers.map(ProcessDiagnosis(world).state),
      cause: commonProblem(of: servers)?.long)
    if !isLocal, let balancer: Process = world.process(.loadBalancer, on: 0),
      ProcessDiagnosis(world).suppressor(of: balancer) != nil
    {
      return ProcessDiagnosis(world).recovery(of: balancer)
    }
    if let server: Process = servers.first(where: world.lacksEtcd),
      servers.allSatisfy({ world.lacksEtcd($0) || $0.state == .stopped })
    {
      return ProcessDiagnosis(world).recovery(of: server)
    }
    return recovery(of: servers, needing: 1)
  }

  private func checkCertificates(of servers: [Process], _ chain: inout RequirementChain)
    -> WhyNot.Waiter?
  {
    for server in servers where server.isRunning {
      guard let error = world.certificateError(of: server.id, seenFrom: 0) else { continue }
      let hasExpired = world.certificateExpiry(of: server.id) < world.wallClock(of: 0)
      chain.fail(
        .server(.certificate(host: world.hosts[server.host].name, hasExpired: hasExpired)), [error])
      return .user(after: ProcessDiagnosis(world).suppressor(of: server))
    }
    return nil
  }

  /// What is wrong with the processes of a group that are down, if there are only one or two.
  private func commonProblem(of group: [Process]) -> Obstacle? {
    let down = group.filter { !$0.isRunning }
    return (1...2).contains(down.count)
      ? .components(down.map { ProcessDiagnosis(world).failure(of: $0) }) : nil
  }

  /// An overloaded server counts unless the load balancer has another that it uses instead.
  private func checkOverload(_ chain: inout RequirementChain) -> WhyNot.Waiter? {
    let running: [Process] = world.processes.apiServers.map { world.processes[$0] }.filter(
      \.isRunning)
    let used: [Process] = running.filter { server in
      world.loadBalancer.backends.contains { $0.server == server.id && $0.isUp }
    }
    let servers: [Process] = used.isEmpty ? running : used
    let overloads: [FaultImpact] = servers.compactMap { server in
      ActiveFaults(world).faultImpacts(to: server.id).first {
        if case .overload = $0.fault.effect { true } else { false }
      }
    }
    guard let first: FaultImpact = overloads.first else { return nil }
    let advice: Advice = "End the overload with \(overloads.map { Command.heal($0.fault.target) })"
    chain.fail(
      .server(.overloaded(overloads.count, of: running.count)),
      overloads.map(\.fault.text), advice: advice)
    return .user(advice, after: first.recordedInput)
  }

  /// A bad disk delays writes only if the other members are not a majority.
  private func checkDisks(_ chain: inout RequirementChain) -> WhyNot.Waiter? {
    let bad: [String] = ActiveFaults(world).hostsOfBadDisks
    if bad.isEmpty { return nil }
    let names: String = bad.joined(separator: ", ")
    if chain.require(
      world.etcdMajority.isReached(by: world.healthyMembers(without: bad)),
      "a majority can commit without the slow or full disk on \(names)",
      else: .server(.slowDisks(bad)))
    {
      return nil
    }
    return .user(after: faultOfDisk { fault in bad.contains { fault.target == .disk($0) } })
  }

  /// The latest active disk fault that matches `isMeant`.
  private func faultOfDisk(_ isMeant: (Fault) -> Bool) -> RecordedInput? {
    world.recordedInputs.last { recorded in
      guard case .fail(let fault) = recorded.input, case .disk = fault.target else { return false }
      return isMeant(fault) && world.end(of: recorded) == nil
    }
  }

  func whyNoLeader(_ component: String) -> WhyNot {
    var chain: RequirementChain = RequirementChain("why does \(component) have no leader?")
    let role = Process.Role.allCases.first { $0.name == component }
    if let outsider = role.flatMap(world.outsideLeader) {
      return chain.reached("\(outsider) is the leader, outside the simulation")
    }
    let candidates: [Process] = world.installedProcesses.filter { $0.role.name == component }
    let running: [Process] = candidates.filter(\.isRunning)
    guard !running.isEmpty else {
      chain.fail(
        .server(.noReplica(component: component)), candidates.map(ProcessDiagnosis(world).state),
        behind: commonProblem(of: candidates))
      return chain.answer(recovery(of: candidates, needing: 1))
    }
    chain.pass("\(running.count) of \(candidates.count) replicas are running")
    let writes: WhyNot = whyNotCommitted(isLocal: true)
    guard
      chain.require(
        writes, "the leader lease can be written", else: "the leader lease cannot be written")
    else { return chain.answer(writes.waiter) }
    if let leader = world.leaders(of: component).first {
      return chain.reached("\(leader) is the leader")
    }
    if let overload: WhyNot.Waiter = checkOverload(&chain) { return chain.answer(overload) }
    let faulty = running.compactMap(ProcessDiagnosis(world).misconfiguration)
    if faulty.count == running.count {
      return chain.blocked(.components([faulty[0]]), advice: faulty[0].advice)
    }
    chain.fail(.controlPlane(.noLeader(running[0].role)))
    let takeover: PendingItem? = world.next { item in
      item.topic == .lease && item.kind == .deadline && running.contains { $0.id == item.process }
    }
    return chain.answer(takeover.map { WhyNot.Waiter($0) })
  }

  private func next(_ topic: Deadline.Topic, among group: [Process]) -> PendingItem? {
    world.next { item in item.topic == topic && group.contains { $0.id == item.process } }
  }

  private func recovery(of group: [Process], needing needed: Int) -> WhyNot.Waiter {
    let fault: RecordedInput? = ProcessDiagnosis(world).decisiveFault(
      against: group, needing: needed)
    if let found = group.lazy.compactMap(ProcessDiagnosis(world).misconfiguration).first {
      return .user(found.advice, after: fault)
    }
    return .next(next(.start, among: group), after: fault)
  }
}
