import Engine
import Inspection

/// Names a fault beside a trouble. Readers take it for the cause, so it must be able to be that.
struct FaultRemark {
  let world: World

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
    if case .component(_, let host, .down) = trouble { return idleMaster(host) }
    let causes = faults.filter { $0.canCause(trouble) }
    let stops = causes.filter { $0.use?.impact == .stops }
    let told = (stops.isEmpty ? causes : stops).map { idleMaster($0.target.place) ?? words($0) }
    // Of several, it is not known which is to blame.
    return Set(told.map(\.text)).count == 1 ? told.last : nil
  }

  /// For a process that the user has stopped or paused, the fault says more than "does not run".
  func inPlace(of trouble: Trouble) -> Statement? {
    let target: Fault.Target
    switch trouble {
    case .component(let role, let host, .down) where idleMaster(host) == nil:
      target = .process(host: host, name: role.name)
    case .nodes(let names, .lacks(let role)) where names.count == 1:
      target = .process(host: names[0], name: role.name)
    default: return nil
    }
    return faults.last { $0.target == target && $0.use?.impact == .stops }.map(words)
  }

  private func words(_ fault: Fault) -> Statement {
    guard let role = fault.target.role, fault.use?.impact == .stops, fault.effect != .removeManifest
    else { return Statement(fault.wording.state.asSentence, .fault(fault.target)) }
    let like = faults.filter { $0.target.role == role && $0.effect == fault.effect }.map(\.target)
    var state = fault.effect == .pause ? "paused" : "stopped"
    if world.bearsOut(.running(role, on: fault.target.place)) { state = "shutting down" }
    return Statement(
      "\(role == .kubelet ? "The " : "")\(role.name) is \(state) on \(like.map(\.place).namedMachines).",
      .all(like.prefix(Trouble.mostClaimed).map(Claim.fault)))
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

extension Fault {
  fileprivate func canCause(_ trouble: Trouble) -> Bool {
    let isCut = target.kind == .link && use?.impact == .disconnects
    switch trouble {
    case .controlPlane(.noQuorum(let quorum)):
      return quorum.cause == .membersDown && (isCut || target.role == .etcd)
    case .controlPlane(.noEtcdLeader), .component(.etcd, _, .leaderless):
      return isCut || target.role == .etcd
    case .controlPlane(.notThroughBalancer): return isCut
    case .controlPlane(.noAPIServer):
      return isCut || effect == .expireCertificates || [.etcd, .apiServer].contains(target.role)
    case .controlPlane(.noLeader(let role)): return target.role == role
    case .nodes(let names, .unheard), .nodes(let names, .notReady):
      let isHarmless = [.kubeProxy, .scheduler, .controllerManager, .cloudControllerManager]
        .contains(target.role)
      return !isHarmless && names.contains(where: concerns)
    case .requests(let reach): return isCut && reach.failure == .unreachable
    default: return false
    }
  }
}
