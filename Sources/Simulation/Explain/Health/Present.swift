import Basics
import Engine
import Inspection
import KubeAPI

/// The words of NOW: the machines that are down, and the top of the list. The header counts the rest.
struct Present {
  let health: ClusterHealth
  let triage: Triage
  let observation: Observation

  private var world: World { triage.world }

  /// About two rows of a narrow window.
  private static let longestWording: Int = 140

  /// From the longest form to the shortest. Each names the obstacle, unless that could never fit.
  var forms: [Statement] {
    guard let top = health.main else {
      return Calm(facts: triage.facts, observation: observation).forms
    }
    let down = triage.downMachines(besides: [])
    let starting = health.troubles.all.filter(\.isChangingPower)
    let untold = down.compactMap { rest(of: $0, besides: top) }
    let machines = untold.map(words(ofDown:))
    let others = health.troubles.problems.filter { $0 != top }
    func form(_ parts: [Statement], _ remarks: [Statement] = []) -> Statement? {
      Statement(joining: machines + starting.map(\.statement) + parts + remarks)
    }
    guard !top.isDownMachine else { return [form([])].compactMap(\.self) }
    var own = wordings(of: top)
    if own.allSatisfy({ $0.text.count > Self.longestWording }) { own.append(top.statement) }
    let fault = FaultRemark(facts: triage.facts).behind(top)
    let leads = (fault.map { [[$0, own[0]]] } ?? []) + own.map { [$0] }
    return remarks(among: others).flatMap { remarks in leads.compactMap { form($0, remarks) } }
  }

  // MARK: The machines

  /// Those of the machines that the top entry's own words leave out; nil if there are none.
  private func rest(of down: Trouble, besides top: Trouble) -> Trouble? {
    guard case .controlPlane(.noQuorum(let quorum)) = top,
      case .onlyMasterOff(let master) = quorum.cause, case .nodes(let names, .off) = down
    else { return isTold(down, by: top) ? nil : down }
    let others = names.filter { $0 != master }
    return others.isEmpty ? nil : .nodes(others, .off)
  }

  /// Whether the top entry's own words say that just these machines are down.
  private func isTold(_ down: Trouble, by top: Trouble) -> Bool {
    switch top {
    case .nodes(let names, .offButReady): return down == .nodes(names, .off)
    case .nodes(let names, .unheard), .nodes(let names, .notReady):
      return down == .nodes(names, .cutOff)
    case .controlPlane(.leaderCutOff(let name, _)): return down == .nodes([name], .cutOff)
    case .controlPlane(.noQuorum): return false
    default: return reason?.short.hasSuffix(down.clause) == true
    }
  }

  private func words(ofDown down: Trouble) -> Statement {
    guard case .nodes(let names, let state) = down, names.count > 2,
      let zone = world.host(named: names[0])?.zone,
      observation.faults.contains(where: { $0.target == .zone(zone) }),
      world.hosts.lazy.filter({ $0.zone == zone && $0.isInCluster }).map(\.name).elementsEqual(
        names)
    else { return down.statement }
    let predicate = state == .off ? "off" : "cut off"
    return Statement("All \(names.count) machines in \(zone) are \(predicate).", down.claim)
  }

  // MARK: The top entry

  /// In the middle of the turns, the figures of a rollout hold nothing up: its next round is coming.
  private var reason: Obstacle? {
    // Why finds the cause on one node, which need not be that on all.
    guard health.main?.goal != nil, health.main != .lookupsFail else { return nil }
    switch health.obstacle {
    // A cause from elsewhere in the cluster is for Why to give.
    case .server?, .controlPlane?: return health.main?.subject == nil ? health.obstacle : nil
    case .controller(.surging)?, .controller(.oldPods)?:
      return world.turns.isUnderWay ? nil : health.obstacle
    // The controller gave its reason before the change that it is about to look at.
    case .waiting(let wait)? where world.controllersYetToReact.contains(wait.controller):
      // After an error, that is only its own retry.
      guard wait.error == nil else { return health.obstacle }
      return world.turns.isUnderWay ? nil : health.obstacle
    default: return health.obstacle
    }
  }

  private func wordings(of top: Trouble) -> [Statement] {
    if case .nodes(let names, let state) = top, state != .offButReady,
      let cut = triage.downMachines(besides: []).first(where: { isTold($0, by: top) })
    {
      let belief = state == .unheard ? ", but still marked Ready" : " and NotReady"
      assert(cut == .nodes(names, .cutOff))
      return [Statement((cut.clause + belief).asSentence, .all([cut.claim, top.claim]))]
    }
    if let own = FaultRemark(facts: triage.facts).inPlace(of: top) { return [own] }
    if health.troubles.onTime.contains(top),
      let words = Progress(world: world).words(for: top, heldBy: reason)
    {
      return [words]
    }
    guard let reason, !reason.isOnlyLag else {
      return [top.statement, Statement(top.clause.asSentence, top.claim)].unique
    }
    let claim = Claim.all([top.claim] + reason.claims)
    guard !reason.short.hasPrefix(top.clause) else {
      return [Statement(reason.short.asSentence, claim)]
    }
    if case .deletion(.unconfirmed(_, _, let problem, _)) = reason,
      case .deleting(let count, let example) = top,
      example.kind == .pod
    {
      let pods = count == 1 ? "A pod stays" : "\(count) pods stay"
      return [reason.long, problem].map { Statement("\(pods) Terminating: \($0).", claim) }
    }
    // The kubelet has what it lacked, and the pod's status has yet to show that.
    if case .pod(.container(_, .notCreated)) = reason, case .pod(let pod, let status) = top,
      PodHealth(status: status, isReady: false) == .failing
    {
      return [Statement("\(pod.name): \(reason.short)".asSentence, claim)]
    }
    // The reason is why the deletion does not finish, and not why it began.
    let joint = if case .deleting = top { ", but " } else { ": " }
    return [Statement((top.clause + joint + reason.short).asSentence, claim)]
  }

  // MARK: The rest

  /// What may follow the top entry, from most to nothing. Failing requests matter most.
  private func remarks(among others: [Trouble]) -> [[Statement]] {
    let meaning = Meaning(health: health, facts: triage.facts, observation: observation).statement
    let meant = meaning.map { [$0] } ?? []
    guard let traffic = others.first(where: \.isTraffic) else {
      return meant.isEmpty ? [[]] : [meant, []]
    }
    var told = [traffic.statement]
    if case .requests(let reach) = traffic {
      told.append(Statement(reach.clause.asSentence, traffic.claim))
    }
    return (meant.isEmpty ? [] : [meant + told.prefix(1)]) + told.map { [$0] } + [[]]
  }
}

extension Trouble {
  var isDownMachine: Bool {
    switch self {
    case .nodes(_, .off), .nodes(_, .cutOff): true
    default: isChangingPower
    }
  }

  fileprivate var isChangingPower: Bool {
    if case .nodes(_, let state) = self {
      state == .starting || state == .shuttingDown
    } else {
      false
    }
  }

  fileprivate var isTraffic: Bool {
    switch self {
    case .requests, .notUpYet: true
    default: false
    }
  }
}

extension Obstacle {
  /// It is what is left when no reason is known.
  fileprivate var isOnlyLag: Bool { if case .pod(.statusLags) = self { true } else { false } }
}
