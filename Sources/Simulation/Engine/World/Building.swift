import APIServer
import Basics
import ControllerRuntime
import Controllers
import Etcd
import KubeAPI
import KubeProxy
import KubeScheduler
import Kubelet
import SimulationKernel

extension World {
  /// Creates the hosts and processes, all powered off.
  mutating func build() {
    addHost("lb-1", .loadBalancer, zone: "", ip: ControlPlaneEndpoint.ip)
    var counters = (master: 0, worker: 0, etcd: 0)
    for machine in spec.machines {
      switch machine.role {
      case .master:
        counters.master += 1
        addHost(machine.name, .master, zone: machine.zone, ip: Self.address(1, counters.master))
      case .etcd:
        counters.etcd += 1
        addHost(machine.name, .etcd, zone: machine.zone, ip: Self.address(2, counters.etcd))
      case .worker:
        counters.worker += 1
        addHost(machine.name, .worker, zone: machine.zone, ip: Self.address(4, counters.worker))
      }
    }
    // Scenarios may also call it `laptop`, and may have a node with either name.
    let names = [NodeLogin.workstation, "laptop"].filter { hostNumbers[$0] == nil }
    for name in names { hostNumbers[name] = hosts.count }
    addHost(
      names.first ?? "client", .laptop, zone: "", ip: spec.isBare ? "192.0.2.2" : "192.168.1.2")
    addHost("cloud", .cloud, zone: "", ip: "169.254.169.254")

    let founders = spec.etcdMachines.compactMap { host(named: $0.name) }
    etcd.launches = EtcdLaunch.founding(on: founders)
    let start = NodeSystem.EtcdStart(founders.map { ($0.name, [$0.peerURL]) }, joinsExisting: false)
    for founder in founders where !spec.isBare { machineChanges.etcdStarts[founder.id] = start }
    etcd.clusterID = etcd.launches.first?.clusterID ?? 0
    for host in hosts.indices {
      addProcesses(of: host)
      if hosts[host].role == .master || hosts[host].role == .worker { launch(host) }
    }
    processes.etcd = processIDs(.etcd)
    processes.balancer = processIDs(.loadBalancer).first ?? 0
    processes.user = processIDs(.user).first ?? 0
    processes.cloud = processIDs(.cloud).first ?? 0
    processes.apiServers = processIDs(.apiServer)
    processes.proxies = processIDs(.kubeProxy)
    loadBalancer = LoadBalancer(servers: processes.apiServers)
    etcd.raftArrivals = Array(repeating: .zero, count: etcd.members.count * etcd.members.count)
    monitor.prepare(members: etcd.members.count)
    etcd.pools = processes.apiServers.map { makeEtcdPool(for: $0) }
  }

  /// `10.<block>.x.y` counted from 1 up.
  static func address(_ block: Int, _ number: Int) -> String {
    "10.\(block).\(number / 250).\(number % 250 + 1)"
  }

  /// Creates the machine's instance at the cloud provider.
  mutating func launch(_ host: HostID) {
    let addresses = [
      NodeAddress(type: "InternalIP", address: hosts[host].ip),
      NodeAddress(type: "Hostname", address: hosts[host].name),
    ]
    let type = hosts[host].role == .master ? "orrery.master" : "orrery.worker"
    cloud.launch(
      hosts[host].name, addresses: addresses, zone: hosts[host].zone, region: "region-1",
      instanceType: type)
  }

  mutating func addHost(_ name: String, _ role: Host.Role, zone: String, ip: String) {
    hostNumbers[name] = hosts.count
    hosts.append(Host(id: hosts.count, name: name, role: role, zone: zone, ip: ip))
    hosts[hosts.count - 1].clock = HostClock(epoch: spec.startTime)
    heartbeats.addHost()
  }

  mutating func addProcesses(of host: HostID) {
    func roles(_ role: Host.Role) -> [Process.Role] {
      switch role {
      case .master:
        let own: [Process.Role] = spec.etcd == .stacked ? [.etcd] : []
        return [.containerRuntime, .kubelet] + own
          + [.apiServer, .controllerManager, .scheduler]
          + (spec.hasCloud ? [.cloudControllerManager, .kubeProxy] : [.kubeProxy])
      case .worker: return [.containerRuntime, .kubelet, .kubeProxy]
      case .etcd: return [.etcd]
      case .loadBalancer: return [.loadBalancer]
      case .laptop: return [.user]
      case .cloud: return [.cloud]
      }
    }
    for role in roles(hosts[host].role) {
      let id = processes.count
      let index = addComponent(role, process: id, host: host)
      processes.append(Process(id: id, role: role, host: host, index: index))
      processes[id].container = makeContainer(for: role, on: host)
      hosts[host].processes.append(id)
    }
  }

  /// Adds a slot for a process's component and returns its index. Each start recreates the
  /// component.
  private mutating func addComponent(_ role: Process.Role, process: ProcessID, host: HostID) -> Int
  {
    switch role {
    case .etcd:
      etcd.members.append(makeEtcdMember(etcd.members.count, host: host, incarnation: 0))
      etcd.disks.append(Disk())
      return etcd.members.count - 1
    case .apiServer:
      apiServers.append(makeAPIServer(host: host, incarnation: 0))
      return apiServers.count - 1
    case .scheduler:
      schedulers.append(makeScheduler(host: host, process: process, incarnation: 0))
      return schedulers.count - 1
    case .controllerManager:
      controllerManagers.append(
        makeControllerManager(host: host, process: process, incarnation: 0))
      return controllerManagers.count - 1
    case .cloudControllerManager:
      cloudControllerManagers.append(
        makeCloudControllerManager(host: host, process: process, incarnation: 0))
      return cloudControllerManagers.count - 1
    case .containerRuntime:
      runtimes.append(makeRuntime(host: host, process: process, incarnation: 0))
      return runtimes.count - 1
    case .kubelet:
      kubelets.append(makeKubelet(host: host, process: process, incarnation: 0))
      tokenTimers.append(0)
      return kubelets.count - 1
    case .kubeProxy:
      proxies.append(makeProxy(host: host, process: process, incarnation: 0))
      return proxies.count - 1
    case .loadBalancer, .cloud, .user: return 0
    }
  }

  func processIDs(_ role: Process.Role) -> [ProcessID] {
    processes.filter { $0.role == role }.map(\.id)
  }

  /// The random number generator for one incarnation of a process.
  func stream(_ process: ProcessID, _ incarnation: UInt32) -> PRNG {
    PRNG(seed: spec.seed, stream: 1_000 + UInt64(process) << 20 + UInt64(incarnation))
  }
}
