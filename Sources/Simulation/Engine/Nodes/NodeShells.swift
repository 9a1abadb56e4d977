import Basics
import ContainerModel
import KubeAPI
import Kubelet
import SimulationKernel

/// `ssh NODE [COMMAND]` from the user's machine.
public struct NodeLogin: Sendable, Equatable {
  public var host: String
  /// Names the connection, as for an exec.
  public var terminal: UInt64
  /// Empty for a shell that reads what is typed.
  public var command: String
  public var isTTY: Bool
  /// The client can open a file in the user's editor.
  public var hasEditor: Bool

  public init(
    host: String, terminal: UInt64, command: String = "", isTTY: Bool = false,
    hasEditor: Bool = false
  ) {
    (self.host, self.terminal, self.command) = (host, terminal, command)
    (self.isTTY, self.hasEditor) = (isTTY, hasEditor)
  }
}

struct RunningProgram: Sendable {
  var program: (any NodeProgram)?
  let call: ProgramCall
  let caller: PodMachine.ProgramCaller
  /// The caller is a container that has changed its root, and not a login.
  let isInPod: Bool
  var due: Tick
  /// Output that waits for the container runtime to return.
  var output: ProgramOutput = ProgramOutput()
}

// Runs the logins on a node, and the programs that they and its debug pods start.
extension World {
  /// Throws ssh's error if the user cannot log in now.
  @discardableResult
  package func checkLogin(to name: String, from source: HostID? = nil) throws(FaultProblem)
    -> HostID
  {
    guard let host = host(named: name) ?? hosts.first(where: { $0.ip == name }), host.isInCluster
    else {
      throw FaultProblem(
        message: "ssh: Could not resolve hostname \(name): Name or service not known")
    }
    let prefix = "ssh: connect to host \(name) port 22: "
    guard host.isPowered, isOpen(source ?? processes[processes.user].host, host.id) else {
      throw FaultProblem(message: prefix + "Connection timed out")
    }
    guard host.role != .loadBalancer, !host.isShuttingDown else {
      throw FaultProblem(message: prefix + "Connection refused")
    }
    return host.id
  }

  mutating func logIn(_ login: NodeLogin) throws(FaultProblem) {
    let host = try checkLogin(to: login.host)
    open(host)
    var machine =
      nodes[host]?.shells
      ?? PodMachine(
        loginsOn: hosts[host].name, ip: hosts[host].ip, disks: volumeFiles,
        at: hosts[host].clock.read(at: now))
    guard machine.logIn(running: login.command, terminal: login.terminal, isTTY: login.isTTY) else {
      throw FaultProblem(message: "ssh: \(login.host) has too many processes")
    }
    nodes.modify(host) { $0.shells = machine }
    addTerminal(
      login.terminal, PodTerminal(.login(host, boot: hosts[host].boots), hasEditor: login.hasEditor)
    )
    driveShells(on: host) { _ in }
  }

  /// Changes the machine of a node's logins, and runs it.
  mutating func driveShells(on host: HostID, _ change: (inout PodMachine) -> Void) {
    guard var machine = nodes[host]?.shells else { return }
    let time = hosts[host].clock.read(at: now)
    change(&machine)
    let actions = machine.run(disks: &volumeFiles, at: time)
    nodes.modify(host) { $0.shells = machine }
    if let due = machine.wakeTime {
      wakeNode(host, at: now + max(due - time.monotonic, .milliseconds(1)))
    }
    noticeFiles(on: host)
    var requests: [(PodMachine.Caller, NetworkRequest)] = []
    for action in actions {
      switch action {
      case .output(let terminal, let bytes, let isError):
        terminals.modify(terminal) { $0.append(TerminalChunk(bytes: bytes, isError: isError)) }
      case .closed(let terminal, let code): terminals.modify(terminal) { $0.exitCode = code }
      case .call(let caller, let call): startProgram(call, for: caller, on: host, isInPod: false)
      case .request(let caller, let request): requests.append((caller, request))
      case .exited: nodes.modify(host) { $0.shells = nil }
      case .outOfMemory, .changed, .finished: break
      }
    }
    for (caller, request) in requests {
      let response = answer(
        request, from: TrafficSource(host: host), ip: hosts[host].ip, cause: .none)
      driveShells(on: host) { $0.deliver(response, to: caller, at: time.monotonic) }
    }
  }

  /// A program never runs inside its shell's step, because it may stop or step any process.
  mutating func startProgram(
    _ call: ProgramCall, for caller: PodMachine.ProgramCaller, on host: HostID, isInPod: Bool
  ) {
    open(host)
    if call.words.isEmpty {
      nodes.modify(host) { $0.answers.append((caller, call.input)) }
      return
    }
    let run = RunningProgram(
      program: software.program(named: call.words[0]), call: call, caller: caller, isInPod: isInPod,
      due: now + .milliseconds(5))
    nodes.modify(host) { $0.programs.append(run) }
    wakeNode(host, at: run.due)
  }

  private mutating func wakeNode(_ host: HostID, at due: Tick) {
    guard nodes[host]?.wake.map({ due < $0 }) ?? true else { return }
    nodes.modify(host) { $0.wake = due }
    schedule(.control(.nodeShell(Int32(host))), to: processes.user, at: due, cause: .none)
  }

  mutating func stepNode(_ host: HostID) {
    guard let state = nodes[host], state.wake == now else { return }
    nodes.modify(host) { ($0.wake, $0.programs) = (nil, []) }
    driveShells(on: host) { _ in }
    for var run in state.programs {
      guard step(&run, on: host) else { continue }
      nodes.modify(host) { $0.programs.append(run) }
      wakeNode(host, at: run.due)
    }
  }

  /// Returns whether the program goes on.
  private mutating func step(_ run: inout RunningProgram, on host: HostID) -> Bool {
    let isAwaited =
      run.isInPod
      ? process(.containerRuntime, on: host).map { runtimes[$0.index].isWaiting(run.caller) }
      : nodes[host]?.shells?.isWaiting(run.caller)
    guard isAwaited == true else {
      if run.output.exitCode == nil { run.program?.interrupt(in: &self) }
      return false
    }
    guard run.due <= now else { return true }
    var io = ProgramIO(host: host, call: run.call, output: run.output)
    if let index = nodes[host]?.answers.firstIndex(where: { $0.caller == run.caller }) {
      nodes.modify(host) { io.answer = $0.answers.remove(at: index).line }
    }
    if run.program == nil { io.refuse() }
    if io.output.exitCode == nil { run.program?.step(&io, in: &self) }
    for other in nodes.sortedKeys { noticeFiles(on: other) }
    (run.due, run.output) = (now + max(io.pause, .milliseconds(1)), ProgramOutput())
    guard !io.output.isEmpty else { return true }
    if !run.isInPod {
      driveShells(on: host) { [caller = run.caller] in $0.deliver(io.output, to: caller) }
    } else if let runtime = process(.containerRuntime, on: host), runtime.isRunning {
      stepRuntime(runtime.id, .programOutput(run.caller, io.output), cause: .none)
    } else {
      (run.due, run.output) = (now + .seconds(1), io.output)
      return true
    }
    return io.output.exitCode == nil
  }
}
