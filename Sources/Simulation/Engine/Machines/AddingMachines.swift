import Basics
import KubeAPI
import SimulationKernel

extension World {
  private static let masterLimit: Int = 7
  private static let workerLimit: Int = 5_000
  /// The /24 ranges in 10.244.0.0/16. A cluster that starts larger has a larger pod network.
  private static let smallNetworkLimit: Int = 256

  /// Fills in an empty name with the role's next number, and an empty zone with the working zone
  /// that has the fewest machines of the role.
  public func withDefaults(_ machine: ClusterSpec.Machine) -> ClusterSpec.Machine {
    var machine: ClusterSpec.Machine = machine
    let role: String = machine.role.rawValue
    if machine.name.isEmpty {
      let numbers: [UInt32] = hosts.filter { $0.name.hasPrefix(role + "-") }.compactMap {
        UInt32($0.name.dropFirst(role.count + 1))
      }
      machine.name = "\(role)-\(Int(numbers.max() ?? 0) + 1)"
    }
    if machine.zone.isEmpty {
      var counts: LookupTable<String, Int> = LookupTable()
      for host in hosts where !host.zone.isEmpty && !isFailed(.zone(host.zone)) {
        counts[host.zone] = (counts[host.zone] ?? 0) + (host.role.rawValue == role ? 1 : 0)
      }
      machine.zone = counts.sortedKeys.min { (counts[$0] ?? 0) < (counts[$1] ?? 0) } ?? "zone-1"
    }
    return machine
  }

  /// Provisions a machine, powers it on and runs `kubeadm join` on it.
  mutating func addMachine(_ requested: ClusterSpec.Machine) throws(FaultProblem) {
    let machine: ClusterSpec.Machine = withDefaults(requested)
    try checkAddition(of: machine)
    let isMaster: Bool = machine.role == .master
    let note: Note = Note(
      .input, ObjectReference(.node, ObjectKey(name: machine.name)),
      .machineAdded(host: machine.name, isMaster: isMaster))
    let cause: TraceID = record(note, by: nil, cause: .none)
    let host: HostID = hosts.count
    let block: Int = isMaster ? 1 : 4
    let ip: String = Self.address(block, hosts.count { $0.ip.hasPrefix("10.\(block).") } + 1)
    addHost(machine.name, isMaster ? .master : .worker, zone: machine.zone, ip: ip)
    machineChanges.added[host] = machine
    machineChanges.versions[host] = Self.version(
      configuredIn: object(.configMap, ObjectKey(namespace: "kube-system", name: "kubeadm-config")))
    machineChanges.noteChange(of: hosts[host])
    if isMaster, spec.etcd == .stacked {
      etcd.launches.append(.joining)
      if !spec.isBare {
        prepareEtcdJoin(of: host)
        beginKubeadm(.addingLearner, on: host, cause: cause)
      }
    }
    addProcesses(of: host)
    for id in hosts[host].processes { register(id) }
    launch(host)
    powerOn(host, cause: cause)
    lastWorkAt = now
  }

  /// Adds a new process to the tables for its role.
  private mutating func register(_ id: ProcessID) {
    switch processes[id].role {
    case .kubeProxy: processes.proxies.append(id)
    case .etcd:
      etcd.rearrangePairs(from: processes.etcd, to: processes.etcd + [id])
      processes.etcd.append(id)
      monitor.addMember()
    case .apiServer:
      processes.apiServers.append(id)
      let pool = makeEtcdPool(for: id)
      etcd.pools.append(pool)
      loadBalancer.backends.append(LoadBalancer.Backend(server: id))
    default: break
    }
  }

  private func checkAddition(of machine: ClusterSpec.Machine) throws(FaultProblem) {
    func require(_ condition: Bool, _ message: String) throws(FaultProblem) {
      if !condition { throw FaultProblem(message: message) }
    }
    let masters: Int = processes.apiServers.count
    let nodes: Int = processes.proxies.count
    try require(machine.role != .etcd, "only workers and masters can be added")
    try require(
      NameRules.dns1123Label(machine.name).isEmpty,
      "invalid name \(machine.name.debugDescription); expected up to 63 lower-case letters, digits or \"-\""
    )
    // The API server would refuse the Node, and the kubelet would retry for ever.
    let pairs: [(String, String)] =
      machine.labels.entries.map { ($0.key, $0.value) } + machine.taints.map { ($0.key, $0.value) }
    for (key, value) in pairs + [("zone", machine.zone)] {
      guard let problem: String = (NameRules.labelKey(key) + NameRules.labelValue(value)).first
      else { continue }
      throw FaultProblem(message: "invalid \((key + "=" + value).debugDescription): \(problem)")
    }
    for quantity in [machine.cpu, machine.memory] {
      try require(
        quantity?.text.hasPrefix("-") != true, "a machine's CPU and memory cannot be negative")
    }
    try require(host(named: machine.name) == nil, "there is already a host \"\(machine.name)\"")
    try require(
      !machineChanges.phases.sortedKeys.contains { hosts[$0].name == machine.name },
      "\(machine.name) is still being removed")
    try require(
      !isFailed(.zone(machine.zone)), "\(machine.zone) has a fault; heal it or choose another zone")
    if machine.role == .master {
      try require(masters < Self.masterLimit, "the limit is \(Self.masterLimit) masters")
      if !spec.isBare, let problem = EtcdJoinCheck.problem(in: self) {
        throw FaultProblem(message: problem)
      }
    } else {
      try require(nodes - masters < Self.workerLimit, "the limit is \(Self.workerLimit) workers")
    }
    try require(
      nodes < Self.smallNetworkLimit || spec.machines.count > Self.smallNetworkLimit,
      "the pod network's limit is \(Self.smallNetworkLimit) nodes; start with more --workers")
  }
}

extension EtcdCluster {
  /// Carries the state of each pair of members over to a new list of members.
  mutating func rearrangePairs(from old: [ProcessID], to new: [ProcessID]) {
    let places: [Int?] = new.map { old.firstIndex(of: $0) }
    let arrivals: [Tick] = raftArrivals
    raftArrivals = places.flatMap { sender in
      places.map { receiver -> Tick in
        guard let sender, let receiver else { return .zero }
        return arrivals[sender * old.count + receiver]
      }
    }
    mismatchedPairs = LookupSet()
  }
}
