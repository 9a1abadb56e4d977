import Basics
import ContainerModel
import Engine
import KubeAPI
import Kubelet

/// `df`, `free`, `uptime`, `ps` and `ip`.
struct MachineStatus: NodeProgram {
  private static let options: [String: String] = [
    "df": "-hkPT x=", "free": "-hmgk", "uptime": "", "ps": "-auxefAw", "ip": "4 br|brief",
  ]

  /// What Debian and the Kubernetes packages take, roughly.
  private static let systemBytes: Int64 = 2 << 30

  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    guard let arguments = io.options(Self.options[io.call.words[0]] ?? "") else { return }
    let (host, words) = (world.hosts[io.host], arguments.operands)
    switch arguments.program {
    case "ip" where arguments.has("br") && words.first.map("address".hasPrefix) == true:
      io.print(columns: [["lo", "UNKNOWN", "127.0.0.1/8"], ["eth0", "UP", host.ip + "/8"]])
    case "df": printDisk(of: host, arguments, &io, world)
    case "free" where words.isEmpty: printMemory(of: host, arguments, &io, world)
    case "uptime" where words.isEmpty:
      let minutes = (world.now - host.poweredAt).microseconds / 60_000_000
      io.print(" \(world.wallClock(of: host.id).formatted("%T") ?? "") up \(minutes) min,  1 user")
    case "ps" where words.allSatisfy { $0.allSatisfy("auxw".contains) }:
      printProcesses(of: host, &io, world)
    case "ip"
    where words.first.map("address".hasPrefix) == true
      && ["show", "list"].contains(where: { $0.hasPrefix(words.dropFirst().first ?? "") }):
      io.print("1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536\n    inet 127.0.0.1/8 scope host lo")
      io.print(
        "2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500\n    inet \(host.ip)/8 scope global eth0"
      )
    case "ip"
    where words.first.map("route".hasPrefix) == true
      && ["", "show"].contains(words.dropFirst().joined()):
      io.print(
        "default via 10.0.0.1 dev eth0\n10.0.0.0/8 dev eth0 proto kernel scope link src \(host.ip)")
    default: return io.refuse()
    }
    io.exit()
  }

  private func printDisk(
    of host: Host, _ arguments: Arguments, _ io: inout ProgramIO, _ world: World
  ) {
    let total = world.capacity(of: host, "ephemeral-storage") ?? 100 << 30
    let images = Set(world.containers(on: host.id).map(\.image)).reduce(0) {
      $0 + ((try? ImageCatalogue.resolve($1).get())?.sizeBytes ?? 0)
    }
    let isFull = world.activeFaults.contains(Fault(.disk(host.name), .full))
    let used =
      isFull ? total : min(total, Self.systemBytes + images + world[filesOf: host.id].bytes)
    let head = arguments.has("h") ? ["Size", "Used", "Avail"] : ["1K-blocks", "Used", "Available"]
    let sizes = [total, used, total - used].map { arguments.size($0) }
    io.print(
      columns: [
        ["Filesystem"] + (arguments.has("T") ? ["Type"] : []) + head + ["Use%", "Mounted on"],
        ["/dev/sda1"] + (arguments.has("T") ? ["ext4"] : []) + sizes + [
          "\(used / max(total / 100, 1))%", "/",
        ],
      ], gap: 2, rightAligned: 1..<5)
  }

  private func printMemory(
    of host: Host, _ arguments: Arguments, _ io: inout ProgramIO, _ world: World
  ) {
    let total = world.capacity(of: host, "memory") ?? 16 << 30
    let pods = world.process(.containerRuntime, on: host.id).map {
      world.runtimes[$0.index].memoryInUse(at: world.now)
    }
    let isShort = world.activeFaults.contains(Fault(.host(host.name), .pressure(.memory)))
    let own = Int64(world.runningProcesses(on: host).count + 3) * 120 << 20
    let used = max(0, min(total - 60 << 20, isShort ? total : own + (pods ?? 0)))
    let swap: Int64 = world[systemOf: host.id].hasSwap ? 2 << 30 : 0
    func sizes(_ figures: Int64...) -> [String] { figures.map { arguments.size($0, suffix: "i") } }
    io.print(
      columns: [
        ["", "total", "used", "free", "shared", "buff/cache", "available"],
        ["Mem:"] + sizes(total, used, total - used, 0, 0, total - used),
        ["Swap:"] + sizes(swap, 0, swap),
      ], gap: 4, rightAligned: 1..<7)
  }

  private func printProcesses(of host: Host, _ io: inout ProgramIO, _ world: World) {
    var rows = world.runningProcesses(on: host).map {
      [
        "root", String($0.pid), $0.state == .paused ? "T" : "Ssl",
        world.commandLine(of: $0).joined(separator: " "),
      ]
    }
    for container in world.containers(on: host.id)
    where container.process == nil && container.state == .running {
      let spec = world.object(.pod, container.pod)?.pod?.spec.containers.first {
        $0.name == container.name
      }
      let words = (spec?.command ?? []) + (spec?.args ?? [])
      let command = spec?.command.isEmpty == false ? words : ["[\(container.image)]"] + words
      rows.append([
        "-", String(20_000 + container.id.rawValue % 9000), "Ss", command.joined(separator: " "),
      ])
    }
    io.print(
      columns: [["USER", "PID", "STAT", "COMMAND"], ["root", "1", "Ss", "/sbin/init"]] + rows,
      gap: 1)
  }
}

extension World {
  func runningProcesses(on host: Host) -> [Process] {
    host.processes.map { processes[$0] }.filter { $0.exists && $0.role != .user }
  }

  fileprivate func capacity(of host: Host, _ resource: String) -> Int64? {
    process(.kubelet, on: host.id).flatMap { kubelets[$0.index].config.capacity[resource]?.value }
  }
}

extension Arguments {
  /// In the unit that `-h`, `-g` or `-m` asks for, or else in kibibytes.
  fileprivate func size(_ bytes: Int64, suffix: String = "") -> String {
    guard has("h") else { return String(bytes >> (has("g") ? 30 : has("m") ? 20 : 10)) }
    guard bytes > 0 else { return "0" }
    let (shift, unit): (Int64, String) = bytes >= 1 << 30 ? (30, "G") : (20, "M")
    let tenths = ((bytes >> (shift - 10)) * 10) >> 10
    return (tenths < 100 ? "\(tenths / 10).\(tenths % 10)" : "\(tenths / 10)") + unit + suffix
  }
}
