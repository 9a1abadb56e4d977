import Basics
import ContainerModel
import Engine
import Etcd
import Etcdctl
import KubeAPI
import SimulationKernel

/// `etcdctl` and `etcdutl` on a node: the built-in ones, with the node's files and network.
struct NodeEtcdctl: NodeProgram {
  private var invocation: EtcdctlInvocation?
  private var state: NodeEtcdAccess.State = NodeEtcdAccess.State()
  /// The bytes of each stream that have been written.
  private var written: (output: Int, errors: Int) = (0, 0)
  private var host: HostID = 0
  private var steps: Int = 0

  /// The flags that `ETCDCTL_` variables set.
  private static let globalFlags: [String] = [
    "cacert", "cert", "command-timeout", "debug", "dial-timeout", "endpoints", "hex",
    "insecure-skip-tls-verify", "insecure-transport", "keepalive-time", "keepalive-timeout", "key",
    "password", "user", "write-out",
  ]

  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    if invocation == nil { begin(&io, in: world) }
    guard var invocation = invocation.take() else { return }
    withAccess(to: &world) { invocation.pump(&$0) }
    self.invocation = invocation
    for warning in state.warnings { io.write(warning + "\n", isError: true) }
    state.warnings = []
    io.write(String(decoding: invocation.output.utf8.dropFirst(written.output), as: UTF8.self))
    io.write(
      String(decoding: invocation.errorOutput.utf8.dropFirst(written.errors), as: UTF8.self),
      isError: true)
    written = (invocation.output.utf8.count, invocation.errorOutput.utf8.count)
    steps += 1
    io.pause = .milliseconds(steps < 100 ? 2 : 100)
    if let code = invocation.exitCode { io.exit(code) }
  }

  mutating func interrupt(in world: inout World) {
    guard var invocation else { return }
    withAccess(to: &world) { invocation.interrupt(&$0) }
  }

  private mutating func withAccess(to world: inout World, _ body: (inout NodeEtcdAccess) -> Void) {
    var access = NodeEtcdAccess(
      held: NodeEtcdAccess.Holder(consume world), host: host, state: state)
    body(&access)
    (world, state) = (access.held.world, access.state)
  }

  private mutating func begin(_ io: inout ProgramIO, in world: World) {
    let typed = EtcdctlInvocation(io.call.words)
    if let flag = ["user", "password", "wal-dir"].first(where: { typed.flag($0) != nil }) {
      return io.refuse("\(io.call.words[0]) --\(flag)")
    }
    // The workstation is set up to reach every member.
    let isOnNode = io.host != world.workstation
    let isInEnvironment =
      io.call.words[0] == "etcdctl" && io.call.variables["ETCDCTL_ENDPOINTS"]?.isEmpty == false
    let hasEndpoints = isInEnvironment || typed.flag("endpoints") != nil
    let needsEndpoints = isOnNode && !hasEndpoints && io.call.words[0] != "etcdutl"
    var flags = needsEndpoints ? ["--endpoints=127.0.0.1:2379"] : []
    for (key, value) in io.call.variables.entries.map({ ($0.key, $0.value) })
    where key.hasPrefix("ETCDCTL_") && io.call.words[0] == "etcdctl" && !value.isEmpty {
      let flag = key.dropFirst("ETCDCTL_".count).lowercased().replacing("_", with: "-")
      guard Self.globalFlags.contains(flag) else {
        let variable = "\"environment-variable\":" + "\(key)=\(value)".debugDescription
        state.warnings.append(
          "{\"level\":\"warn\",\"msg\":\"unrecognized environment variable\",\(variable)}")
        continue
      }
      guard typed.flag(flag) == nil else {
        return io.fail(
          "{\"level\":\"fatal\",\"msg\":\"conflicting environment variable is shadowed by corresponding "
            + "command-line flag (either unset environment variable or disable flag)\","
            + "\"environment-variable\":\"\(key)\"}")
      }
      flags.append("--\(flag)=\(value)")
    }
    let invocation = EtcdctlInvocation(
      [io.call.words[0]] + flags + io.arguments, input: io.call.input.isEmpty ? nil : io.call.input)
    (host, state.directory) = (io.host, io.call.directory)
    do {
      if isOnNode { state.security = try EtcdClientSecurity(invocation, io, in: world) }
    } catch {
      return io.fail("Error: " + error.message, code: 128)
    }
    self.invocation = invocation
  }
}
