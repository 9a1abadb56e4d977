import Basics
import ContainerModel
import Engine
import KubeAPI
import Kubelet
import SimulationKernel

/// `df`, `free`, `uptime`, `ps`, `ss`, `netstat` and `ip addr`.
struct MachineStatus: NodeProgram {
  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    let arguments = Arguments(io.call.words)
    let (host, words) = (world.hosts[io.host], arguments.operands)
    let processes = host.processes.map { world.processes[$0] }.filter(\.exists)
    let capacity = world.process(.kubelet, on: host.id).map {
      world.kubelets[$0.index].config.capacity
    }
    func size(_ bytes: Int64, suffix: String = "") -> String {
      guard arguments.has("h") else {
        return String(bytes >> (arguments.has("g") ? 30 : arguments.has("m") ? 20 : 10))
      }
      let (shift, unit): (Int64, String) = bytes >= 1 << 30 ? (30, "G") : (20, "M")
      let tenths = ((bytes >> (shift - 10)) * 10) >> 10
      return bytes == 0
        ? "0" : (tenths < 100 ? "\(tenths / 10).\(tenths % 10)" : "\(tenths / 10)") + unit + suffix
    }
    switch arguments.program {
    case "df"
    where arguments.hasOnly("hk") && words.isEmpty || arguments.hasOnly("hk") && words.count == 1:
      let total = capacity?["ephemeral-storage"]?.value ?? 100 << 30
      let isFull = world.activeFaults.contains(Fault(.disk(host.name), .full))
      let used = isFull ? total : min(total, 11 << 30 + world[filesOf: host.id].bytes)
      let head =
        arguments.has("h") ? ["Size", "Used", "Avail"] : ["1K-blocks", "Used", "Available"]
      io.print(
        columns: [
          ["Filesystem"] + head + ["Use%", "Mounted on"],
          [
            "/dev/sda1", size(total), size(used), size(total - used),
            "\(used / max(total / 100, 1))%", "/",
          ],
        ], gap: 2, rightAligned: 1..<5)
    case "free" where arguments.hasOnly("hmgk") && words.isEmpty:
      let total = capacity?["memory"]?.value ?? 16 << 30
      let pods = world.process(.containerRuntime, on: host.id).map {
        world.runtimes[$0.index].memoryInUse(at: world.now)
      }
      let isShort = world.activeFaults.contains(Fault(.host(host.name), .pressure(.memory)))
      let used = max(
        0,
        min(
          total - 60 << 20, isShort ? total : Int64(processes.count + 3) * 120 << 20 + (pods ?? 0)))
      let figures = [total, used, total - used, 0, 0, total - used].map { size($0, suffix: "i") }
      io.print(
        columns: [
          ["", "total", "used", "free", "shared", "buff/cache", "available"], ["Mem:"] + figures,
          ["Swap:", "0", "0", "0", "", "", ""],
        ], gap: 4, rightAligned: 1..<7)
    case "uptime" where io.arguments.isEmpty:
      let minutes = (world.now - host.poweredAt).microseconds / 60_000_000
      io.print(" \(world.wallClock(of: host.id).formatted("%T") ?? "") up \(minutes) min,  1 user")
    case "ps"
    where arguments.hasOnly("auxefAw") && words.allSatisfy { $0.allSatisfy("auxw".contains) }:
      let rows = processes.map {
        [
          "root", String($0.pid), $0.state == .paused ? "T" : "Ssl",
          world.commandLine(of: $0).joined(separator: " "),
        ]
      }
      io.print(
        columns: [["USER", "PID", "STAT", "COMMAND"], ["root", "1", "Ss", "/sbin/init"]] + rows,
        gap: 1)
    case "ss" where arguments.hasOnly("ltnpua4"), "netstat" where arguments.hasOnly("ltnpua4"):
      let rows = processes.flatMap { process in
        Self.addresses(of: process, in: world).map {
          ["LISTEN", $0, "users:((\"\(process.role.name.prefix(15))\",pid=\(process.pid)))"]
        }
      }
      io.print(
        columns: [
          ["State", "Local Address:Port", "Process"],
          ["LISTEN", "*:22", "users:((\"sshd\",pid=512))"],
        ] + rows)
    case "ip" where words.first.map("address".hasPrefix) == true && arguments.hasOnly("4"):
      io.print("1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536\n    inet 127.0.0.1/8 scope host lo")
      io.print(
        "2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500\n    inet \(host.ip)/8 scope global eth0"
      )
    case "ip" where words.count == 1 && "route".hasPrefix(words[0]) && arguments.hasOnly("4"):
      io.print(
        "default via 10.0.0.1 dev eth0\n10.0.0.0/8 dev eth0 proto kernel scope link src \(host.ip)")
    default: return io.refuse()
    }
    io.exit()
  }

  private static func addresses(of process: Process, in world: World) -> [String] {
    let flags = CommandFlags(world.commandLine(of: process).dropFirst())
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
