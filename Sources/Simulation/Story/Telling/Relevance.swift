import Basics
import Engine
import Inspection
import KubeAPI

/// Tells side effects from the steps that matter. The guided pace does not stop for a side effect, and
/// no story waits for one. `N` and the list of actions still have it.
struct Relevance: Sendable {
  private var command: TraceID?
  /// The objects and machines of the user's last action.
  private var touched: [ObjectReference] = []
  /// How often each pod's containers have been restarted.
  private var restarts: [ObjectKey: Int] = [:]
  /// The pods that were in a crash loop before that action.
  private var looping: Set<ObjectKey> = []
  /// The Job of each CronJob that has had the first step since that action.
  private var firstRuns: [ObjectKey: String] = [:]

  /// Whether that action has repaired something.
  private var isRecovery: Bool = false
  /// When a workload's pods were first evicted from a node since that action.
  private var firstEvictions: [String: Tick] = [:]
  private var evictedAgain: Set<String> = []
  /// Whether the user has ever broken the cloud controller manager.
  private var hasCloudFailed: Bool = false

  private static let restartsOfLoop: Int = 2
  private static let mostPods: Int = 1_000

  /// Returns whether the step is a side effect.
  mutating func note(_ step: Step, in world: World) -> Bool {
    if let own = step.command {
      if StorySubject.begins(with: step) || step.actor == .opening { begin(with: step, own) }
      return false
    }
    if step.kind == .restarts {
      if restarts.count > Self.mostPods { restarts = [:] }
      for pod in step.pods { restarts[pod, default: 0] += 1 }
    }
    return isCloudsTaint(step) || isPartOfOldLoop(step) || isOfLaterRun(step, in: world)
      || followsFromEtcd(step, in: world) || changesNoLane(step, in: world)
      || isEvictedAgain(step, in: world)
  }

  private mutating func begin(with step: Step, _ own: TraceID) {
    if own != command {
      touched = []
      firstRuns = [:]
      firstEvictions = [:]
      evictedAgain = []
      if case .repairs = step.kind { isRecovery = true } else { isRecovery = false }
      looping = Set(restarts.filter { $0.value >= Self.restartsOfLoop }.keys)
    }
    command = own
    hasCloudFailed = hasCloudFailed || step.breaksCloudControllerManager
    touched += step.subjects
    if case .injectsFault(let fault) = step.kind, case .container(let pod, _) = fault.target {
      looping.remove(pod)
    }
    looping.subtract(step.pods)
  }

  /// A recovery tells who leads and who serves again, and not each process that starts.
  private func changesNoLane(_ step: Step, in world: World) -> Bool {
    switch step.kind {
    case .usesServer: true
    case .skipsServer: isRecovery || !ClusterAbility(of: world).hasQuorum
    case .startsComponents, .followsLeader, .dropsUncommittedEntries, .campaigns, .losesLease:
      isRecovery
    case .updatesRules: isRecovery && touched.contains(Claim.node(step.host))
    default: false
    }
  }

  /// A pod that always comes back to its lost node would keep its story going for ever.
  private mutating func isEvictedAgain(_ step: Step, in world: World) -> Bool {
    guard !step.pods.isEmpty, let workload = step.workloads.only else { return false }
    guard case .evicts(let node) = step.kind else { return evictedAgain.contains(workload) }
    let first = firstEvictions[workload + " on " + node, default: step.at]
    firstEvictions[workload + " on " + node] = first
    let taints = world.object(.node, ObjectKey(name: node))?.node?.spec.taints ?? []
    let lostAt = taints.first { $0.effect == "NoExecute" }?.timeAdded
    let createdAt = world.object(.pod, step.pods[0])?.metadata.creationTimestamp
    let wasBornThere = lostAt.flatMap { lost in createdAt.map { $0 > lost } } == true
    if wasBornThere || step.at - first > .seconds(5) { evictedAgain.insert(workload) }
    return evictedAgain.contains(workload)
  }

  /// The cloud controller manager is not drawn, so its Lease and its taint on a machine that is off are
  /// only in the list of actions.
  func isCloudsHousekeeping(_ step: Step) -> Bool {
    guard step.role == .cloudControllerManager, !hasCloudFailed else { return false }
    return step.kind == .takesLease || step.kind == .losesLease || isCloudsTaint(step)
  }

  private func isCloudsTaint(_ step: Step) -> Bool {
    [.addsShutdownTaint, .removesShutdownTaint].contains(step.grounds?.note.decision)
  }

  private func isPartOfOldLoop(_ step: Step) -> Bool {
    guard !step.pods.isEmpty, step.pods.allSatisfy(looping.contains) else { return false }
    return step.role == .kubelet || step.role == .kubeProxy
      || step.actor == Actor(controller: "endpointslice")
  }

  /// A CronJob's run matters only if it is the first since the user has changed that CronJob.
  private mutating func isOfLaterRun(_ step: Step, in world: World) -> Bool {
    guard let target = step.targets.first, [.pod, .job].contains(target.reference.kind) else {
      return false
    }
    let job = target.reference.kind == .job ? target.reference.key.name : target.owner
    guard let dash = job.lastIndex(of: "-"), Int(job[dash...].dropFirst()) != nil,
      case let key = ObjectKey(
        namespace: target.reference.key.namespace, name: String(job[..<dash])),
      world.object(.cronJob, key) != nil
    else { return false }
    guard touched.contains(ObjectReference(.cronJob, key)) else { return true }
    if firstRuns[key] == nil { firstRuns[key] = job }
    return firstRuns[key] != job
  }

  /// A pre-vote that an election follows, or the crash loop of a master whose etcd takes no writes.
  private func followsFromEtcd(_ step: Step, in world: World) -> Bool {
    guard step.isTrouble, !touched.contains(Claim.node(step.host)) || step.role != .etcd else {
      return false
    }
    let ability = ClusterAbility(of: world)
    if step.kind == .asksForPreVotes { return ability.hasQuorum }
    guard case .process? = step.grounds?.note.reason, step.role != .etcd,
      !step.kind.startedComponents.contains(where: { $0.role == .etcd }),
      let host = world.host(named: step.host), host.role == .master
    else { return false }
    return !ability.hasStorage(on: host.id)
  }
}

extension Step {
  fileprivate var breaksCloudControllerManager: Bool {
    switch kind {
    case .injectsFault(let fault): fault.target.role == .cloudControllerManager
    case .killsProcess(let process): process?.name == Process.Role.cloudControllerManager.name
    default: false
    }
  }
}
