import Engine
import Inspection
import KubeAPI

/// The words of NOW: the main trouble with its obstacle, or that all is well.
struct Present {
  let health: ClusterHealth
  let world: World
  let observation: Observation

  /// From the longest form to the shortest. Each names the obstacle, if there is one.
  var forms: [Statement] {
    let meaning = Meaning(trouble: health.main, world: world, observation: observation).statement
    guard let trouble = health.main else {
      return meaning.map { meaning in calm.map(meaning.followed(by:)) + [meaning] } ?? calm
    }
    let (full, short) = statements(about: trouble)
    let isCauseNamed = trouble.namesItsCause || health.obstacle?.namesAFault == true
    let fault = isCauseNamed || isOnlyAStoppedMember ? nil : newestFault
    let withFault = fault.map { [$0.followed(by: full), $0.followed(by: short)] } ?? []
    let withEffect = (withFault.isEmpty ? [full, short] : withFault).map { $0.followed(by: effect) }
    guard let meaning else { return withEffect + withFault + [full, short] }
    let whole = withFault + [full, short]
    // Failing requests matter most. Next comes the meaning, since the user knows the fault.
    let meant =
      effect == nil || effect == comfort
      ? whole.map { $0.followed(by: meaning) }
      : [whole[0].followed(by: meaning).followed(by: effect)] + withEffect
    return meant + whole
  }

  private func statements(about trouble: Trouble) -> (full: Statement, short: Statement) {
    var full = trouble.statement
    var short = full
    short.text = trouble.clause.asSentence
    guard trouble.goal != nil, let obstacle = health.obstacle, !isBetweenRounds(obstacle) else {
      return (full, short)
    }
    full.text = "\(trouble.clause): \(obstacle.short)".asSentence
    full.claims += obstacle.claims
    short = full
    short.text = (trouble.subject.map { shortName(of: $0) + ": " } ?? "") + obstacle.short + "."
    return (full, short)
  }

  /// The trouble and the fault would say the same.
  private var isOnlyAStoppedMember: Bool {
    guard case .membersDown? = health.main else { return false }
    return observation.faults.allSatisfy { $0.target.role == .etcd }
  }

  /// In the middle of the turns, the figures of a rollout hold nothing up: its next round is coming.
  private func isBetweenRounds(_ obstacle: Obstacle) -> Bool {
    switch obstacle {
    case .controller(.surging), .controller(.oldPods): world.turns.isUnderWay
    default: false
    }
  }

  /// A generated name would leave no room for the obstacle.
  private func shortName(of subject: ObjectReference) -> String {
    let longestName = 30
    let pod = subject.kind == .pod ? world.object(.pod, subject.key) : nil
    let name = (pod.map(world.workload(of:)) ?? subject).key.name
    return name.count > longestName ? "A " + subject.kind.kind : name
  }

  /// What the application's users notice, or what goes on in spite of the trouble.
  private var effect: Statement? {
    for case .requests(let reach) in health.lasting where health.main != .requests(reach) {
      return Trouble.requests(reach).statement
    }
    for starting in health.lasting where starting != health.main {
      if case .notUpYet = starting { return starting.statement }
    }
    return comfort ?? straySelector
  }

  private var comfort: Statement? {
    switch health.main {
    case .controlPlane(.noQuorum)?, .controlPlane(.noAPIServer)?, .controlPlane(.balancerDown)?:
      return health.doPodsKeepRunning ? Statement("Pods keep running.") : nil
    default: return nil
    }
  }

  private var straySelector: Statement? {
    guard case .requests(let reach)? = health.main, reach.failure == .noEndpoint,
      let service = world.object(reach.target.kind, reach.target.key)?.service,
      !service.spec.selector.isEmpty,
      !world.livePods(in: service.key.namespace).contains(where: service.selects)
    else { return nil }
    return Statement("No pod has \(service.spec.selector.text).")
  }

  /// The components whose loss could explain the main trouble; nil if that is not known.
  private var suspects: [Process.Role]? {
    guard case .controlPlane(let obstacle)? = health.main else { return nil }
    // Static pods need the kubelet and the runtime to start.
    let belowEtcd: [Process.Role] = [.etcd, .kubelet, .containerRuntime]
    switch obstacle {
    case .noQuorum, .noEtcdLeader: return belowEtcd
    case .noAPIServer: return belowEtcd + [.apiServer, .loadBalancer]
    case .noLeader(let role): return belowEtcd + [.apiServer, role]
    default: return nil
    }
  }

  private func mayExplainTrouble(_ fault: Fault) -> Bool {
    guard case .process(_, let name) = fault.target, let suspects else { return true }
    return suspects.contains { $0.name == name }
  }

