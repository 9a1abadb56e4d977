import Basics
import ContainerModel
import KubeAPI
import Kubelet
import SimulationKernel

/// The tools that run on one machine.
struct RunningPrograms: Sendable {
  var runs: [RunningProgram] = []
  /// Lines of input that they have asked for and not yet taken.
  var answers: [(caller: PodMachine.ProgramCaller, line: String)] = []
  var wake: Tick?
}

struct RunningProgram: Sendable {
  var program: (any NodeProgram)?
  let call: ProgramCall
  let caller: PodMachine.ProgramCaller
  /// The caller is a container, and not a login.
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
    guard let host = host(named: name) ?? hosts.first(where: { $0.ip == name }),
      host.isInCluster || host.id == workstation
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

  mutating func logIn(_ login: NodeLogin, for call: KubeletCall? = nil) throws(FaultProblem) {
    let host = try checkLogin(to: login.host)
    open(host)
    var terminal = PodTerminal(.login(host, boot: hosts[host].boots), hasEditor: login.hasEditor)
    terminal.call = call
    addTerminal(login.terminal, terminal)
    step(node: host, .login(login))
  }

  mutating func step(node host: HostID, _ event: NodeState.Event) {
    if mayReadLogs(event), host != workstation { software.writeLogs(on: host, in: &self) }
    guard var state = nodes[host] else { return }
    let time = hosts[host].clock.read(at: now)
    let actions = reportingFileUses(on: host) {
      state.step(event, disks: &$0.volumeFiles, at: time)
    }
    nodes[host] = state
    if let due = state.shells?.wakeTime {
      wakeNode(host, at: now + max(due - time.monotonic, .milliseconds(1)))
    }
    carryOut(actions, on: host)
    noticeFiles(on: host)
  }

  /// Containers' log files are written only when someone may be about to read them.
  private func mayReadLogs(_ event: NodeState.Event) -> Bool {
    switch event {
    case .login(let login): login.command.contains("log")
    case .typed(.bytes(let bytes), _): bytes.contains(13) || bytes.contains(10)
    default: false
    }
  }

  private mutating func carryOut(_ actions: [PodMachine.Action], on host: HostID) {
    var requests: [(PodMachine.Caller, NetworkRequest)] = []
    for action in actions {
      switch action {
      case .output(let terminal, let bytes, let isError):
        terminals.modify(terminal) { $0.append(TerminalChunk(bytes: bytes, isError: isError)) }
      case .closed(let terminal, let code):
        terminals.modify(terminal) { $0.exitCode = code }
        finishExec(on: terminal, host: host)
      case .call(let caller, let call): startProgram(call, for: caller, on: host, isInPod: false)
      case .effect(let effect): report(effect, on: host)
      case .request(let caller, let request): requests.append((caller, request))
      case .exited, .outOfMemory, .changed, .finished: break
      }
    }
    for (caller, request) in requests {
      let response = answer(
        request, from: TrafficSource(host: host), ip: hosts[host].ip, cause: .none)
      step(node: host, .response(response, caller))
    }
  }

  /// Tells everyone who is logged in, even with a command that has just ended.
  mutating func broadcast(_ line: String, on host: HostID) {
    carryOut(nodes[host]?.shells?.broadcast(line) ?? [], on: host)
    for (id, terminal) in terminals where terminal.exitCode != nil {
      guard case .login(host, _) = terminal.path else { continue }
      let chunk = TerminalChunk(bytes: Array((line + "\n").utf8), isError: true)
      terminals.modify(id) { $0.append(chunk) }
    }
  }

  /// A program never runs inside its shell's step, because it may stop or step any process.
  mutating func startProgram(
    _ call: ProgramCall, for caller: PodMachine.ProgramCaller, on host: HostID, isInPod: Bool
  ) {
    open(host)
    if call.words.isEmpty {
      programs[host]?.answers.append((caller, call.input))
      return
    }
    let run = RunningProgram(
      program: software.program(named: call.words[0]), call: call, caller: caller, isInPod: isInPod,
      due: now + .milliseconds(5))
    wakeNode(host, at: run.due)
    programs[host]?.runs.append(run)
  }

  private mutating func wakeNode(_ host: HostID, at due: Tick) {
    if !programs.contains(host) { programs[host] = RunningPrograms() }
    guard programs[host]?.wake.map({ due < $0 }) ?? true else { return }
    programs[host]?.wake = due
    schedule(.control(.nodeShell(Int32(host))), to: processes.user, at: due, cause: .none)
  }

  mutating func wake(node host: HostID) {
    guard let table = programs[host], table.wake == now else { return }
    programs.modify(host) { ($0.wake, $0.runs) = (nil, []) }
    step(node: host, .timer)
    for var run in table.runs {
      guard step(&run, on: host) else { continue }
      wakeNode(host, at: run.due)
      programs[host]?.runs.append(run)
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
    if let index = programs[host]?.answers.firstIndex(where: { $0.caller == run.caller }) {
      programs.modify(host) { io.answer = $0.answers.remove(at: index).line }
    }
    if run.program == nil { io.refuse() }
    guard io.output.exitCode != nil || attempt(&run, &io) else {
      run.due = now + .milliseconds(10)
      return true
    }
    for other in nodes.sortedKeys { noticeFiles(on: other) }
    (run.due, run.output) = (now + max(io.pause, .milliseconds(1)), ProgramOutput())
    guard !io.output.isEmpty else { return true }
    if !run.isInPod {
      step(node: host, .programOutput(io.output, run.caller))
    } else if let runtime = process(.containerRuntime, on: host), runtime.isRunning {
      stepRuntime(runtime.id, .programOutput(run.caller, io.output), cause: .none)
    } else {
      (run.due, run.output) = (now + .seconds(1), io.output)
      return true
    }
    return io.output.exitCode == nil
  }

  /// Takes a step of a program. False if it lacked some of the user's files, and was undone.
  private mutating func attempt(_ run: inout RunningProgram, _ io: inout ProgramIO) -> Bool {
    let (host, paths) = (io.host, run.call.sharedPaths)
    let before = paths.isEmpty ? nil : (self, run)
    if before != nil { self[filesOf: host].beginStep(sharing: paths) }
    reportingFileUses(on: host) { world in
      world.reportingEffects(on: run.isInPod ? nil : host) { run.program?.step(&io, in: &$0) }
    }
    guard let before else { return true }
    let lacking = self[filesOf: host].endStep()
    guard !lacking.isEmpty else { return true }
    (self, run) = before
    self[filesOf: host].request(lacking)
    return false
  }
}
