import Basics
import KubeAPI
import PersistentCollections

// Runs a pod's processes in turn until all of them wait.
extension PodMachine {
  /// - Parameter disks: the volumes that outlive pods.
  public mutating func run(disks: inout VolumeStore, at time: HostTime) -> [Action] {
    load(from: disks)
    logProbes(until: time.wall)
    advance(to: time)
    evaluateProbes(at: time)
    for index in containers.indices where containers[index].isRunning { publish(index, at: time) }
    save(to: &disks)
    flushOutput()
    defer { actions = [] }
    return actions
  }

  public mutating func load(from disks: VolumeStore) {
    for container in containers { load(container.mounts, from: disks) }
  }

  mutating func load(_ mounts: [Mount], from disks: VolumeStore) {
    for mount in mounts where mount.isPersistent {
      if let tree: FileTree = disks.trees[mount.volume] { volumes.trees[mount.volume] = tree }
    }
  }

  public func save(to disks: inout VolumeStore) {
    for container in containers {
      for mount in container.mounts where mount.isPersistent {
        disks.trees[mount.volume] = volumes.trees[mount.volume]
      }
    }
  }

  mutating func advance(to time: HostTime) {
    let now: Tick = time.monotonic
    lastRun = now
    for index in containers.indices { startDueProbes(index, at: time) }
    let active: [Int] = containers.indices.filter { containers[$0].pausedUntil ?? now <= now }
    for index in active { containers[index].steps = 0 }
    var hasProgressed: Bool = true
    while hasProgressed {
      hasProgressed = false
      for index in active {
        for id in containers[index].processes.keys
        where step(id, in: index, at: time) {
          hasProgressed = true
        }
      }
      for index in containers.indices { endSessions(index, at: time) }
    }
    for index in active {
      let isBusy: Bool =
        containers[index].isRunning && containers[index].steps >= Limits.stepsPerSlice
      let pause: Span = min(
        max(containers[index].pause * 3 / 2, .milliseconds(5)), Limits.longestPause)
      containers[index].pause = isBusy ? pause : .zero
      containers[index].pausedUntil = isBusy ? now + pause : nil
    }
  }

  /// Gives a process one turn; false if it is blocked.
  private mutating func step(_ id: Int, in index: Int, at time: HostTime) -> Bool {
    guard let process: ShellProcess = containers[index].processes[id] else { return false }
    let container: ContainerInstance = containers.remove(at: index)
    let taken = containers.flatMap(\.boundSockets)
    let target = container.setup.targetName
    let neighbors = containers.filter {
      container.setup.sharesProcesses || target != nil && $0.setup.spec.name == target
    }
    var shell: Shell = Shell(
      container: consume container, volumes: volumes, process: process, time: time,
      takenSockets: taken, neighbors: neighbors)
    let version = shell.container.version
    let hasProgressed: Bool = shell.run()
    if hasProgressed, let effect = shell.effect(since: version) { actions.append(.effect(effect)) }
    if shell.process.frames.isEmpty {
      shell.rememberSettings()
      shell.container.reap(id, status: shell.process.status, ground: shell.process.exitGround)
    } else if hasProgressed {
      shell.container.processes[id] = shell.process
    }
    containers.insert(shell.container, at: index)
    volumes = shell.volumes
    for request in shell.requests { send(request, from: id, in: index, at: time) }
    for (number, call) in shell.calls {
      actions.append(
        .call(ProgramCaller(container: shell.container.id, process: id, call: number), call))
    }
    return hasProgressed
  }

  /// Answers a connection to the pod itself, and passes any other request to the world.
  mutating func send(_ request: NetworkRequest, from process: Int, in index: Int, at time: HostTime)
  {
    let setup: ContainerSetup = containers[index].setup
    let caller: Caller = Caller(container: containers[index].id, process: process)
    var request: NetworkRequest = request
    if request.resolver == nil {
      request.resolver = containers[index].resolver(containers[index].fileSystem(volumes))
    }
    guard request.port != nil else { return actions.append(.request(caller, request)) }
    if request.headers["host"] == nil { request.headers["host"] = request.authority }
    guard ["127.0.0.1", "0.0.0.0", setup.podIP].contains(request.host) else {
      return actions.append(.request(caller, request))
    }
    if request.host != setup.podIP { request.host = Socket.loopbackAddress }
    let socket = Socket(
      port: request.port ?? 0, scope: request.host == setup.podIP ? .external : .loopback,
      isUDP: request.isUDP)
    let page = request.port == 0 ? Page() : serve(request, at: socket, from: request.host, at: time)
    // Only the world can pass a request on.
    guard page?.upstream == nil else { return actions.append(.request(caller, request)) }
    if page == nil, setup.podSpec.hostNetwork {
      // Something else on the node may be listening.
      (request.host, request.isToNodeLoopback) = (setup.nodeIP, socket.scope == .loopback)
      return actions.append(.request(caller, request))
    }
    let response: NetworkResponse = NetworkResponse(
      page.map { .connected($0) } ?? .refused, name: request.host, addresses: [request.host])
    deliver(response, to: caller, at: time.monotonic)
  }

