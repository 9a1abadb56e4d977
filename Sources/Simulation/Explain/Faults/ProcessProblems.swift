import Basics
import Engine
import Inspection
import KubeAPI
import SimulationKernel

extension World {
  /// The input that keeps a process from working now.
  func suppressor(of process: Process) -> RecordedInput? {
    suppressors(of: process, from: now, to: now).first { affects($0, process) }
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
    let name = self.name(of: process.id)
    if let recorded = suppressor(of: process) { return "\(name): \(recorded.text(in: self))" }
    if let found = misconfiguration(of: process) { return found.problem }
    switch process.state {
    case .running: return "\(name): running"
    case .paused: return "\(name): paused"
    case .starting: return "\(name): being started"
    case .stopped: return "\(name): stopped"
    }
  }

  /// What is wrong with a process, as a clause: `worker-2 is off`.
  package func problem(with process: Process) -> String {
    let host: Host = hosts[process.host]
    if !host.isPowered { return "\(host.name) is off" }
    if let found = misconfiguration(of: process) { return found.problem }
    let name: String = "\(process.role.name) on \(host.name)"
    if !process.isListening, lacksEtcd(process) { return "\(name) cannot run without etcd" }
    if process.container?.isTerminating == true { return "\(name) has failed its probe" }
    switch process.state {
    case .stopped, .starting:
      let condition = startCondition(of: process).map { ", and starts when " + $0 }
      let exit = process.isHeldDown ? nil : lastError(of: process).map { " has exited: " + $0 }
      return name + (exit ?? (process.state == .stopped ? " is stopped" : " is not running yet"))
        + (exit == nil ? condition ?? "" : "")
    case .paused: return "\(name) is paused"
    case .running:
      if let problem = deadEndpoint(of: process) { return "\(name) \(problem)" }
      return isOpen(host.id, 0) && isOpen(0, host.id)
        ? "\(name) is running, but nothing is heard from it" : "\(host.name) is unreachable"
    }
  }

  /// If a process's kubeconfig names one master, and that does not answer: a predicate that says so.
  package func deadEndpoint(of process: Process) -> String? {
    guard let launch = nodes[process.host]?.launches[process.id],
      let address = launch.client?.server,
      let endpoint = launch.endpoint, hosts[HostID(endpoint)].role == .master,
      case let master = hosts[HostID(endpoint)], master.id != process.host,
      self.process(.apiServer, on: master.id)?.isRunning != true
    else { return nil }
    let state = master.isPowered ? "has no API server running" : "is off"
    return "dials \(address), which is \(master.name) alone, and that \(state)"
  }

  private func lastError(of process: Process) -> String? {
    guard case .process(_, _, .exited(_, let error))? = trace[process.endedBy]?.record.note.reason,
      !error.isEmpty
    else { return nil }
    return error
  }

  /// The scheduled restart of a process, or else what the user must do.
  func recovery(of process: Process) -> WhyNot.Waiter {
    let advice = misconfiguration(of: process)?.advice
    if advice == nil, lacksEtcd(process),
      let waiter = whyServerNotReady(hosts[process.host].name).waiter
    {
      return waiter
    }
    return (advice == nil ? restart(of: process) : nil)
      ?? .user(advice, after: suppressor(of: process))
  }
}
