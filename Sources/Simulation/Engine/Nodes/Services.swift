import Basics
import ContainerModel
import KubeAPI
import SimulationKernel

// What systemd does for `systemctl` and `reboot`. A service that is stopped by hand is listed as a
// fault, so that it is shown, explained and healed like one.
extension World {
  private static let rebootTime: Span = .seconds(6)

  package mutating func stopService(_ id: ProcessID, cause: TraceID) {
    list(Fault(target(of: id), .terminate))
    terminate(id, cause: cause)
  }

  /// On a bare machine, a service that `kubeadm reset` has stopped is no fault.
  package mutating func retireService(_ id: ProcessID) {
    let target = target(of: id)
    if spec.isBare { faultState.active.removeAll { $0.target == target } }
  }

  /// Starts it without delay if it is stopped or waiting for its restart.
  package mutating func startService(_ id: ProcessID, cause: TraceID) {
    release(id)
    guard !processes[id].isAlive else { return }
    endIncarnation(of: id)
    setState(of: id, to: .starting)
    schedule(.control(.start), to: id, at: now + .milliseconds(50), cause: cause)
  }

  /// Ends the faults that keep a process from starting.
  mutating func release(_ id: ProcessID) {
    let target = target(of: id)
    faultState.active.removeAll { $0.target == target && [.stop, .terminate].contains($0.effect) }
    processes[id].isHeldDown = false
    processes[id].backoff = .zero
  }

  package mutating func restartService(_ id: ProcessID, cause: TraceID) {
    forgetSignals(of: id)
    terminate(id, cause: cause)
    startService(id, cause: cause)
  }

  package mutating func reboot(_ host: HostID, cause: TraceID) {
    shutDown(host, cause: cause)
    for id in hosts[host].processes { forgetSignals(of: id) }
    let fault = Fault(.host(hosts[host].name), .pressure(.memory))
    faultState.active.removeAll { $0 == fault }
    schedule(
      .control(.powerOn(Int32(host))), to: processes.user, at: now + Self.rebootTime, cause: cause)
  }

  /// Ends a reboot, unless the machine has been switched off meanwhile.
  mutating func finishReboot(of host: HostID, cause: TraceID) {
    let targets: [Fault.Target] = [
      .host(hosts[host].name), .cloud(hosts[host].name), .zone(hosts[host].zone),
    ]
    let isOff = activeFaults.contains {
      targets.contains($0.target) && [.powerOff, .shutdown].contains($0.effect)
    }
    if !isOff { powerOn(host, cause: cause) }
  }

  /// At boot, systemd reads its units and leaves the disabled services stopped.
  mutating func loadServices(on host: HostID) {
    guard nodes.contains(host) else { return }
    if spec.isBare, host != workstation { self[systemOf: host].applyBootSettings() }
    reloadUnits(on: host)
    for id in hosts[host].processes
    where [.kubelet, .containerRuntime].contains(processes[id].role) || hosts[host].role == .etcd {
      guard !self[filesOf: host].exists(NodePath.link(enabling: processes[id].role.name)) else {
        continue
      }
      processes[id].isHeldDown = true
      if hasJoined(host) { list(Fault(target(of: id), .terminate)) }
    }
  }

  /// Ends the faults that last only as long as one run of the process.
  package mutating func forgetSignals(of id: ProcessID) {
    let target = target(of: id)
    faultState.active.removeAll { $0.target == target && $0.effect != .removeManifest }
    faultState.serverLoads.removeValue(forKey: id)
    processes[id].isHeldDown = false
  }

  private func target(of id: ProcessID) -> Fault.Target {
    .process(host: hosts[processes[id].host].name, name: processes[id].role.name)
  }
}
