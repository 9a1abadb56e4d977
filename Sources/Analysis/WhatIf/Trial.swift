import Basics
import Engine
import Explain
import KubeAPI
import KubeProxy
import Kubectl
import MVCC
import Scenarios
import Troubleshooting

/// One failure, played on a copy of the world until its outcome is settled.
///
/// It follows the pods through etcd's history, so a sample costs only as much as has changed.
struct Trial {
  /// For how long something has held without a break.
  struct Streak {
    var holds: Bool = false
    private var current: Span = .zero
    private(set) var longest: Span = .zero
    private(set) var total: Span = .zero

    mutating func add(_ span: Span) {
      current = holds ? current + span : .zero
      longest = max(longest, current)
      total = holds ? total + span : total
    }
  }

  /// A workload whose pods have died or changed.
  struct Watched {
    let index: Int
    var replicas: [Replica]
    /// How many working replicas are full strength.
    var wanted: Int
    var changedAt: Tick
    var missing: Int = 0
    /// The fewest replicas that have worked at once.
    var fewest: Int
    var down: Streak = Streak()
    var belowMajority: Streak = Streak()
    var belowBudget: Streak = Streak()
    /// The share of its Service's requests that fail now.
    var failing: Double = 0
    var lossy: Span = .zero
    var lostRequests: Double = 0
    /// What Why said about each long wait while the workload was down.
    var delays: [WhyNot] = []
    var explainedAt: Tick = .zero
  }

  let baseline: Baseline
  let failure: SingleFailure
  var world: World
  private(set) var watched: [Watched] = []
  /// The Services whose pods have changed, by their positions in the baseline, and their time without one.
  private(set) var outages: [Int: Streak] = [:]
  /// The workloads that have held up a drain.
  var blockers: [Impact] = []
  var upgrade: Upgrade?
  /// What an administrator does once the failure has been noticed.
  var response: Repair?
  /// Why requests still go to a dead node.
  private(set) var routingCause: String?
  var drain: KubectlDriver?
  private var positions: LookupTable<Int, Int> = LookupTable()
  /// The workloads of the pods that were created during the trial.
  private var newPods: LookupTable<ObjectKey, Int> = LookupTable()
  private var revision: Int64
  var changedAt: Tick
  private var nextLook: Tick
  private var nextEviction: Tick = .zero
  private var hasSkippedToleration: Bool = false
  private var end: Tick
  private let span: Span

  /// How long the pods must be left alone before Why is asked whether anything is still to come.
  static let quietSpan: Span = .seconds(20)
  /// Time for the node to be marked NotReady, and for new leaders to be elected.
  private static let shortestOutage: Span = .seconds(70)
  /// Time for a change of a pod to reach kube-proxy's rules, even while the client is throttled.
  private static let routingDelay: Span = .seconds(5)
  private static let podPrefix: [UInt8] = Array(ResourceKind.pod.registryPrefix.utf8)

  init(_ failure: SingleFailure, from baseline: Baseline, lasting span: Span) {
    self.failure = failure
    self.baseline = baseline
    world = baseline.world
    revision = world.store?.revision ?? 0
    changedAt = world.now
    nextLook = world.now
    end = world.now + span
    self.span = span
    switch failure.action {
    case .fail(let fault)?:
      // The targets come from the world itself, which therefore accepts them.
      _ = try? world.apply(.fail(fault))
      // Jobs are not judged, but their replacements may preempt what is.
      let hasPreemptor = baseline.preemptors.contains { !world.hosts[$0].isPowered }
      nextLook += hasPreemptor ? .minutes(7) : Self.shortestOutage
      for (index, workload) in baseline.workloads.enumerated() {
        let lost = workload.replicas.count {
          $0.isServing(in: baseline.world) && !$0.isServing(in: world)
        }
        guard lost > 0, let position = watch(index) else { continue }
        // A DaemonSet is complete with a pod on each node that is left.
        if workload.isDaemonSet { watched[position].wanted -= lost }
      }
    case .kubectl?: startDrain(of: failure.name)
    default: upgrade = Upgrade(world)
    }
  }

  mutating func startDrain(of node: String) {
    guard case .kubectl(let arguments, _)? = SingleFailure.drain(node).action else { return }
    drain = KubectlDriver(KubectlInvocation(arguments, context: KubectlContext()))
    changedAt = world.now
  }

  var isDraining: Bool { drain?.invocation.isFinished == false }

  /// Returns nil if it was cancelled.
  mutating func run(isCancelled: () -> Bool) -> Outcome? {
    sample()
    while upgrade != nil || world.now < end && !isSettled() {
      if isCancelled() { return nil }
      let start = world.now
      if upgrade != nil {
        advanceUpgrade()
        end = world.now + span
      }
      if world.now - baseline.world.now >= .minutes(1) { _ = response.take()?.apply(to: &world) }
      if isDraining { drain?.pump(&world) }
      let isBusy = drain != nil && world.now < changedAt + Self.routingDelay
      let step = min(isBusy ? .milliseconds(100) : .milliseconds(500), max(end - world.now, .zero))
      world.advance(to: world.now + step)
      count(world.now - start)
      readChanges()
      sample()
      if routingCause == nil, world.now - baseline.world.now >= .seconds(20), drain == nil {
        explainRouting()
      }
    }
    count(max(end - world.now, .zero))
    if failure.kind == "drain" { noteBlockers(on: failure.name) }
    return outcome()
  }

