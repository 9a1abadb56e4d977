import Basics
import ContainerModel
import Engine
import KubeAPI
import SimulationKernel

/// A machine's systemd service.
struct Unit {
  let process: Process

  var name: String { process.role.name + ".service" }

  var description: String {
    switch process.role {
    case .kubelet: "kubelet: The Kubernetes Node Agent"
    case .containerRuntime: "containerd container runtime"
    default: process.role.name
    }
  }

  static func all(on host: HostID, in world: World) -> [Unit] {
    world.hosts[host].processes.map { world.processes[$0] }.filter { $0.container == nil }.map(
      Unit.init)
  }

  func isNamed(_ word: String) -> Bool { word == name || word == process.role.name }
}

/// The journal is the services' part of the trace.
struct Journalctl: NodeProgram {
  private static let limit: Int = 1000
  /// The number of trace records that `-f` has seen.
  private var seen: UInt64?

  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    let arguments = Arguments(io.call.words, valued: "u unit n lines since S p")
    guard
      arguments.hasOnly(
        "unfexrlbS", names: ["unit", "lines", "follow", "no-pager", "reverse", "since", "full"]),
      arguments.operands.isEmpty
    else { return io.refuse() }
    let (names, follows) = (arguments.all("u", "unit"), arguments.has("f", "follow"))
    let units = Unit.all(on: io.host, in: world).filter {
      names.isEmpty || names.contains(where: $0.isNamed)
    }
    guard let count = arguments["n", "lines"].map(Int.init) ?? (follows ? 10 : Self.limit),
      count >= 0
    else {
      return io.fail("Failed to parse lines '\(arguments["n", "lines"] ?? "")'")
    }
    var since = arguments.has("b") ? world.hosts[io.host].poweredAt : .zero
    if let text = arguments["since", "S"] {
      guard let span = Self.span(ago: text) else { return io.refuse("--since \(text)") }
      since = span < world.now - .zero ? world.now + span * -1 : .zero
    }
    let unseen = Int(clamping: world.trace.total - (seen ?? 0))
    var lines = Self.lines(of: units, in: world, scanning: unseen, since: since)
    if seen == nil {
      lines = (lines + units.flatMap { Self.retries(of: $0, in: world) }).suffix(count)
    }
    if lines.isEmpty, !follows { lines = ["-- No entries --"] }
    for line in arguments.has("r", "reverse") ? lines.reversed() : lines { io.print(line) }
    (seen, io.pause) = (world.trace.total, .milliseconds(500))
    if !follows { io.exit() }
  }

  /// Reads `5 minutes ago`, `5m ago` and `-5m`.
  private static func span(ago text: String) -> Span? {
    guard text.first == "-" || text.hasSuffix("ago") else { return nil }
    let rest = text.drop { $0 == "-" }
    let number = rest.prefix(while: \.isNumber)
    return Arguments.duration(
      String(number) + rest.dropFirst(number.count).drop { $0 == " " }.prefix(1))
  }

  static func lines(
    of units: [Unit], in world: World, scanning: Int = .max / 2, since: Tick = .zero
  )
    -> [String]
  {
    let entries = world.trace.newest(limit, scanning: scanning) { entry in
      entry.at >= since && !entry.record.note.isHeartbeat
        && units.contains { $0.process.id == entry.record.process }
    }
    return entries.reversed().flatMap { entry -> [String] in
      guard let unit = units.first(where: { $0.process.id == entry.record.process }) else {
        return []
      }
      let time = (world.spec.startTime + (entry.at - .zero)).formatted("%b %d %T") ?? ""
      let start = "\(time) \(world.hosts[unit.process.host].name) "
      let own = start + "\(unit.process.role.name): " + world.logLine(of: entry)
      switch entry.record.note.reason {
      case .process(_, _, .started):
        return [start + "systemd: Started \(unit.name) - \(unit.description)."]
      case .process(_, _, .exited(let code, let error)):
        return [
          code == 203 ? start + "systemd: " + error : own,
          start + "systemd: \(unit.name): Main process exited, code=exited, status=\(status(code))",
        ]
      default: return [own]
      }
    }
  }

  /// The kubelet's latest failure to renew its lease. The trace leaves out such routine retries.
  static func retries(of unit: Unit, in world: World) -> [String] {
    let (process, host) = (unit.process, world.hosts[unit.process.host])
    guard process.role == .kubelet, process.isRunning else { return [] }
    let renewedAt = world.kubelets[process.index].leaseRenewedAt
    let silence =
      renewedAt.map { world.time(of: process.id).monotonic - $0 } ?? world.now - process.startedAt
    guard silence > .seconds(20) else { return [] }
    let server = world.localServer(of: process.id).map { world.processes[$0] }
    let target = world.hosts[server?.host ?? 0]
    let dial = "dial tcp \(target.ip):6443: "
    let error =
      world.nodes[host.id]?.launches[process.id]?.dialError
      ?? (!target.isPowered || !world.isOpen(host.id, target.id) ? dial + "i/o timeout" : nil)
      ?? (server?.isAlive == false ? dial + "connect: connection refused" : nil)
      ?? server.flatMap { world.certificateError(of: $0.id, seenFrom: host.id) }
      ?? "context deadline exceeded"
    let time = world.wallClock.truncatedToSeconds
    return [
      "\(time.formatted("%b %d %T") ?? "") \(host.name) kubelet: E\(time.formatted("%m%d %T.%f") ?? "") "
        + "\"Failed to ensure lease exists, will retry\" err=\"\(error)\" interval=\"7s\""
    ]
  }

  static func status(_ code: Int) -> String {
    "\(code)/" + (code == 0 ? "SUCCESS" : code == 203 ? "EXEC" : "FAILURE")
  }
}
