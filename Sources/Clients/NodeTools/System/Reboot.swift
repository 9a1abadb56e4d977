import Engine

/// `reboot`, `poweroff` and `shutdown`.
struct Reboot: NodeProgram {
  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    guard io.arguments.allSatisfy(["-r", "-h", "-P", "now"].contains),
      io.call.words[0] != "shutdown" || io.arguments.contains("now")
    else { return io.refuse() }
    Self.run(reboots: io.call.words[0] == "reboot" || io.arguments.contains("-r"), &io, &world)
  }

  static func run(reboots: Bool, _ io: inout ProgramIO, _ world: inout World) {
    guard io.host != world.workstation else { return io.refuse("switching off the workstation") }
    if reboots {
      world.reboot(io.host, cause: world.record(action: .runs("reboot"), on: io.host))
    } else {
      _ = try? world.carryOut(.fail(Fault(.host(world.hosts[io.host].name), .shutdown)))
    }
    io.exit()
  }
}