  /// What the user has broken.
  private var newestFault: Statement? {
    guard let last = observation.faults.last(where: mayExplainTrouble) else { return nil }
    let newest = machineFault(behind: last) ?? last
    if let machine = idleMaster(behind: newest) { return machine }
    let like = observation.faults.filter {
      $0.effect == newest.effect && $0.target.kind == newest.target.kind
        && $0.target.role == newest.target.role
    }
    let places = like.map(\.target.place)
    let list = places.count > 2 ? "\(places.count) machines" : places.joined(separator: " and ")
    let verb = places.count == 1 ? "is" : "are"
    let text =
      switch (newest.target, newest.effect, newest.use?.impact) {
      case (.host, .powerOff, _): "\(list) \(verb) off."
      case (.host, .cut, _): "\(list) \(verb) cut off."
      case (.zone(let zone), .powerOff, _): "The zone \(zone) is off."
      case (.zone(let zone), .cut, _): "The zone \(zone) is cut off."
      case (.host, .pressure(let resource), _): "\(list) \(verb) short of \(resource.noun)."
      case (.process(_, let name), _, .stops?):
        "\(name) is \(newest.effect == .pause ? "paused" : "stopped") on \(list)."
      case (.link(let from, let to, _), .cut, _): "The link from \(from) to \(to) is cut."
      default: "There is a fault: \(newest.words.joined(separator: " "))."
      }
    return Statement(text, like.prefix(3).map { .fault($0.target) })
  }

  /// A component's fault hardly matters while its whole machine is off or cut off.
  private func machineFault(behind fault: Fault) -> Fault? {
    guard case .process(let host, _) = fault.target else { return nil }
    return observation.faults.last {
      $0.target == .host(host) && ($0.effect == .powerOff || $0.effect == .cut)
    }
  }

  /// A master that has lost all of its static pods, as after `kubeadm reset`.
  private func idleMaster(behind fault: Fault) -> Statement? {
    guard case .process(let name, _) = fault.target, let host = world.host(named: name) else {
      return nil
    }
    let components = host.processes.map { world.processes[$0] }.filter(\.isStaticPod).map {
      Fault.Target.process(host: name, name: $0.role.name)
    }
    let stopped = observation.faults.filter { $0.use?.impact == .stops }.map(\.target)
    guard components.count > 1, components.allSatisfy(stopped.contains) else { return nil }
    return Statement(
      "\(name) runs none of its control-plane components.", components.prefix(3).map { .fault($0) })
  }

  // MARK: When nothing is unmet

  private var calm: [Statement] {
    guard !observation.isEtcdOnly else {
      return [Statement("etcd runs here without Kubernetes, and has a leader.")]
    }
    let running = world.userObjects(.job).lazy.map(Job.init).first {
      $0.outcome == nil && $0.active > 0
    }
    let progress = running.map { job in
      let completions = counted(Int(job.completions ?? 1), "completion")
      return "The Job \(job.key.name) is running: \(world.completions(of: job)) of \(completions)."
    }
    let verdict = Statement(
      progress ?? "The cluster has all that was asked for.", health.isConverged ? [.converged] : [])
    guard let remark = outsideLeaders ?? newestFault ?? closedNodes ?? missingBalancer else {
      return [verdict.followed(by: readyPods), verdict]
    }
    return [
      remark.followed(by: verdict).followed(by: readyPods), remark.followed(by: verdict),
      remark.followed(by: readyPods), remark,
    ]
  }

  private var readyPods: Statement {
    guard observation.pods.userCount > 0 else { return Statement("There is no application yet.") }
    let ready = observation.pods.readyCount
    guard ready > 0 else { return Statement("No pod has to run.") }
    return Statement("\(counted(ready, "pod")) \(ready == 1 ? "is" : "are") ready.")
  }

  private var outsideLeaders: Statement? {
    let names = [Process.Role.scheduler, .controllerManager].compactMap(world.outsideLeader).unique
    guard !names.isEmpty else { return nil }
    let list = names.map { Actor(outside: $0).name }.joined(separator: " and ")
    return Statement("\(list) \(names.count == 1 ? "leads" : "lead") from outside.")
  }

  private var missingBalancer: Statement? {
    observation.isLarge ? nil : MissingBalancer(in: world).map { Statement($0.sentence) }
  }

  /// The nodes that the user has closed to new pods.
  private var closedNodes: Statement? {
    let cordoned = observation.nodes.filter(\.isCordoned).map(\.name)
    if let first = cordoned.first {
      return Statement(
        (cordoned.count == 1 ? "\(first) is" : "\(cordoned.count) nodes are") + " cordoned.")
    }
    for node in observation.nodes.prefix(200) {
      if let taint = node.ownTaint { return Statement("\(node.name) has the taint \(taint.text).") }
    }
    return nil
  }
}

extension Observation.Node {
  /// The first taint that somebody has set by hand, and that keeps pods away.
  package var ownTaint: Taint? {
    let automatic = ["node.kubernetes.io/", "node-role.kubernetes.io/", "node.cloudprovider."]
    return taints.first { taint in
      taint.effect != "PreferNoSchedule" && !automatic.contains { taint.key.hasPrefix($0) }
    }
  }
}
