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
    world.hosts[host].processes.map { world.processes[$0] }.filter {
      $0.container == nil && $0.role != .user && !world.isAbsent($0)
    }.map(
      Unit.init)
  }

  func isNamed(_ word: String) -> Bool { word == name || word == process.role.name }
}

/// The journal is the services' part of the trace.
struct Journalctl: NodeProgram {
  private static let limit: Int = 1000
  /// The number of trace records that `-f` has seen.
  private var seen: UInt64?
  private var seenAt: Tick = .zero

  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    guard
      let arguments = io.options(
        "u|unit= n|lines= S|since= U|until= o|output= g|grep= f|follow r|reverse l|full q|quiet "
          + "no-pager -exb")
    else { return }
    guard arguments.operands.isEmpty else { return io.refuse() }
    let (names, follows) = (arguments.all("unit"), arguments.has("f", "follow"))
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
      guard let tick = Self.tick(text, in: world) else { return io.refuse("--since \(text)") }
      since = tick
    }
    guard let until = Self.tick(arguments["until"] ?? "now", in: world) else {
      return io.refuse("--until \(arguments["until"] ?? "")")
    }
    guard ["short", "cat"].contains(arguments["output"] ?? "short"),
      "".contains(regex: arguments["grep"] ?? "") != nil
    else { return io.refuse() }
    let unseen = Int(clamping: world.trace.total - (seen ?? 0))
    var lines = Self.lines(
      of: units, in: world, scanning: unseen, since: max(since, seenAt), until: until)
    if let pattern = arguments["grep"] {
      let ignoresCase = pattern == pattern.lowercased()
      lines.removeAll { (ignoresCase ? $0.lowercased() : $0).contains(regex: pattern) != true }
    }
    if arguments["output"] == "cat" {
      lines = lines.map { String($0.split(separator: ": ", maxSplits: 1).last ?? "") }
    }
    if seen == nil { lines = lines.suffix(count) }
    if lines.isEmpty, !follows { lines = ["-- No entries --"] }
    for line in arguments.has("r", "reverse") ? lines.reversed() : lines { io.print(line) }
    (seen, seenAt, io.pause) = (world.trace.total, world.now + .microseconds(1), .milliseconds(500))
    if !follows { io.exit() }
  }

  /// Reads `now`, `today`, `09:30`, `2026-03-01 09:30:00`, or a time ago.
  private static func tick(_ text: String, in world: World) -> Tick? {
    var parts = (text == "today" ? "00:00" : text).split(separator: " ").map(String.init)
    if parts.count == 1 { parts.insert(world.wallClock.formatted("%F") ?? "", at: 0) }
    let stamp = parts.joined(separator: "T") + (parts.last?.count == 5 ? ":00Z" : "Z")
    let ago =
      text == "now"
      ? .zero : span(ago: text) ?? Timestamp(rfc3339: stamp).map { world.wallClock - $0 }
    return ago.map { $0 < world.now - .zero ? world.now + $0 * -1 : .zero }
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
    of units: [Unit], in world: World, scanning: Int = .max / 2, since: Tick = .zero,
    until: Tick = .distantFuture
  )
    -> [String]
  {
    let entries = world.trace.newest(limit, scanning: scanning) { entry in
      entry.at >= since && !entry.record.note.isHeartbeat
        && units.contains { $0.process.id == entry.record.process }
    }
    var lines: [(at: Tick, unit: Unit, text: String)] = []
    for entry in entries.reversed() {
      guard let unit = units.first(where: { $0.process.id == entry.record.process }) else {
        continue
      }
      var texts = ["\(unit.process.role.name): " + world.logLine(of: entry)]
      switch entry.record.note.reason {
      case .process(_, _, .started):
        texts = ["systemd: Started \(unit.name) - \(unit.description)."]
      case .process(_, _, .exited(let code, let error)):
        if code == 203 { texts = ["systemd: " + error] }
        texts.append(
          "systemd: \(unit.name): Main process exited, code=exited, status=\(status(code))")
      default: break
      }
      lines += texts.map { (entry.at, unit, $0) }
    }
    for unit in units {
      lines += world.routineLog(of: unit.process.id).filter { $0.at >= since }.map {
        ($0.at, unit, "\(unit.process.role.name): " + $0.line)
      }
    }
    return lines.filter { $0.at <= until }.sorted { $0.at < $1.at }.map { at, unit, text in
      let time = (world.spec.startTime + (at - .zero)).formatted("%b %d %T") ?? ""
      return "\(time) \(world.hosts[unit.process.host].name) " + text
    }
  }

  static func status(_ code: Int) -> String {
    "\(code)/" + (code == 0 ? "SUCCESS" : code == 203 ? "EXEC" : "FAILURE")
  }
}
