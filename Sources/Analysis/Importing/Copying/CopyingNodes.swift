import Engine
import KubeAPI
import Manifests

extension ClusterCopy {
  static let zoneLabel: String = "topology.kubernetes.io/zone"
  static let oldZoneLabel: String = "failure-domain.beta.kubernetes.io/zone"
  static let hostnameLabel: String = "kubernetes.io/hostname"
  /// What the simulated control plane's static pods request on each master.
  private static let controlPlaneRequests: ResourceList = [
    "cpu": Quantity(milliValue: 750), "memory": Quantity(100 << 20, format: .binarySI),
  ]

  var hasManagedMasters: Bool { machines.first?.isManaged == true }

  mutating func copyNodes(source: String) throws(ManifestProblem) {
    for listed in listed(.node) {
      guard let node = accepted(listed.json)?.object.node else {
        throw ManifestProblem(listed.place, "\(listed.reference.text) is not a valid Node")
      }
      var machine = machine(for: node)
      if !listed.isReady {
        machine.isCordoned = true
        report.assume("Nodes that were not Ready are running, but cordoned", machine.name)
      }
      machines.append(machine)
      nodeLabels[machine.name] = machine.labels
      nodeLabels[machine.name]?[Self.hostnameLabel] =
        machine.labels[Self.hostnameLabel] ?? machine.name
    }
    guard !machines.isEmpty else {
      throw ManifestProblem(
        SourceLocation(file: source),
        "the dump lists no nodes; expected the output of: kubectl get nodes,all,pdb -A -o yaml")
    }
    let masters = machines.filter { $0.role == .master }
    machines =
      (masters.isEmpty ? managedMasters() : masters) + machines.filter { $0.role != .master }
  }

  private func machine(for node: Node) -> ClusterSpec.Machine {
    let isMaster =
      node.roles.contains { ["control-plane", "controlplane", "master"].contains($0) }
      && machines.count(where: { $0.role == .master }) < 7
    var machine = ClusterSpec.Machine(name: node.metadata.name, role: isMaster ? .master : .worker)
    machine.labels = node.metadata.labels
    machine.zone = machine.labels[Self.zoneLabel] ?? machine.labels[Self.oldZoneLabel] ?? ""
    machine.isCordoned = node.spec.unschedulable
    let status = node.status
    for entry in (status.allocatable.isEmpty ? status.capacity : status.allocatable).entries
    where !entry.quantity.isZero {
      machine.allocatable[entry.name] = entry.quantity
    }
    machine.cpu = status.capacity["cpu"] ?? status.allocatable["cpu"]
    machine.memory = status.capacity["memory"] ?? status.allocatable["memory"]
    machine.pods = machine.allocatable["pods"].map { Int(min(max($0.value, 1), 100_000)) }
    machine.allocatable["pods"] = nil
    // The simulated controllers set and remove these themselves.
    let passing = [
      Taint.notReady, Taint.unreachable, Taint.unschedulable, Taint.memoryPressure,
      Taint.diskPressure, Taint.pidPressure, Taint.networkUnavailable, Taint.cloudUninitialized,
      Taint.cloudShutdown,
    ]
    machine.taints = node.spec.taints.filter { !passing.contains($0.key) }
    if isMaster {
      let usual = Taint(key: Taint.controlPlane, effect: "NoSchedule")
      machine.isDedicated = machine.taints.contains(where: usual.matches)
      machine.taints.removeAll(where: usual.matches)
    }
    return machine
  }

  /// Providers spread a control plane over three zones, even if the nodes use only two.
  private mutating func managedMasters() -> [ClusterSpec.Machine] {
    var zones = Set(machines.map(\.zone)).subtracting([""]).sorted()
    if zones.count == 2 { zones.append("third-zone") }
    let isTaken = (1...3).contains { nodeLabels["master-\($0)"] != nil }
    return (0..<3).map { index in
      var name = "master-\(index + 1)"
      while isTaken && !name.hasPrefix("managed") || nodeLabels[name] != nil {
        name = "managed-" + name
      }
      var master = ClusterSpec.Machine(name: name, role: .master)
      master.zone = zones.isEmpty ? "" : zones[index % zones.count]
      master.isManaged = true
      report.assume(
        "The dump lists no master, so three were added that run none of your pods",
        zones.isEmpty ? name : "\(name) in \(master.zone)")
      return master
    }
  }

  /// A kubelet rejects a pod that does not fit, although the pod was running.
  mutating func fitNodes() {
    var used: [String: ResourceList] = [:]
    func count(_ entry: JSONValue, on nodes: [String], in table: inout [String: ResourceList]) {
      var pod = Pod()
      pod.spec = PodSpec(json: entry["spec"] ?? .null)
      var requests = PodResources.requests(of: pod)
      requests["pods"] = Quantity(1)
      for node in nodes { table[node, default: ResourceList()].add(requests) }
    }
    for group in groups {
      count(
        group, on: group["nodes"]?.objectValue?.fields.compactMap(\.value.stringValue) ?? [],
        in: &used)
    }
    var mirrored: [String: ResourceList] = [:]
    for pod in dump.pods.values where pod.state == .mirror {
      count(pod.shape, on: [pod.node], in: &mirrored)
    }
    for (index, machine) in machines.enumerated() where !machine.isManaged {
      var needed = used[machine.name] ?? ResourceList()
      if machine.role == .master {
        needed.add(Self.controlPlaneRequests)
        for entry in Self.controlPlaneRequests.entries where !machine.isDedicated {
          let extra = entry.quantity - (mirrored[machine.name]?[entry.name] ?? Quantity(0))
          guard let own = machine.allocatable[entry.name], Quantity(0) < extra else { continue }
          machines[index].allocatable[entry.name] = own + extra
          report.assume(
            "Masters that run your pods have extra room for the simulated control plane",
            machine.name)
        }
      }
      for entry in needed.entries {
        if entry.name == "pods" {
          guard entry.quantity.value > machine.pods ?? 110 else { continue }
          machines[index].pods = Int(min(entry.quantity.value, 100_000))
        } else {
          guard let own = machines[index].allocatable[entry.name], own < entry.quantity else {
            continue
          }
          machines[index].allocatable[entry.name] = entry.quantity
        }
        report.assume("Nodes too small for their pods were enlarged to fit", machine.name)
      }
    }
  }
}
