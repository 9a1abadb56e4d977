import Basics
import Engine
import Explain
import Inspection
import KubeAPI

/// Guesses. None is shown unless it has cured a copy.
struct RepairCandidates {
  private let world: World

  init(_ world: World) { self.world = world }

  /// The usual repairs for a symptom, likeliest first.
  func usualRepairs(for symptom: Symptom) -> [Repair] {
    var lists: [[Command]] = []
    switch symptom {
    case .staleCaches: lists = [[.restart(includesNodes: false)], [.restart(includesNodes: true)]]
    case .writes where world.newestEtcdState?.alarms.isEmpty == false:
      lists = [[.etcdctl(["alarm", "disarm"])]]
    // A kubelet registers its node only when it starts.
    case .node(let name) where world.object(.node, ObjectKey(name: name)) == nil:
      lists = [[.onNode(name, script: "systemctl restart kubelet")]]
    case .newPods: lists = openingOfMaster
    case .configuration(let workload): lists = [[workload.kubectl("rollout", "restart")]]
    default: break
    }
    if let workload = Mechanism(world).suspect(of: symptom) {
      if workload.kind == .deployment, workload.metadata.deploymentRevision ?? 1 > 1 {
        lists.append([workload.reference.kubectl("rollout", "undo")])
      }
      let pod = Mechanism(world).pods(behind: workload.reference).first
      // Pods that wait for each other cannot find a peer that is not ready.
      for case let peers? in world.objects(.service, in: workload.key.namespace).map(\.service)
      where peers.spec.isHeadless && pod.map(peers.selects) == true {
        lists.append([peers.reference.patchSpec(#""publishNotReadyAddresses":true"#)])
      }
      if pod?.spec.nodeName == "" {
        let cordoned = world.objects(.node).filter { $0.node?.spec.unschedulable == true }
        lists += cordoned.prefix(2).map { [.kubectl(["uncordon", $0.key.name])] }
        lists += openingOfMaster
      }
    }
    let heals = world.activeFaults.reversed().map { Command.heal($0.target) }
    lists += heals.prefix(3).map { [$0] } + ((2...6).contains(heals.count) ? [heals] : [])
    return lists.map { Repair($0) }
  }

  /// Only a cluster without workers should run its pods on a master.
  private var openingOfMaster: [[Command]] {
    guard !world.hosts.contains(where: { $0.role == .worker && !$0.isRemoved }),
      let master = world.objects(.node).first?.node,
      let taint = master.spec.taints.first(where: \.isOfControlPlane)
    else { return [] }
    return [[.kubectl(["taint", "node", master.key.name, taint.key + "-"])]]
  }

  /// What an administrator does about expired certificates. `:heal` would do too.
  var certificateRenewal: [Repair] {
    let script =
      "kubeadm certs renew all; cp /etc/kubernetes/admin.conf ~/.kube/config; crictl stop $(crictl ps -q)"
    let hosts = world.activeFaults.filter { $0.effect == .expireCertificates }.map(\.target.place)
    return hosts.isEmpty ? [] : [Repair(hosts.map { .onNode($0, script: script) })]
  }

  /// Whether an API server has its etcd back, but has not started yet, or has only just done so.
  private func isHeldUpByBackOff(_ server: Process) -> Bool {
    let isLate =
      server.state == .starting || server.isRunning && world.now - server.startedAt < .minutes(1)
    return isLate && !world.lacksEtcd(server)
      && ProcessDiagnosis(world).misconfiguration(of: server) == nil
  }

  /// Ends the API servers' long back-offs, of which a new kubelet knows nothing.
  var kubeletRestart: [Repair] {
    let restarts: [Command] = world.processes.apiServers.map { world.processes[$0] }
      .filter { $0.backoff >= .seconds(40) && isHeldUpByBackOff($0) }
      .map { .onNode(world.hosts[$0.host].name, script: "systemctl restart kubelet") }
    return restarts.isEmpty ? [] : [Repair(restarts)]
  }

  /// The command that makes an API server or a workload try again at once, instead of after its back-off.
  func nudge(for symptom: Symptom) -> Repair? {
    if let restart = kubeletRestart.first { return restart }
    guard let workload = Mechanism(world).suspect(of: symptom),
      Readings(world).reading(of: .workload(workload.reference)).isFailure
    else { return nil }
    if workload.kind == .deployment {
      return Repair([workload.reference.kubectl("rollout", "restart")])
    }
    guard let pod = Mechanism(world).pods(behind: workload.reference).first, workload.kind != .pod
    else {
      return nil
    }
    return Repair([pod.reference.kubectl("delete")])
  }
}
