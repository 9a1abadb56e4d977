import Basics
import Engine
import KubeAPI

/// Who acts next, and how.
package struct Move: Sendable {
  package let actor: Actor
  /// What follows the actor's name, from the longest form to the shortest.
  var actions: [String]
  /// What stands before an action in a sentence.
  var subject: String
  var claims: [Claim]
  var promise: Statement.Promise?
  /// Gives the time, which follows the words.
  package internal(set) var wait: Wait?

  init(
    _ actor: Actor, _ actions: [String], _ claims: [Claim] = [], promise: Statement.Promise? = nil
  ) {
    (self.actor, self.actions, self.claims, self.promise) = (actor, actions, claims, promise)
    subject = actor == Actor(.etcd) ? actor.title : "The " + actor.title
  }

  /// Nothing changes until the user does one of these things.
  init(until deeds: [String], _ claims: [Claim] = [], promise: Statement.Promise? = nil) {
    self.init(.user, deeds.map { "until you " + $0 }, claims, promise: promise)
    subject = "Nobody,"
  }

  package var isUsers: Bool { actor == .user }

  /// For a list that has the actor in a column.
  package var rows: [Statement] { actions.map { Statement($0, claims, promise: promise) } }

  /// From the longest form to the shortest, without a full stop.
  package var sentences: [Statement] {
    actions.map { Statement(subject.isEmpty ? $0 : subject + " " + $0, claims, promise: promise) }
  }
}

/// Finds the next move in the state of the cluster.
struct MoveFinder {
  let world: World
  let observation: Observation
  let troubles: [Trouble]
  let waits: [Wait]

  var move: Move {
    election ?? duringOutage ?? takeover ?? prompt ?? timed ?? hindered ?? first(.start)
      ?? forbidden ?? untimed ?? first(.background) ?? idle
  }

  private func first(_ kinds: Wait.Kind...) -> Move? {
    waits.first { kinds.contains($0.kind) }?.move
  }

  /// Whether every component has had time to notice the last change.
  var isQuiet: Bool {
    let last = max(world.lastWorkAt, world.recordedInputs.last?.at ?? .zero)
    return world.now - last >= Convergence.quietSpan
      && !world.processes.contains { $0.state == .starting && !world.lacksEtcd($0) }
  }

  /// Only the user can end the main trouble.
  private func until(_ deeds: [String]) -> Move {
    let isSure = isQuiet && waits.isEmpty && troubles.first?.isLasting == true
    return Move(
      until: deeds, troubles.first?.statement.claims ?? [], promise: isSure ? .stays : nil)
  }

  private var election: Move? {
    guard let wait = first(.election) else { return nil }
    let candidate = observation.members.first {
      $0.state == .running && $0.isReachable && [.candidate, .preCandidate].contains($0.role)
    }
    return candidate.map {
      Move(Actor(.etcd), ["on \($0.name) waits for votes"], [.campaigns($0.name)])
    } ?? wait
  }

  private var duringOutage: Move? {
    let deeds: [String]
    switch troubles.first {
    case .noCluster?: return until(["run kubeadm init on a master"])
    case .controlPlaneStarting?:
      return Move(Actor(.kubelet), ["has to start the control plane's pods"])
    case .masterOff(let name)?: deeds = ["power \(name) on"]
    case .noQuorum(let healthy, let voters)?:
      deeds = ["bring back " + counted(voters / 2 + 1 - healthy, "etcd member")]
    case .noLastingQuorum(let name)?: return until(["free the disk of \(name)"])
    case .noAPIServer?: deeds = ["bring an API server back within reach"]
    case .alarm?: return until(["clear the cause, and disarm the alarm"])
    case .dataLost?: return until(["restore a snapshot"])
    case .staleCaches?: return until(["restart the components"])
    default: return nil
    }
    let vital = [Process.Role.etcd, .apiServer, .loadBalancer].map(Actor.init)
    if let start = waits.first(where: {
      $0.kind == .start && (vital.contains($0.actor) || $0.deed == nil)
    }) {
      return start.move
    }
    if troubles.first == .noAPIServer, hasReturningBackend {
      return Move(Actor(.loadBalancer), ["takes an API server back once its checks pass"])
    }
    if !isQuiet, observation.faults.isEmpty {
      return Move(Actor(.apiServer), ["serves again once it runs and etcd has a leader"])
    }
    return until(deeds)
  }

