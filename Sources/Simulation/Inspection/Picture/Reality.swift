import Engine
import KubeAPI
import SimulationKernel

extension ClusterView {
  /// What is really so about a node or a pod, whatever etcd holds. Other objects exist only in etcd.
  package func reality(of subject: ObjectReference) -> String? {
    switch subject.kind {
    case .node: host(named: subject.key.name).map(reality(of:))
    case .pod: reality(ofPod: subject.key)
    default: nil
    }
  }

  private func reality(of machine: Host) -> String {
    guard machine.isPowered else { return "the machine is off" }
    let kubelet = process(.kubelet, on: machine.id)?.isRunning == true ? "runs" : "does not run"
    let link = isCutOff(machine.id) ? "on, but cut off" : "on"
    return "the machine is \(link), and its kubelet \(kubelet)"
  }

  private func reality(ofPod key: ObjectKey) -> String {
    let nodeName = object(.pod, key)?.pod?.spec.nodeName
    let candidates = nodeName.flatMap(host(named:)).map { [$0] } ?? Array(hosts.prefix(200))
    let facts = facts
    let machine = candidates.first { facts.runs(key, on: $0.id) }
    guard let machine else { return "none of its containers runs" }
    return "it runs on \(machine.name)"
      + (isCutOff(machine.id) ? ", which is cut off" : "")
  }

  /// Whether a node's rules still send the user's requests to a pod that is gone.
  package func hasStaleRules(on machine: HostID) -> Bool {
    let mostServices = 8
    return world.userObjects(.service).prefix(mostServices).compactMap(\.service).contains {
      world.namesMissingPod(of: $0, on: machine)
    }
  }

  /// Whether the machine of a process is off, or cut off as a whole.
  package func isOutOfReach(_ process: ProcessID?) -> Bool {
    process.map { processes[$0].host }.map { !hosts[$0].isPowered || isCutOff($0) } == true
  }

  package func isCutOff(_ machine: HostID) -> Bool { world.isCutOff(machine) }
}

extension World {
  /// Whether a machine is cut off from the main network, alone or with its zone.
  package func isCutOff(_ machine: HostID) -> Bool {
    network.isIsolated(machine) || network.island(of: machine) != 0
  }
}
