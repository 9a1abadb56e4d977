import Engine

struct Reboot: NodeProgram {
  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    guard io.arguments.isEmpty else { return io.refuse() }
    let cause = world.record(action: "runs reboot", on: io.host)
    world.reboot(io.host, cause: cause)
    io.exit()
  }
}
