import Basics
import ContainerModel
import Engine
import KubeAPI
import SimulationKernel

/// `systemctl`, and `service NAME VERB`.
struct Systemctl: NodeProgram {
  /// The exit code, once the services have been told and it only waits for them.
  private var code: Int32?

  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    if let code { return io.exit(code) }
    guard let arguments = io.options("n|lines= t|type= l|full q|quiet a|all now no-pager failed")
    else {
      return
    }
    let words = arguments.program == "service" ? arguments.operands.reversed() : arguments.operands
    let (verb, units) = (words.first ?? "list-units", Unit.all(on: io.host, in: world))
    switch verb {
    case "daemon-reload", "daemon-reexec":
      world.reloadUnits(on: io.host)
      return io.exit()
    case "list-unit-files":
      let rows = units.map { unit in
        let link = NodePath.link(enabling: unit.process.role.name)
        return [
          unit.name, world[filesOf: io.host].exists(link) ? "enabled" : "disabled", "enabled",
        ]
      }
      io.print(columns: [["UNIT FILE", "STATE", "PRESET"]] + rows, gap: 1)
      return io.exit()
    case "reboot", "poweroff": return Reboot.run(reboots: verb == "reboot", &io, &world)
    case "list-units":
      let rows = units.filter { !arguments.has("failed") || $0.state.active != "active" }.map {
        [$0.name, "loaded", $0.state.active, $0.state.detail, $0.description]
      }
      io.print(columns: [["UNIT", "LOAD", "ACTIVE", "SUB", "DESCRIPTION"]] + rows, gap: 1)
      return io.exit()
    case "start", "stop", "restart", "enable", "disable", "status", "is-active", "is-enabled",
      "cat":
      break
    default: return io.refuse()
    }
    guard words.count > 1 else { return io.fail("Too few arguments.") }
    var worst: Int32 = 0
    for name in words.dropFirst() {
      guard let unit = units.first(where: { $0.isNamed(name) }) else {
        let unit = name.contains(".") ? name : name + ".service"
        let isQuery = verb == "status" || verb.hasPrefix("is-")
        return io.fail(
          isQuery
            ? "Unit \(unit) could not be found."
            : "Failed to \(verb) \(unit): Unit \(unit) not found.",
          code: isQuery ? 4 : 5)
      }
      worst = max(worst, run(verb, unit, arguments, &io, &world))
    }
    (code, io.pause) = (
      worst, .milliseconds(verb.hasSuffix("start") || arguments.has("now") ? 100 : 1)
    )
  }

  private func run(
    _ verb: String, _ unit: Unit, _ arguments: Arguments, _ io: inout ProgramIO,
    _ world: inout World
  ) -> Int32 {
    let (host, id) = (io.host, unit.process.id)
    let link = NodePath.link(enabling: unit.process.role.name)
    let isEnabled = world[filesOf: host].exists(link)
    let isStale =
      unit.process.role == .kubelet
      && world[systemOf: host].kubeletUnit() != world.nodes[host]?.loadedUnit
    if isStale, ["start", "stop", "restart", "status"].contains(verb) {
      io.write(
        "Warning: The unit file, source configuration file or drop-ins of \(unit.name) changed on disk. "
          + "Run 'systemctl daemon-reload' to reload units.\n", isError: true)
    }
    switch verb {
    case "start", "stop", "restart":
      let cause = world.record(
        action: .runs("systemctl \(verb) \(unit.process.role.name)"), on: host)
      if verb == "start" { world.startService(id, cause: cause) }
      if verb == "stop" { world.stopService(id, cause: cause) }
      if verb == "restart" { world.restartService(id, cause: cause) }
    case "enable", "disable":
      let time = world.wallClock(of: host)
      if verb == "enable", !isEnabled {
        world[filesOf: host].write("", to: link, at: time)
        io.write(
          "Created symlink '\(link)' → '/usr/lib/systemd/system/\(unit.name)'.\n", isError: true)
      } else if verb == "disable", isEnabled {
        world[filesOf: host].remove(link)
        io.write("Removed '\(link)'.\n", isError: true)
      }
      if arguments.has("now") {
        return run(verb == "enable" ? "start" : "stop", unit, arguments, &io, &world)
      }
    case "is-active":
      if !arguments.has("q", "quiet") { io.print(unit.state.active) }
      return unit.process.isAlive ? 0 : 3
    case "is-enabled":
      if !arguments.has("q", "quiet") { io.print(isEnabled ? "enabled" : "disabled") }
      return isEnabled ? 0 : 1
    case "cat":
      let files = world[systemOf: host].unitFiles(of: unit.process.role.name)
      io.write(files.map { "# \($0)\n" + (world[filesOf: host][$0] ?? "") }.joined(separator: "\n"))
    default:
      printStatus(
        of: unit, isEnabled: isEnabled, lines: UInt16(arguments["n", "lines"] ?? "") ?? 10, &io,
        world)
      return unit.process.isAlive ? 0 : 3
    }
    return 0
  }

  private func printStatus(
    of unit: Unit, isEnabled: Bool, lines: UInt16, _ io: inout ProgramIO, _ world: World
  ) {
    let (process, name) = (unit.process, unit.process.role.name)
    let files = world[systemOf: io.host].unitFiles(of: name)
    io.print("\(process.state == .stopped ? "○" : "●") \(unit.name) - \(unit.description)")
    let path = files.first ?? "/usr/lib/systemd/system/" + unit.name
    io.print(
      "     Loaded: loaded (\(path); \(isEnabled ? "enabled" : "disabled"); preset: enabled)")
    for path in files.dropFirst() { io.print("    Drop-In: " + path) }
    let since = process.isAlive ? process.startedAt : process.endedAt ?? .zero
    let date = (world.wallClock(of: io.host) + (since - world.now)).formatted("%a %F %T UTC") ?? ""
    let launch = world.nodes[io.host]?.launches[process.id]
    let failure = process.state == .starting ? launch?.failure : nil
    io.print(
      "     Active: \(unit.state.active) (\(unit.state.detail))\(failure == nil ? "" : " (Result: exit-code)") "
        + "since \(date); \((world.now - since).humanDuration) ago")
    let command = world.commandLine(of: process).joined(separator: " ")
    if let failure {
      io.print(
        "    Process: \(process.pid) ExecStart=\(command) (code=exited, status=\(Journalctl.status(failure.code)))"
      )
    } else if process.isAlive {
      io.print("   Main PID: \(process.pid) (\(name))\n     CGroup: /system.slice/\(unit.name)")
      io.print("             └─\(process.pid) \(command)")
    }
    io.print("")
    let journal = Journalctl.lines(of: [unit], in: world)
    for line in journal.suffix(Int(lines)) { io.print(line) }
  }
}

extension Unit {
  fileprivate var state: (active: String, detail: String) {
    switch process.state {
    case .running, .paused: ("active", "running")
    case .starting: ("activating", "auto-restart")
    case .stopped: ("inactive", "dead")
    }
  }
}

extension World {
  /// What a process was started with.
  func commandLine(of process: Process) -> [String] {
    if let words = nodes[process.host]?.launches[process.id]?.commandLine, !words.isEmpty {
      return words
    }
    if process.role == .kubelet {
      return self[systemOf: process.host].command(of: nodes[process.host]?.loadedUnit ?? "")
    }
    let container = process.isStaticPod ? manifest(of: process)?.pod.spec.containers.first : nil
    return container?.command ?? ["/usr/bin/" + process.role.name]
  }
}
