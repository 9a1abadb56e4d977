import Engine
import Inspection

/// Names what is broken beside a trouble. Readers take it for the cause, so it is only ever a fault of
/// the trouble's own machine, or the process that has to act and does not run.
struct FaultRemark {
  let facts: ClusterFacts

  private var world: World { facts.world }

  /// NOW names the machines that are off or cut off in any case.
  private var faults: [Fault] {
    world.activeFaults.filter { fault in
      if [.zone, .cloud].contains(fault.target.kind) { return false }
      guard let host = world.host(named: fault.target.place) else { return true }
      return host.isPowered && !world.isCutOff(host.id)
    }
  }

  var newest: Statement? { faults.last.map(words) }

  func behind(_ trouble: Trouble) -> Statement? {
    switch trouble {
    case .component(_, let host, .down): idleMaster(host)
    case .controlPlane(.noQuorum(let quorum)) where quorum.cause == .membersDown:
      DownProcesses(of: .etcd, facts).statement
    case .controlPlane(.noEtcdLeader), .component(.etcd, _, .leaderless):
      DownProcesses(of: .etcd, facts).ofLastLeader
    case .controlPlane(.noLeader(let role)): DownProcesses(of: role, facts).ofLastLeader
    case .controlPlane(.noAPIServer):
      DownProcesses(of: .apiServer, facts).statement ?? only(expiredMasters)
    case .nodes(let names, .unheard), .nodes(let names, .notReady): silence(of: names)
    default: nil
    }
  }

  /// A process's state says more than that it does not run.
  func inPlace(of trouble: Trouble) -> Statement? {
    switch trouble {
    case .component(let role, let host, .down) where idleMaster(host) == nil:
      DownProcesses(of: role, on: role.isControlPlane ? nil : [host], facts).statement
    case .nodes(let names, .lacks(let role)): DownProcesses(of: role, on: names, facts).statement
    default: nil
    }
  }

  private var expiredMasters: [Fault] {
    faults.filter {
      $0.effect == .expireCertificates && world.host(named: $0.target.place)?.role == .master
    }
  }

  /// A master without its etcd member has no API server, and so its kubelet falls silent too.
  private func silence(of nodes: [String]) -> Statement? {
    let needed: [Process.Role] = [.kubelet, .containerRuntime, .etcd, .apiServer]
    let down = needed.lazy.compactMap { DownProcesses(of: $0, on: nodes, facts).statement }
    return nodes.only.flatMap(idleMaster) ?? down.first
      ?? only(faults.filter { $0.target.role == nil && nodes.contains(where: $0.concerns) })
  }

  /// Of several, it is not known which is to blame.
  private func only(_ faults: [Fault]) -> Statement? { faults.only.map(words) }

  private func words(_ fault: Fault) -> Statement {
    guard let role = fault.target.role, fault.use?.impact == .stops else {
      return Statement(fault.wording.state.asSentence, .fault(fault.target))
    }
    let host = fault.target.place
    return DownProcesses(of: role, on: [host], facts).statement
      ?? Statement("\(role.name) is shutting down on \(host).", .fault(fault.target))
  }

  /// A master that has lost all of its static pods, as after `kubeadm reset`.
  private func idleMaster(_ name: String) -> Statement? {
    guard let host = world.host(named: name) else { return nil }
    let components = host.processes.map { world.processes[$0] }.filter(\.isStaticPod)
    guard components.count > 1, !components.contains(where: \.isRunning) else { return nil }
    return Statement(
      "\(name) runs none of its control-plane components.",
      .all(components.map { .not(.running($0.role, on: name)) }))
  }
}
