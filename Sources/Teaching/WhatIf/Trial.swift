import Basics
import Engine
import Explain
import KubeAPI
import KubeProxy
import Kubectl
import MVCC
import Scenarios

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
    var isDown: Bool = false
    var missing: Int = 0
    var wasShort: Bool = false
    /// The share of its Service's requests that fail now.
    var failing: Double = 0
    var down: Span = .zero
    var lossy: Span = .zero
    var lostRequests: Double = 0
    /// What Why said about each long wait while the workload was down.
    var delays: [String] = []
    var explainedAt: Tick = .zero
  }

  let baseline: Baseline
  let failure: SingleFailure
  private(set) var world: World
  private(set) var watched: [Watched] = []
  /// Why requests still go to a dead node.
  private(set) var routingCause: String?
  private(set) var drain: KubectlDriver?
  private var positions: LookupTable<Int, Int> = LookupTable()
  /// The workloads of the pods that were created during the trial.
  private var newPods: LookupTable<ObjectKey, Int> = LookupTable()
  private var revision: Int64
  private var changedAt: Tick
  private var nextLook: Tick
  private var nextEviction: Tick = .zero
  private let end: Tick

  /// How long the pods must be left alone before Why is asked whether anything is still to come.
  private static let quietSpan: Span = .seconds(20)
  /// Time for the node to be marked NotReady, and for new leaders to be elected.
  private static let shortestOutage: Span = .seconds(70)
  /// Time for a change of a pod to reach kube-proxy's rules, even while the client is throttled.
  private static let routingDelay: Span = .seconds(5)
  private static let podPrefix: [UInt8] = Array(ResourceKind.pod.registryPrefix.utf8)

  init(_ failure: SingleFailure, from baseline: Baseline, lasting span: Span) {
    (self.failure, self.baseline, world) = (failure, baseline, baseline.world)
    revision = world.store?.revision ?? 0
    (changedAt, nextLook, end) = (world.now, world.now, world.now + span)
    switch failure.action {
    case .fail(let fault):
      // The targets come from the world itself, which therefore accepts them.
      _ = try? world.apply(.fail(fault))
      nextLook += Self.shortestOutage
      for (index, workload) in baseline.workloads.enumerated() {
        let lost = workload.replicas.count {
          $0.isServing(in: baseline.world) && !$0.isServing(in: world)
        }
        guard lost > 0, let position = watch(index) else { continue }
        // A DaemonSet is complete with a pod on each node that is left.
        if workload.isDaemonSet { watched[position].wanted -= lost }
      }
    case .kubectl(let arguments, _):
      drain = KubectlDriver(KubectlInvocation(arguments, context: KubectlContext()))
    default: break
    }
  }

  var isDraining: Bool { drain?.invocation.isFinished == false }

  /// Returns nil if it was cancelled.
  mutating func run(isCancelled: () -> Bool) -> Outcome? {
    sample()
    while world.now < end, !isSettled() {
      if isCancelled() { return nil }
      if isDraining { drain?.pump(&world) }
      let isBusy = drain != nil && world.now < changedAt + Self.routingDelay
      let step = min(isBusy ? .milliseconds(100) : .milliseconds(500), end - world.now)
      world.advance(to: world.now + step)
      count(step)
      readChanges()
      sample()
      if routingCause == nil, world.now - baseline.world.now >= .seconds(20) { explainRouting() }
    }
    count(end - world.now)
    return outcome()
  }

  // MARK: Sampling

  /// Nil for a workload that was down from the start.
  private mutating func watch(_ index: Int) -> Int? {
    if let position = positions[index] { return position }
    let workload = baseline.workloads[index]
    guard workload.strength > 0 else { return nil }
    positions[index] = watched.count
    watched.append(
      Watched(
        index: index, replicas: workload.replicas, wanted: workload.strength, changedAt: world.now))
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
      let entry = watched[position]
      if entry.changedAt == world.now {
        let serving = entry.replicas.filter { $0.isServing(in: world) }
        let isDaemonSet = baseline.workloads[entry.index].isDaemonSet
        watched[position].isDown = serving.isEmpty && (entry.wanted > 0 || isDaemonSet)
        watched[position].missing = max(0, entry.wanted - serving.count { !$0.isLeaving })
        if watched[position].missing > 0 { watched[position].wasShort = true }
      }
      guard entry.failing > 0 || world.now <= entry.changedAt + Self.routingDelay,
        let service = baseline.workloads[entry.index].service
      else { continue }
      let backends = rules?.backends(of: service.address) ?? []
      watched[position].failing =
        backends.isEmpty ? 1 : Double(backends.count(where: hasFailed)) / Double(backends.count)
    }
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
    for position in watched.indices {
      let entry = watched[position]
      if entry.isDown { watched[position].down = entry.down + span }
      guard entry.failing > 0, let service = baseline.workloads[entry.index].service else {
        continue
      }
      let load = world.load(on: ObjectReference(.service, service.key))
      watched[position].lossy = entry.lossy + span
      watched[position].lostRequests +=
        entry.failing * span.seconds * Double(load > 0 ? load : Analysis.assumedRate)
    }
  }

  private mutating func explainRouting() {
    guard let dead = watched.lazy.flatMap(\.replicas).first(where: isStranded) else { return }
    routingCause = world.whyNot(.markedNotReady(dead.pod.spec.nodeName)).summary
  }

  // MARK: Ending early

  /// Whether the pod is bound to a machine that is off.
  func isStranded(_ replica: Replica) -> Bool {
    replica.host != nil && !replica.isOnLiveMachine(in: world)
  }

  /// Whether the last sample will hold for as long as the failure lasts.
  private mutating func isSettled() -> Bool {
    guard world.now >= nextLook else { return false }
    let isWhole = !isDraining && watched.allSatisfy { $0.missing == 0 && $0.failing == 0 }
    guard world.now >= changedAt + (isWhole ? Self.routingDelay : Self.quietSpan) else {
      return false
    }
    if isWhole || isControlPlaneDown { return true }
    explainDelays()
    nextLook = world.now + Self.quietSpan
    return world.now >= nextEviction && !isAnyPodMoving()
  }

  var isControlPlaneDown: Bool {
    !world.etcdHealth.hasQuorum || !world.loadBalancer.backends.contains(where: \.isUp)
  }

  /// Whether a pod is still to be scheduled, started, stopped or evicted before the end.
  private mutating func isAnyPodMoving() -> Bool {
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
          guard let waiter = world.whyNot(.running(pod.key)).waiter, waiter.who == nil else {
            return true
          }
        } else if !replica.isLeaving, entry.missing > 0 || entry.failing > 0 {
          if replica.isReady { return true }
          guard let waiter = world.whyNot(.evicted(pod.key)).waiter, waiter.who != nil else {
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
    where entry.isDown && entry.changedAt > entry.explainedAt && entry.delays.count < 3 {
      watched[position].explainedAt = world.now
      guard let delay = obstacle(entry)?.summary, !entry.delays.contains(delay) else { continue }
      watched[position].delays.append(delay)
    }
  }

  /// Why the workload is not back at full strength.
  func obstacle(_ entry: Watched) -> WhyNot? {
    let waiting = entry.replicas.filter { $0.isLeaving || !$0.isServing(in: world) }
    if let new = waiting.first(where: { !$0.isLeaving && !isStranded($0) }) {
      return world.whyNot(.running(new.pod.key))
    }
    if let old = waiting.first(where: { !$0.isLeaving }) {
      return world.whyNot(.evicted(old.pod.key))
    }
    guard let controller = baseline.workloads[entry.index].controller else { return nil }
    if controller.kind == .statefulSet, let old = waiting.first {
      return world.whyNot(.gone(old.pod.reference))
    }
    return world.whyNot(
      controller.kind == .deployment ? .rolledOut(controller.key) : .reconciled(controller))
  }
}