  // MARK: Sampling

  /// Nil for a workload that was down from the start.
  private mutating func watch(_ index: Int) -> Int? {
    if let position = positions[index] { return position }
    let workload = baseline.workloads[index]
    // In an upgrade, a daemon pod is away for just as long as its node.
    guard workload.strength > 0, failure != .upgrade || !workload.isDaemonSet else { return nil }
    positions[index] = watched.count
    watched.append(
      Watched(
        index: index, replicas: workload.replicas, wanted: workload.strength, changedAt: world.now,
        fewest: workload.strength))
    return watched.count - 1
  }

  private mutating func readChanges() {
    guard let store = world.store, store.revision > revision else { return }
    for position in store.firstPosition(atOrAfter: revision + 1)..<store.history.endIndex {
      let kv = store.history[position].kv
      guard kv.key.bytes.starts(with: Self.podPrefix) else { continue }
      let path = kv.key.text.split(separator: "/").suffix(2).map(String.init)
      update(ObjectKey(namespace: path[0], name: path[1]), StoredObject.object(in: kv.value)?.pod)
    }
    revision = store.revision
  }

  private mutating func update(_ key: ObjectKey, _ pod: Pod?) {
    if baseline.byPod[key] == nil, let owner = pod?.metadata.controller {
      newPods[key] = baseline.byOwner[owner.uid]
    }
    guard let index = baseline.byPod[key] ?? newPods[key], let position = watch(index) else {
      return
    }
    watched[position].replicas.removeAll { $0.pod.key == key }
    if let replica = pod.flatMap({ Replica($0, in: world) }) {
      watched[position].replicas.append(replica)
    }
    watched[position].changedAt = world.now
    changedAt = world.now
    // An autoscaler may lower the size that counts as full strength.
    if world.usesLoad,
      let desired = baseline.workloads[index].controller.flatMap(world.desiredReplicas)
    {
      watched[position].wanted = min(watched[position].wanted, desired)
    }
  }

  private mutating func sample() {
    let rules = world.clientRules
    for position in watched.indices {
      let index = watched[position].index
      let changedAt = watched[position].changedAt
      if changedAt == world.now { recount(position) }
      guard watched[position].failing > 0 || world.now <= changedAt + Self.routingDelay,
        let service = baseline.workloads[index].service
      else { continue }
      let backends = rules?.backends(of: service.address) ?? []
      watched[position].failing =
        backends.isEmpty ? 1 : Double(backends.count(where: hasFailed)) / Double(backends.count)
    }
  }

  private mutating func recount(_ position: Int) {
    var entry = watched[position]
    let workload = baseline.workloads[entry.index]
    let serving = entry.replicas.filter { $0.isServing(in: world) }
    let staying = serving.count { !$0.isLeaving }
    entry.down.holds = serving.isEmpty && (entry.wanted > 0 || workload.isDaemonSet)
    entry.belowMajority.holds = serving.count < workload.majority ?? 0
    entry.belowBudget.holds = staying < workload.budget?.needed ?? 0
    entry.missing = max(0, entry.wanted - staying)
    entry.fewest = min(entry.fewest, workload.strength - entry.missing)
    watched[position] = entry
    for place in workload.services {
      let frontage = baseline.services[place]
      let isServed = frontage.members.contains { index in
        replicas(of: index).contains { $0.isServing(in: world) && frontage.service.selects($0.pod) }
      }
      outages[place, default: Streak()].holds = !isServed
    }
  }

  func replicas(of index: Int) -> [Replica] {
    positions[index].map { watched[$0].replicas } ?? baseline.workloads[index].replicas
  }

  /// Whether an endpoint's pod has died or gone during the trial.
  private func hasFailed(_ backend: Backend) -> Bool {
    guard let key = backend.target, let index = baseline.byPod[key] ?? newPods[key],
      let position = positions[index]
    else { return false }
    return !watched[position].replicas.contains { $0.pod.key == key && $0.isServing(in: world) }
  }

  /// Adds a span in which the last sample held.
  private mutating func count(_ span: Span) {
    precondition(span >= .zero, "time went back by \(span.brief) in the trial of \(failure.target)")
    for place in outages.values.indices { outages.values[place].add(span) }
    for position in watched.indices {
      watched[position].down.add(span)
      watched[position].belowMajority.add(span)
      watched[position].belowBudget.add(span)
      let failing = watched[position].failing
      guard failing > 0, let service = baseline.workloads[watched[position].index].service else {
        continue
      }
      let load = world.load(on: ObjectReference(.service, service.key))
      watched[position].lossy = watched[position].lossy + span
      watched[position].lostRequests +=
        failing * span.seconds * Double(load > 0 ? load : Analysis.assumedRate)
    }
  }

