import Basics
import Engine
import KubeAPI
import SimulationKernel

/// The TCP sockets of one machine's own programs.
struct SocketTable {
  struct Socket {
    let local: String
    /// Nil while it listens.
    let peer: String?
    let program: String
    let pid: Int
  }

  private let world: World
  private let host: Host

  private static let loopback: String = "127.0.0.1"
  private static let ssh: Socket = Socket(local: "*:22", peer: nil, program: "sshd", pid: 512)

  init(of host: Host, in world: World) {
    self.world = world
    self.host = host
  }

  var listening: [Socket] {
    [Self.ssh]
      + world.runningProcesses(on: host).flatMap { process in
        Self.addresses(of: process, in: world).map { socket(of: process, at: $0, to: nil) }
      }
  }

  var established: [Socket] { toAPIServers + toEtcd + betweenMembers }

  // MARK: Connections

  /// Behind the load balancer, each end has that for its peer.
  private var toAPIServers: [Socket] {
    world.api.connections.compactMap(\.self).flatMap { connection -> [Socket] in
      let client = world.processes[connection.client]
      let server = world.processes[connection.server]
      guard client.exists, server.exists, client.role != .user else { return [] }
      let (from, to) = (address(of: client, calling: server), ip(of: server) + ":6443")
      guard let balancer = connection.via.map({ world.hosts[$0].ip }) else {
        return ends(client, at: from, server, at: to)
      }
      let relayed = "\(balancer):\(Self.ephemeralPort(of: server, calling: client))"
      let outer = socket(of: client, at: from, to: balancer + ":6443")
      let inner = socket(of: server, at: to, to: relayed)
      return (client.host == host.id ? [outer] : []) + (server.host == host.id ? [inner] : [])
    }
  }

  /// A real API server has several connections to each member.
  private var toEtcd: [Socket] {
    running(world.processes.apiServers).flatMap { server in
      world.etcdMembers(of: server).filter { reaches($0, from: server) }.flatMap { member in
        let isLocal = member.host == server.host
        let port = Self.ephemeralPort(of: server, calling: member)
        return ends(
          server, at: "\(isLocal ? Self.loopback : ip(of: server)):\(port)",
          member, at: (isLocal ? Self.loopback : ip(of: member)) + ":2379")
      }
    }
  }

  private var betweenMembers: [Socket] {
    let members = running(world.processes.etcd)
    return members.flatMap { member in
      members.filter { $0.id != member.id && reaches($0, from: member) }.flatMap { peer in
        ends(member, at: address(of: member, calling: peer), peer, at: ip(of: peer) + ":2380")
      }
    }
  }

  /// Those of a connection's two ends that are on this machine.
  private func ends(_ client: Process, at from: String, _ server: Process, at to: String)
    -> [Socket]
  {
    (client.host == host.id ? [socket(of: client, at: from, to: to)] : [])
      + (server.host == host.id ? [socket(of: server, at: to, to: from)] : [])
  }

  private func running(_ ids: [ProcessID]) -> [Process] {
    ids.map { world.processes[$0] }.filter(\.isAlive)
  }

  private func reaches(_ server: Process, from client: Process) -> Bool {
    server.isAlive && world.isOpen(client.host, server.host)
  }

  // MARK: Addresses

  private func socket(of process: Process, at local: String, to peer: String?) -> Socket {
    Socket(local: local, peer: peer, program: process.role.name, pid: process.pid)
  }

  private func ip(of process: Process) -> String { world.hosts[process.host].ip }

  private func address(of client: Process, calling server: Process) -> String {
    "\(ip(of: client)):\(Self.ephemeralPort(of: client, calling: server))"
  }

  /// Both ends work out the same one, in Linux's default range.
  private static func ephemeralPort(of client: Process, calling server: Process) -> Int {
    let range = 32_768...60_999
    let mixed = (client.pid + client.host * 31) * 7_919 + (server.pid + server.host * 17) * 613
    return range.lowerBound + mixed % range.count
  }

  private static func addresses(of process: Process, in world: World) -> [String] {
    let flags = CommandFlags(world.commandLine(of: process).dropFirst(), of: process.role)
    func secure(_ usual: String) -> [String] {
      ["\(flags["bind-address"] ?? "*"):\(flags["secure-port"] ?? usual)"]
    }
    switch process.role {
    case .etcd:
      let urls = ["client", "peer", "metrics"].compactMap { flags["listen-\($0)-urls"] }.flatMap {
        $0.split(separator: ",")
      }
      return urls.isEmpty ? ["*:2379", "*:2380"] : urls.map(\.baseName)
    case .apiServer: return secure("6443")
    case .scheduler: return secure("10259")
    case .controllerManager: return secure("10257")
    case .cloudControllerManager: return secure("10258")
    case .kubelet: return ["127.0.0.1:10248", "*:10250"]
    case .kubeProxy: return ["127.0.0.1:10249", "*:10256"]
    default: return []
    }
  }
}