  private var hasReturningBackend: Bool {
    world.process(.loadBalancer, on: 0)?.isRunning == true
      && world.loadBalancer.backends.contains {
        !$0.isUp && world.isAPIServerLive($0.server)
          && world.isOpen(0, world.processes[$0.server].host)
      }
  }

  private var takeover: Move? {
    if let lease = first(.lease(.controllerManager), .lease(.scheduler)) { return lease }
    for case .noLeader(let role) in troubles where role != .etcd {
      if observation.control.contains(where: { $0.role == role && $0.state == .running }) {
        return Move(Actor(role), ["tries to take its Lease"])
      }
      if let start = waits.first(where: { $0.kind == .start && $0.actor == Actor(role) }) {
        return start.move
      }
      // Without a scheduler, the controllers still act.
      if role == .controllerManager || timed == nil { return until(["start a \(role.plainName)"]) }
    }
    return nil
  }

  /// What is done at once, or as soon as a container has started.
  private var prompt: Move? {
    for case .unsettled(let workload, "newly changed", _) in troubles {
      return Move(
        Actor(controller: workload.kind.singular),
        ["has to read the change to \(workload.key.name)"])
    }
    let tally = observation.pods.userTally.byStatus
    guard tally.contains(where: { PodHealth(status: $0.status, isReady: false) == .starting })
    else {
      return nil
    }
    let pods = observation.pods.userPods.lazy
      .filter { PodHealth(status: $0.summary.status, isReady: $0.isReady) == .starting }.prefix(100)
      .compactMap { world.object(.pod, $0.key)?.pod }
      .filter { pod in
        world.hindrance(of: pod) == nil && pod.status.conditions["PodScheduled"]?.status != "False"
          && !waits.contains { $0.pod == pod.key && $0.kind != .background }
      }
    let (count, unbound) = (pods.count, pods.count { $0.spec.nodeName.isEmpty })
    func some(_ count: Int) -> String { count < 100 ? counted(count, "pod") : "many pods" }
    if unbound > 0, !troubles.contains(.noLeader(.scheduler)) {
      return Move(
        Actor(.scheduler), ["has to bind \(some(unbound)) to \(unbound == 1 ? "a node" : "nodes")"],
        [.unscheduled(atLeast: unbound)])
    }
    guard count > unbound else { return nil }
    if let mount = waits.first(where: { wait in pods.contains { $0.key == wait.pod } }),
      pods.allSatisfy({
        world.wallClock - ($0.metadata.creationTimestamp ?? world.wallClock) > .seconds(10)
      })
    {
      return mount.move
    }
    return Move(Actor(.kubelet), ["has to start " + some(count - unbound)])
  }

  private var timed: Move? {
    first(.heartbeat, .eviction, .backOff, .probe, .deadline) ?? first(.termination)
  }

  private var hindered: Move? {
    guard let trouble = troubles.first(where: { $0.example?.hindrance != nil }),
      let example = trouble.example, let hindrance = example.hindrance
    else { return nil }
    let name = example.pod.name
    // The old pods of a rollout go on serving, so its deadline is the next news.
    if case .rollingOut = trouble, let stall = first(.stall) { return stall }
    switch hindrance {
    case .noNode(.labels): return until(["label a node, or change the pod"])
    case .noNode(.room): return until(["make room on a node, or request less"])
    case .noNode(.other): return until(["change the pod or a node"])
    case .noScheduler: return until(["name a scheduler that exists"])
    case .claim(let claim, false): return until(["create the claim \(claim)"])
    case .claim(let claim, true):
      return isQuiet
        ? until(["provide a volume for \(claim)"])
        : Move(
          Actor(controller: "persistentvolume-controller"), ["looks for a volume for \(claim)"])
    case .volumeHeld(let node):
      if let holder = strandedUser(of: example.pod, on: node) {
        return until(bringing: node, orDeleting: holder)
      }
      return Move(
        Actor(controller: "attachdetach-controller"),
        ["waits until no pod on \(node) uses the volume"])
    case .lostNode(let node, _):
      return example.status == "Terminating" ? until(bringing: node, orDeleting: name) : nil
    case .probe:
      return Move(
        Actor(.kubelet), ["goes on probing \(name), which fails", "goes on probing"],
        hindrance.claims(about: example.pod))
    case .missing(let object): return until(["create the \(object.kind.kind) \(object.key.name)"])
    case .image: return nil
    case .finalizer(let finalizer): return until(["remove the finalizer \(finalizer)"])
    }
  }

