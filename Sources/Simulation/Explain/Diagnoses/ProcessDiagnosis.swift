import Basics
import Engine
import Inspection
import KubeAPI
import KubeScheduler
import SimulationKernel

/// Why a process does not do its work, and what brings it back.
package struct ProcessDiagnosis {
  let world: World

  package init(_ world: World) { self.world = world }

  /// The input that keeps a process from working now.
  func suppressor(of process: Process) -> RecordedInput? {
    FaultSearch(world).suppressors(of: process).first {
      FaultSearch(world).affects($0, process)
    }
  }

  /// The fault that reduced the working `processes` to fewer than `needed`. Earlier faults were
  /// still tolerated.
  func decisiveFault(against processes: [Process], needing needed: Int) -> RecordedInput? {
    let struck = processes.compactMap(suppressor).sorted { $0.record < $1.record }
    let borne = max(0, processes.count - needed)
    return struck.filter(\.silences).dropFirst(borne).first ?? struck.last
  }

  /// `etcd@master-1: FAULT master-1 loses power`.
  func state(of process: Process) -> String {
    let name = world.name(of: process.id)
    if let recorded = suppressor(of: process) { return "\(name): \(recorded.text(in: world))" }
    if let found = misconfiguration(of: process) { return found.long }
    return "\(name): \(ProcessStatus(of: process, in: world).word)"
  }

  /// What is wrong with a process, as a clause: `worker-2 is off`.
  package func problem(with process: Process) -> String { failure(of: process).long }

  /// For a process that is known not to do its work.
  package func failure(of process: Process) -> Obstacle.Component {
    misconfiguration(of: process)
      ?? Obstacle.Component(
        role: process.role, host: world.hosts[process.host].name,
        problem: passingProblem(of: process))
  }

  private func passingProblem(of process: Process) -> Obstacle.Component.Problem {
    if !world.hosts[process.host].isPowered { return .machineOff }
    if !process.isListening, world.lacksEtcd(process) { return .lacksEtcd }
    if process.container?.isTerminating == true { return .failedProbe }
    switch process.state {
    case .stopped, .starting:
      if !process.isHeldDown, let error = lastError(of: process) { return .exited(error: error) }
      let wait = world.startWait(of: process)
      if wait == .manifest, let folder = world.nodes[process.host]?.staticPodPath {
        return .noManifest(folder: folder)
      }
      if wait == .pod, process.role == .kubeProxy, let absence = missingProxy(on: process.host) {
        return absence
      }
      return .notRunning(isStarting: process.state == .starting, wait)
    case .paused: return .paused
    case .running:
      let isConnected = world.isOpen(process.host, 0) && world.isOpen(0, process.host)
      return deadEndpoint(of: process)
        ?? (isConnected ? ownServerDown(for: process) ?? .unheard : .unreachable)
    }
  }

  /// Why a node has no pod that is kube-proxy; nil if one may be on its way.
  private func missingProxy(on host: HostID) -> Obstacle.Component.Problem? {
    let reference = ObjectReference(
      .daemonSet, ObjectKey(namespace: "kube-system", name: "kube-proxy"))
    guard let node = world.object(.node, ObjectKey(name: world.hosts[host].name))?.node else {
      return nil
    }
    guard let template = world.object(reference.kind, reference.key)?.workload?.template else {
      return .noDaemonSet
    }
    if let pod = world.pods(of: reference).first(where: { $0.spec.nodeName == node.key.name }) {
      return pod.component == nil ? pod.spec.containers.first.map { .otherImage($0.image) } : nil
    }
    // The controller adds tolerations for the taints that Kubernetes sets itself.
    let own = node.spec.taints.filter { !$0.key.hasPrefix("node.kubernetes.io/") }
    return TaintToleration.firstUntolerated(template.spec.tolerations, own).map {
      .untolerated(taint: $0.text)
    }
  }

  private func deadEndpoint(of process: Process) -> Obstacle.Component.Problem? {
    guard let launch = world.nodes[process.host]?.launches[process.id],
      let address = launch.client?.server,
      let endpoint = launch.endpoint, world.hosts[HostID(endpoint)].role == .master,
      case let master = world.hosts[HostID(endpoint)], master.id != process.host,
      world.process(.apiServer, on: master.id)?.isRunning != true
    else { return nil }
    return .deadEndpoint(address: address, master: master.name, isPowered: master.isPowered)
  }

  private func ownServerDown(for process: Process) -> Obstacle.Component.Problem? {
    guard let server = world.localServer(of: process.id).map({ world.processes[$0] }),
      server.host == process.host, !world.isAPIServerReady(on: world.hosts[server.host].name)
    else { return nil }
    return .ownServerDown(isRunning: server.isRunning)
  }

  private func lastError(of process: Process) -> String? {
    guard
      case .process(_, _, .exited(_, let error))? = world.trace[process.endedBy]?.record.note.reason,
      !error.isEmpty
    else { return nil }
    return error
  }

  /// The scheduled restart of a process, or else what the user must do.
  func recovery(of process: Process) -> WhyNot.Waiter {
    let advice = misconfiguration(of: process)?.advice
    if advice == nil, world.lacksEtcd(process),
      let waiter = APIServerDiagnosis(world).whyServerNotReady(world.hosts[process.host].name)
        .waiter
    {
      return waiter
    }
    return (advice == nil ? DeletionDiagnosis(world).restart(of: process) : nil)
      ?? .user(advice, after: suppressor(of: process))
  }
}
