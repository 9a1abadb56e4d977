import Basics
import Engine
import Explain
import KubeAPI
import Kubectl
import MVCC
import Scenarios
import Troubleshooting

/// One failure, played on a copy of the world until its outcome is settled.
///
/// It follows the pods through etcd's history, so a sample costs only as much as has changed.
struct Trial {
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
    /// Nil unless it is a StatefulSet.
    var members: MemberLoss?
    /// What Why said about each long wait while the workload was down.
    var delays: [WhyNot] = []
    var explainedAt: Tick = .zero
  }

  let baseline: Baseline
  let failure: SingleFailure
  var world: World
  private(set) var watched: [Watched] = []
  private(set) var requests: RequestWatch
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
  private static let podPrefix: [UInt8] = Array(ResourceKind.pod.registryPrefix.utf8)

  init(_ failure: SingleFailure, from baseline: Baseline, lasting span: Span) {
    self.failure = failure
    self.baseline = baseline
    world = baseline.world
    requests = RequestWatch(baseline.entrances, in: baseline.world)
    revision = world.store?.revision ?? 0
    changedAt = world.now
    nextLook = world.now
    end = world.now + span
    self.span = span
    switch failure.action {
    case .fail(let fault)?:
      // The targets come from the world itself, which therefore accepts them.
      _ = try? world.apply(.fail(fault))
      requests.callAll(in: world)
      // Jobs are not judged, but their replacements may preempt what is.
      let hasPreemptor = baseline.preemptors.contains { !world.hosts[$0].isPowered }
      nextLook += hasPreemptor ? .minutes(7) : Self.shortestOutage
      for (index, workload) in baseline.workloads.enumerated() {
        let lost = workload.replicas.count {
          $0.isServing(in: baseline.world) && !$0.isServing(in: world)
        }
        guard lost > 0, let position = watch(index) else { continue }
        requests.noteChange(behind: workload.entrances, at: world.now)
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
      let isBusy = drain != nil && world.now < changedAt + RequestWatch.routingDelay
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
        fewest: workload.strength, members: workload.memberLoss(in: baseline.world)))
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
    // A Job is not judged, but its Service is.
    if pod?.metadata.controller?.kind == "Job" { requests.noteChange(behind: [], at: world.now) }
    guard let index = baseline.byPod[key] ?? newPods[key] else { return }
    guard let position = watch(index) else {
      return requests.noteChange(behind: baseline.workloads[index].entrances, at: world.now)
    }
    // A pod without an address gets no requests.
    if pod?.status.podIP.isEmpty != true {
      requests.noteChange(behind: baseline.workloads[index].entrances, at: world.now)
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
    for position in watched.indices where watched[position].changedAt == world.now {
      recount(position)
    }
    requests.callThoseDue(in: world)
  }

  /// For a machine that an upgrade turns off or on.
  mutating func notePowerChange(of host: Host) {
    for (index, workload) in baseline.workloads.enumerated()
    where replicas(of: index).contains(where: { $0.host == host.id }) {
      requests.noteChange(behind: workload.entrances, at: world.now)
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
    entry.members?.note(serving: serving.map(\.pod.key.name), wanted: entry.wanted)
    entry.missing = max(0, entry.wanted - staying)
    entry.fewest = min(entry.fewest, workload.strength - entry.missing)
    watched[position] = entry
  }

  /// Whether requests to one of the workload's Services fail now.
  func losesRequests(_ entry: Watched) -> Bool {
    baseline.workloads[entry.index].services.contains(where: requests.isFailing)
  }

  func replicas(of index: Int) -> [Replica] {
    positions[index].map { watched[$0].replicas } ?? baseline.workloads[index].replicas
  }

  /// Adds a span in which the last sample held.
  private mutating func count(_ span: Span) {
    precondition(span >= .zero, "time went back by \(span.brief) in the trial of \(failure.target)")
    requests.count(span)
    for position in watched.indices {
      watched[position].down.add(span)
      watched[position].belowMajority.add(span)
      watched[position].belowBudget.add(span)
      watched[position].members?.add(span)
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
    guard havePodsSettled(), !requests.isAnyFailing else { return false }
    requests.callAll(in: world)
    return !requests.isAnyFailing
  }

  private mutating func havePodsSettled() -> Bool {
    guard world.now >= nextLook, response == nil else { return false }
    let isWhole = !isDraining && watched.allSatisfy { $0.missing == 0 }
    guard world.now >= changedAt + (isWhole ? RequestWatch.routingDelay : Self.quietSpan) else {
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
      !requests.isAnyFailing,
      !watched.contains(where: { $0.down.holds || $0.belowMajority.holds || $0.belowBudget.holds })
    else { return }
    hasSkippedToleration = true
    nextEviction = .zero
    nextLook = world.now + RequestWatch.routingDelay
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
        } else if !replica.isLeaving, entry.missing > 0 || losesRequests(entry) {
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

  /// Why the workload is not back at full strength. A chain whose goal is reached explains nothing.
  func obstacle(_ entry: Watched) -> WhyNot? {
    chain(for: entry).flatMap { $0.unmet == nil ? nil : $0 }
  }

  private func chain(for entry: Watched) -> WhyNot? {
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