  private var forbidden: Move? {
    switch troubles.first {
    case .overQuota(_, _, _, let quota)?: until(["change the quota \(quota), or the workload"])
    case .unsettled(let workload, "paused", _)?:
      until(["resume the rollout of \(workload.key.name)"])
    case .evictionBlocked(let budget, _)?:
      until(["loosen the budget \(budget), or add a ready pod"])
    default: nil
    }
  }

  private func until(bringing node: String, orDeleting pod: String) -> Move {
    let back =
      world.host(named: node)?.isPowered == true ? "bring \(node) back" : "power \(node) on"
    return until([
      "\(back), or force-delete \(pod): it may still be running",
      "\(back), or force-delete \(pod)", "\(back), or force-delete its pod", back,
    ])
  }

  /// The deleted pod on a lost node that still uses one of this pod's claims.
  private func strandedUser(of key: ObjectKey, on node: String) -> String? {
    guard let host = world.host(named: node), world.isSilenced(host.id),
      let claims = world.object(.pod, key)?.pod?.claims.map(\.key)
    else { return nil }
    return observation.pods.pods(on: node, limit: 110).first { other in
      other.isTerminating
        && world.object(.pod, other.key)?.pod?.claims.contains { claims.contains($0.key) } == true
    }?.key.name
  }

  /// What a controller waits for without a timer.
  private var untimed: Move? {
    guard observation.pods.count <= ClusterPicture.tileLimit,
      !troubles.isEmpty || observation.nodes.contains(where: { $0.status != "Ready" })
        || !world.objects(.job).isEmpty
    else { return nil }
    let found = world.controllerWaits.first { _, wait in
      guard let object = world.object(wait.subject.kind, wait.subject.key) else { return false }
      guard let budget: PodDisruptionBudget = object.view() else {
        return !object.key.isSystemComponent
          && (object.kind == .job || troubles.contains { $0.workload == object.reference })
      }
      return world.livePods(in: budget.key.namespace).contains {
        budget.covers($0)
          && world.object(.node, ObjectKey(name: $0.spec.nodeName))?.node?.spec.unschedulable
            == true
      }
    }
    guard let (controller, wait) = found else { return nil }
    let name = wait.subject.key.name
    return Move(
      Actor(controller: controller),
      [
        "waits: \(name) has \(wait.current) of \(wait.desired) \(wait.unit)",
        wait.subject.kind == .podDisruptionBudget
          ? "lets no pod of the budget \(name) go" : "waits for \(name)",
      ])
  }

  private var idle: Move {
    guard let trouble = troubles.first else {
      return Move(until: [
        observation.faults.isEmpty ? "change something" : "heal the fault, or change something"
      ])
    }
    if case .jobFailed(let job, _) = trouble { return until(["create \(job.key.name) anew"]) }
    if case .noPodNetwork = trouble { return until(["apply a network add-on"]) }
    let off = observation.nodes.filter { !$0.isPowered }.map(\.name)
    if off.count == 1, troubles.allSatisfy(\.isOnlyAboutMachines) {
      return until(["power \(off[0]) on"])
    }
    guard isQuiet else {
      var move = Move(Actor(.controllerManager), ["act on each change that they see"])
      move.subject = "The controllers"
      return move
    }
    return until([observation.faults.isEmpty ? "repair it" : "heal the fault"])
  }
}

extension Trouble {
  /// Whether it asks nothing of a controller.
  fileprivate var isOnlyAboutMachines: Bool {
    switch self {
    case .membersDown, .machinesOff: true
    default: false
    }
  }
}