  public mutating func deliver(_ response: NetworkResponse, to caller: Caller, at now: Tick) {
    guard let index: Int = index(of: caller.container) else { return }
    containers[index].processes.modify(caller.process) { process in
      guard case .request(let client)? = process.frames.last else { return }
      process.frames.removeLast()
      process.frames += [
        .response(client, response), .sleep(until: now + client.duration(of: response)),
      ]
    }
  }

  private mutating func endSessions(_ index: Int, at time: HostTime) {
    // The main session comes last, because its end kills the others.
    for (id, session) in containers[index].sessions.reversed() {
      let isAlive: Bool = containers[index].processes.contains(id)
      guard !isAlive || session.deadline ?? .distantFuture <= time.monotonic else { continue }
      guard session.kind != .main else { return endMain(session, in: index, at: time) }
      var ended: Session = session
      if isAlive, case .probe = session.kind {
        // A probe that runs out of time has failed, unless a guess has kept it waiting.
        ended.output.exitCode = 137
        ended.ground = containers[index].processes[id]?.exitGround ?? .simulated
      }
      containers[index].kill(id, status: 137)
      containers[index].sessions[id] = nil
      finish(ended, in: index, hasTimedOut: isAlive)
    }
  }

  mutating func finish(_ session: Session, in index: Int, hasTimedOut: Bool) {
    var output: ContainerOutput = session.output
    switch session.kind {
    case .main: closeTerminals(of: session, code: output.exitCode)
    case .stream: closeTerminals(of: session, code: session.isAssumed ? 126 : output.exitCode)
    case .exec(let token):
      // Fail, so that the user does not mistake an assumed result for a real one.
      if session.isAssumed { output.exitCode = 126 }
      if hasTimedOut {
        output.stderr += "[orrery] exec is limited to \(Limits.execTime.brief)\n"
        output.exitCode = 137
      }
      actions.append(.finished(token: token, output))
    case .hook(let token):
      actions.append(.finished(token: token, session.isAssumed ? ContainerOutput() : output))
    case .probe(let kind): record(session, of: kind, in: index, hasTimedOut: hasTimedOut)
    }
  }

  /// Handles the main process's exit. If the exit depends on an assumed result, the container stays
  /// up or succeeds instead.
  private mutating func endMain(_ session: Session, in index: Int, at time: HostTime) {
    let container: ContainerInstance = containers[index]
    let mayBeServer: Bool =
      container.hasUnknownProgram && (session.isAssumed || session.output.exitCode == 0)
      || session.isAssumed && session.ground == .guessed && !session.isInteractive
        && !container.setup.isEphemeral
        && container.setup.podSpec.restartPolicy == "Always"
    if mayBeServer, container.setup.expectedRunTime == nil, !container.isTerminating {
      let main: Int = ContainerInstance.mainProcess
      containers[index].processes[main] = ShellProcess(
        id: main, session: main, frames: [.serve(Server(usage: Server.defaultUsage))],
        streams: [.null, .log, .log],
        variables: container.environment, directory: "/")
      containers[index].hasUnknownProgram = true
      containers[index].version += 1
      return
    }
    containers[index].hasUnknownProgram = container.hasUnknownProgram || session.hasAssumed
    let code = session.isAssumed ? 0 : session.output.exitCode
    stop(container.id, code: code, at: time.wall)
    actions.append(.exited(container: container.id, code: code))
  }

  /// What the pod will do when it next wakes, found by running a copy.
  public func preview() -> Action? {
    var copy: PodMachine = self
    for container in containers {
      for (id, process) in container.processes {
        guard case .response(let client, _)? = process.frames.dropLast().last else { continue }
        return .request(Caller(container: container.id, process: id), client.request)
      }
    }
    guard let wakeTime, containers.allSatisfy({ $0.pausedUntil == nil }) else { return nil }
    copy.advance(to: HostTime(monotonic: wakeTime, wall: .powerOn + (wakeTime - Tick.zero)))
    return copy.actions.first { if case .effect = $0 { false } else { true } }
  }
}