  private mutating func explainRouting() {
    guard let dead = watched.lazy.flatMap(\.replicas).first(where: isStranded) else { return }
    let answer = WhyNot(.markedNotReady(dead.pod.spec.nodeName), in: world)
    let isInGrace = if case .nodeGracePeriod? = answer.rootObstacle { true } else { false }
    routingCause =
      failure.kind == "zone" && isInGrace
      ? "The zone's nodes are off, but stay Ready until their grace period ends." : answer.summary
  }

  // MARK: Ending early

  /// Whether the pod is bound to a machine that is off.
  func isStranded(_ replica: Replica) -> Bool {
    replica.host != nil && !replica.isOnLiveMachine(in: world)
  }

  /// Whether the last sample will hold for as long as the failure lasts.
  private mutating func isSettled() -> Bool {
    guard world.now >= nextLook, response == nil else { return false }
    let isWhole = !isDraining && watched.allSatisfy { $0.missing == 0 && $0.failing == 0 }
    guard world.now >= changedAt + (isWhole ? Self.routingDelay : Self.quietSpan) else {
      return false
    }
    if isWhole || isControlPlaneDown { return true }
    explainDelays()
    nextLook = world.now + Self.quietSpan
    guard world.now >= nextEviction else { return false }
    guard isAnyPodMoving() else { return true }
    skipToleration()
    return false
  }

  /// In a large cluster, the five minutes until a lost node's pods are evicted are most of a trial's
  /// cost. If no outage is being timed, the pods are deleted at once, as they would be then.
  private mutating func skipToleration() {
    guard failure.kind == "node", world.hosts.count > 24, nextEviction > world.now,
      !hasSkippedToleration,
      !outages.values.contains(where: \.holds),
      !watched.contains(where: {
        $0.down.holds || $0.belowMajority.holds || $0.belowBudget.holds || $0.failing > 0
      })
    else { return }
    hasSkippedToleration = true
    nextEviction = .zero
    nextLook = world.now + Self.routingDelay
    for replica in watched.flatMap(\.replicas) where isStranded(replica) && !replica.isLeaving {
      let key = replica.pod.key
      // What follows an eviction, such as a forced detach, must have time in either case.
      guard let waiter = WhyNot(.evicted(key), in: world).waiter, waiter.who != nil,
        let due = waiter.earliest, due + .minutes(15) < end
      else { continue }
      _ = try? world.apply(
        .request(APIRequest(.delete, .pod, namespace: key.namespace, name: key.name)))
    }
  }

  var isControlPlaneDown: Bool {
    let ability = ClusterAbility(of: world)
    return ability.outage(for: .balancersClient) != nil && !ability.isElecting
  }

  /// Whether a pod is still to be scheduled, started, stopped or evicted before the end.
  mutating func isAnyPodMoving() -> Bool {
    for entry in watched {
      for replica in entry.replicas {
        let pod = replica.pod
        if replica.host == nil {
          let isUnschedulable = pod.status.conditions["PodScheduled"]?.status == "False"
          if !isUnschedulable || !pod.status.nominatedNodeName.isEmpty { return true }
        } else if !isStranded(replica) {
          if replica.isLeaving { return true }
          guard !replica.isReady, entry.missing > 0 else { continue }
          // A pod whose volume is attached to a dead node waits for the user, not for a component.
          guard let waiter = WhyNot(.running(pod.key), in: world).waiter, waiter.who == nil else {
            return true
          }
        } else if !replica.isLeaving, entry.missing > 0 || entry.failing > 0 {
          if replica.isReady { return true }
          guard let waiter = WhyNot(.evicted(pod.key), in: world).waiter, waiter.who != nil else {
            continue
          }
          guard waiter.earliest ?? world.now < end else { continue }
          nextEviction = waiter.earliest ?? world.now
          return true
        }
      }
    }
    return false
  }

  private mutating func explainDelays() {
    for (position, entry) in watched.enumerated()
    where (entry.down.holds || entry.belowMajority.holds || entry.belowBudget.holds)
      && entry.changedAt > entry.explainedAt && entry.delays.count < 3
    {
      watched[position].explainedAt = world.now
      guard let delay = obstacle(entry), !entry.delays.map(\.summary).contains(delay.summary)
      else { continue }
      watched[position].delays.append(delay)
    }
  }

  /// Why the workload is not back at full strength.
  func obstacle(_ entry: Watched) -> WhyNot? {
    let waiting = entry.replicas.filter { $0.isLeaving || !$0.isServing(in: world) }
    if let new = waiting.first(where: { !$0.isLeaving && !isStranded($0) }) {
      return WhyNot(.running(new.pod.key), in: world)
    }
    if let old = waiting.first(where: { !$0.isLeaving }) {
      return WhyNot(.evicted(old.pod.key), in: world)
    }
    guard let controller = baseline.workloads[entry.index].controller else { return nil }
    if controller.kind == .statefulSet, let old = waiting.first {
      return WhyNot(.gone(old.pod.reference), in: world)
    }
    return WhyNot(
      controller.kind == .deployment ? .rolledOut(controller.key) : .reconciled(controller),
      in: world)
  }
}
