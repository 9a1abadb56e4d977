import Basics
import Engine
import Inspection
import KubeAPI
import SimulationKernel

/// Why a process does not do its work, and what brings it back.
package struct ProcessDiagnosis {
  let world: World

  package init(_ world: World) { self.world = world }

  /// The input that keeps a process from working now.
  func suppressor(of process: Process) -> RecordedInput? {
    FaultSearch(world).suppressors(of: process, from: world.now, to: world.now).first {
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
    switch process.state {
    case .running: return "\(name): running"
    case .paused: return "\(name): paused"
    case .starting: return "\(name): being started"
    case .stopped: return "\(name): stopped"
    }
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
      return .notRunning(isStarting: process.state == .starting, world.startWait(of: process))
    case .paused: return .paused
    case .running:
      let isConnected = world.isOpen(process.host, 0) && world.isOpen(0, process.host)
      return deadEndpoint(of: process) ?? (isConnected ? .unheard : .unreachable)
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
