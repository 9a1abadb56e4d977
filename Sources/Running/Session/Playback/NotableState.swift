import Basics
import Engine
import Inspection
import KubeAPI

/// A snapshot of the state whose changes are worth stopping for: conditions, phases, leaders,
/// membership, quorum, readiness, rollouts and faults. It deliberately omits heartbeats, lease
/// renewals and counters.
package struct NotableState: Sendable {
  /// A description of a change, and the affected object.
  struct Change: Sendable {
    let text: String
    var subject: ObjectReference?

    init(_ text: String, _ subject: ObjectReference? = nil) {
      self.text = text
      self.subject = subject
    }
  }

  private var nodes: [String: NodeState]
  private var pods: [UID: PodState]
  private var rollouts: [ObjectKey: Rollout]
  /// How many ready endpoints each Service has.
  private var services: [ObjectKey: Int]
  private var leaders: [String: String]
  private var processes: [ProcessID: ProcessState]
  private var faults: Set<Fault.Target>
  let milestones: StartupMilestones?
  private let hasQuorum: Bool
  /// Whether etcd has committed a write, which means that it has had a quorum.
  private let isWritten: Bool
  /// The numbers of ready (per `/readyz`) and total API servers.
  private let servers: (ready: Int, all: Int)

  private struct ProcessState: Sendable {
    let name: String
    let isUp: Bool
    var restarts: Int = 0

    /// A kubelet restarts a container at once the first time, so it is never seen to be down.
    func change(since old: ProcessState?) -> String? {
      guard let old, old.isUp == isUp else { return name + (isUp ? " is up" : " is down") }
      return isUp && restarts > old.restarts ? name + " was restarted" : nil
    }
  }

  private struct NodeState: Hashable, Sendable {
    let status: String
    /// Formatted like `unreachable:NoExecute`.
    let taints: [String]

    init(_ node: Observation.Node) {
      status = node.ready == "Unknown" ? "NotReady (Unknown)" : node.status
      taints = node.taints.map {
        "\($0.key):\($0.effect)".replacing("node.kubernetes.io/", with: "")
      }
    }

    /// A short description of the change that fits on one line.
    func change(since old: NodeState?) -> String {
      guard let old else { return status == "-" ? "added" : status }
      if old.status == "-" { return "registered" }
      if status == "-" { return "deleted" }
      var changes: [String] = []
      if old.status != status { changes.append("\(old.status) -> \(status)") }
      let (gone, new) = (
        old.taints.filter { !taints.contains($0) }, taints.filter { !old.taints.contains($0) }
      )
      if !new.isEmpty { changes.append("tainted " + new.joined(separator: ", ")) }
      if !gone.isEmpty { changes.append("taint removed: " + gone.joined(separator: ", ")) }
      return changes.joined(separator: ", ")
    }
  }

  /// If more pods than this are starting, only their final states are reported, not each step.
  private static let few = 3

  private struct PodState: Hashable, Sendable {
    let key: ObjectKey
    let status: String
    let isReady: Bool
    let node: String

    private var name: String { key.shown }

    init(_ pod: Observation.Pod) {
      self.init(pod.key, pod.summary, isReady: pod.isReady, node: pod.node)
    }

    init(_ pod: Pod) {
      self.init(
        pod.key, PodSummary(pod), isReady: pod.status.conditions.isTrue("Ready"),
        node: pod.spec.nodeName)
    }

    private init(_ key: ObjectKey, _ summary: PodSummary, isReady: Bool, node: String) {
      self.key = key
      // A failing image pull alternates between these two statuses, so treat them as one.
      status = summary.status.replacing("ImagePullBackOff", with: "ErrImagePull")
      self.isReady = isReady
      self.node = node
    }

    /// Whether the pod is waiting to be scheduled or its containers are being created.
    var isStarting: Bool { PodHealth(status: status, isReady: isReady) == .starting }

    /// A short description of the change that fits on one line.
    func change(since old: PodState?) -> String {
      guard let old else {
        let verb = status == "Running" ? "runs" : "is created"
        return "\(name) \(verb)" + (node.isEmpty ? "" : " on \(node)")
      }
      var changes: [String] = []
      if old.status != status { changes.append("\(old.status) -> \(status)") }
      if old.node != node, !node.isEmpty { changes.append("is bound to \(node)") }
      if old.isReady != isReady { changes.append(isReady ? "is ready" : "is no longer ready") }
      return name + " " + changes.joined(separator: ", ")
    }
  }

  /// A Deployment's rollout state, derived from its Progressing condition. All intermediate reasons
  /// map to `underWay`.
  private enum Rollout: Hashable, Sendable {
    case underWay, complete, late

    init(_ deployment: Deployment) {
      switch deployment.status.conditions["Progressing"]?.reason {
      case "NewReplicaSetAvailable": self = .complete
      case "ProgressDeadlineExceeded": self = .late
      default: self = .underWay
      }
    }

    func text(_ key: ObjectKey) -> String {
      switch self {
      case .underWay: "deployment \(key.shown) is rolling out"
      case .complete: "deployment \(key.shown) is rolled out"
      case .late: "deployment \(key.shown) has stalled (ProgressDeadlineExceeded)"
      }
    }
  }

  init(_ world: World) {
    let observation = world.observe()
    nodes = Dictionary(
      observation.nodes.map { ($0.name, NodeState($0)) }, uniquingKeysWith: { $1 })
    pods = Dictionary(
      observation.pods.userPods.map { ($0.uid, PodState($0)) }, uniquingKeysWith: { $1 })
    let deployments = world.userObjects(.deployment).compactMap(\.deployment)
    rollouts = Dictionary(
      deployments.map { ($0.key, Rollout($0)) }, uniquingKeysWith: { $1 })
    services = Dictionary(
      NetworkStatus(world, RowFilter("")).services.filter { !$0.key.isSystemComponent }.map {
        ($0.key, $0.ready)
      },
      uniquingKeysWith: { $1 })
    leaders = [:]
    processes = [:]
    for member in observation.members {
      if member.state == .running, member.role == .leader { leaders["etcd"] = member.name }
      processes[member.process] = ProcessState(
        name: "etcd on \(member.name)", isUp: member.state == .running)
    }
    for process in observation.control {
      let name = "\(process.role.name) on \(process.host)"
      processes[process.process] = ProcessState(
        name: name, isUp: process.state == .running, restarts: process.restarts)
    }
    for lease in observation.leases where !lease.holder.isEmpty {
      leaders[lease.lease] = lease.holderHost
    }
    faults = Set(observation.faults.map(\.target))
    milestones = StartupMilestones(observation)
    hasQuorum = observation.hasQuorum
    isWritten = observation.revision > 1
    let servers = observation.control.filter { $0.role == .apiServer }
    self.servers = (servers.count { $0.isReady }, servers.count)
  }

  /// Whether the number of ready API servers is unchanged. This must be polled, because a server
  /// that times out on etcd becomes unready without a trace record.
  func hasSameReadyServerCount(as world: World) -> Bool {
    let ready = world.masterHosts.count { world.isAPIServerReady(on: world.hosts[$0].name) }
    return ready == servers.ready
  }

  /// The changes since an earlier snapshot, most important first.
  func changes(since old: NotableState) -> [Change] {
    var found: [Change] = []
    if hasQuorum != old.hasQuorum {
      let gain = old.isWritten ? "etcd regained quorum" : "etcd has a quorum"
      found.append(Change(hasQuorum ? gain : "etcd lost quorum"))
    }
    addLeaders(since: old, to: &found)
    if servers.ready != old.servers.ready {
      found.append(
        Change(
          "\(servers.ready) of \(servers.all) API servers are ready (was \(old.servers.ready))"))
    }
    for name in nodes.keys.sorted() where old.nodes[name] != nodes[name] {
      guard let node = nodes[name] else { continue }
      found.append(
        Change(
          "\(name): \(node.change(since: old.nodes[name]))",
          ObjectReference(.node, ObjectKey(name: name))))
    }
    for id in processes.keys.sorted() {
      guard let change = processes[id]?.change(since: old.processes[id]) else { continue }
      found.append(Change(change))
    }
    addWorkloads(since: old, to: &found)
    if found.isEmpty, faults != old.faults { found.append(Change("faults changed")) }
    return found
  }

  private func addLeaders(since old: NotableState, to found: inout [Change]) {
    for name in leaders.keys.sorted() where old.leaders[name] != leaders[name] {
      found.append(Change("\(leaders[name] ?? "-") is \(name) leader"))
    }
    for name in old.leaders.keys.sorted() where leaders[name] == nil {
      found.append(Change("\(name) has no leader"))
    }
  }

  private func addWorkloads(since old: NotableState, to found: inout [Change]) {
    let isCrowd = pods.values.count { $0.isStarting } > Self.few
    for id in pods.keys.sorted() where old.pods[id] != pods[id] {
      guard let pod = pods[id] else { continue }
      if isCrowd, pod.isStarting, old.pods[id]?.isStarting ?? true { continue }
      found.append(Change(pod.change(since: old.pods[id]), ObjectReference(.pod, pod.key)))
    }
    for id in old.pods.keys.sorted() where pods[id] == nil {
      guard let pod = old.pods[id] else { continue }
      found.append(Change("\(pod.key.shown) is gone", ObjectReference(.pod, pod.key)))
    }
    for key in rollouts.keys.sorted() where old.rollouts[key] != rollouts[key] {
      guard let rollout = rollouts[key] else { continue }
      found.append(Change(rollout.text(key), ObjectReference(.deployment, key)))
    }
    for key in services.keys.sorted() {
      guard let now = services[key], now != old.services[key, default: 0] else { continue }
      found.append(
        Change(
          "service \(key.shown) has \(counted(now, "ready endpoint")) "
            + "(was \(old.services[key, default: 0]))"))
    }
  }

}

extension ObjectKey {
  /// The key, without the namespace if that is `default`.
  fileprivate var shown: String { namespace == "default" ? name : text }
}
