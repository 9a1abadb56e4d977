import Basics
import KubeAPI
import Kubelet
import SimulationKernel

/// Powers machines on and off, and starts and stops processes.
extension World {
  /// Powers on all machines at once.
  public mutating func powerOn() {
    for host in hosts.indices { powerOn(host, cause: .none) }
    beginAddonInstallation()
  }

  mutating func powerOn(_ host: HostID, cause: TraceID) {
    guard !hosts[host].isPowered, !hosts[host].isRemoved else { return }
    hosts[host].isPowered = true
    hosts[host].boots += 1
    hosts[host].poweredAt = now
    let isNode = hosts[host].role == .master || hosts[host].role == .worker
    let cause =
      isNode || hosts[host].role == .etcd
      ? record(Note(.lifecycle, nil, .poweredOn(host: hosts[host].name)), by: nil, cause: cause)
      : cause
    cloud.setState(hosts[host].name, .running)
    if spec.isBare, isNode { open(host) }
    loadServices(on: host)
    var at = now
    for (order, id) in hosts[host].processes.enumerated() {
      let delay = Process.bootDelay(processes[id].role, isFirst: order == 0)
      var draws = draws(.boot, id)
      at += draws.span(delay.low, delay.high)
      guard !processes[id].isHeldDown, processes[id].container?.isWanted != false else { continue }
      setState(of: id, to: .starting)
      schedule(.control(.start), to: id, at: at, cause: cause)
    }
    reviewConnections()
  }

  /// Cuts the power. Processes, memory and unsynced writes are lost, and peers are not notified.
  mutating func powerOff(_ host: HostID, cause: TraceID) {
    guard hosts[host].isPowered else { return }
    hosts[host].isPowered = false
    hosts[host].isShuttingDown = false
    hosts[host].poweredAt = now
    cloud.setState(hosts[host].name, .shutdown)
    if nodes.contains(host) { nodes.modify(host) { $0.shells = nil } }
    for id in hosts[host].processes {
      if processes[id].role == .etcd {
        var draws = draws(.power, id)
        etcd.disks[processes[id].index].losePower(draws: &draws) { $0.parts }
        if planted != nil { applyPlantedDiskBug(processes[id].index) }
      }
      if processes[id].role == .kubeProxy {
        // kube-proxy's rules are in the kernel, so they survive a process restart but not a power
        // loss.
        proxies[processes[id].index] = makeProxy(host: host, process: id, incarnation: 0)
        processes[id].container?.isWanted = false
      }
      if processes[id].role == .containerRuntime {
        runtimes[processes[id].index].powerLost()
      }
      end(id, code: 255, cause: cause)
    }
    reviewConnections()
    etcdServersReview()
  }

  /// All state changes go through here, to keep `processes.incarnations` in sync.
  mutating func setState(of id: ProcessID, to state: Process.State) {
    processes[id].state = state
    processes.incarnations[id].isRunning = state == .running
    if state == .running { finishHandshakes(with: id) }
  }

  /// Ends the current incarnation of a process, so that its pending deliveries are dropped.
  mutating func endIncarnation(of id: ProcessID) {
    processes[id].incarnation += 1
    processes.incarnations[id].number += 1
  }

  /// Marks a process as dead and drops its pending deliveries.
  private mutating func end(_ id: ProcessID, code: Int, cause: TraceID) {
    if processes[id].exists {
      processes[id].container?.isTerminating = false
      processes[id].container?.isStalled = false
      let startedAt: Tick = processes[id].startedAt
      processes[id].container?.lastStartedAt = startedAt
      processes[id].container?.lastExitCode = UInt8(truncatingIfNeeded: code)
    }
    containerChanged(id, cause: cause)
    processes[id].endedAt = now
    processes[id].endedAsLeader = processes[id].isAlive && believesToLead(processes[id])
    processes[id].endedBy = settled(cause)
    if processes[id].role == .etcd {
      rememberState(ofMember: processes[id].index)
      etcd.members[processes[id].index].crash()
    }
    setState(of: id, to: .stopped)
    endIncarnation(of: id)
    processes[id].connection = 0
    processes[id].isDialing = false
    processes[id].backlog = []
    faultState.serverLoads[id]?.clear()
    if processes[id].role == .etcd { wakeProbes() }
  }

  /// Ends a process on a running host (SIGKILL, a crash or an exit). Its supervisor restarts it
  /// after a back-off, unless a fault keeps it down.
  package mutating func kill(_ id: ProcessID, code: Int = 137, cause: TraceID) {
    guard processes[id].isAlive || processes[id].state == .starting else { return }
    if processes[id].role == .etcd { etcd.disks[processes[id].index].loseWriter() }
    let ranFor = now - processes[id].startedAt
    closeConnections(of: id)
    if processes[id].role == .loadBalancer { closeConnections(throughBalancerTo: nil) }
    end(id, code: code, cause: cause)
    etcdProcessDied(id)
    if processes[id].role == .containerRuntime { runtimeDied(on: processes[id].host) }
    guard !processes[id].isHeldDown, !hosts[processes[id].host].isShuttingDown,
      processes[id].container?.isWanted != false
    else { return }
    let delay = Process.restartDelay(processes[id].role)
    // The kubelet resets a container's back-off once it has run for ten minutes.
    let backoff =
      processes[id].backoff == .zero || ranFor > .minutes(10)
      ? delay.first : min(delay.longest, max(.seconds(10), processes[id].backoff * 2))
    processes[id].backoff = backoff
    if backoff >= .seconds(10), processes[id].container != nil,
      let kubelet = process(.kubelet, on: processes[id].host), kubelet.isRunning
    {
      let (name, host) = (processes[id].role.name, hosts[kubelet.host].name)
      let error =
        "failed to \"StartContainer\" for \"\(name)\" with CrashLoopBackOff: \"back-off "
        + "\(GoDuration.text(backoff)) restarting failed container=\(name)\""
      logRoutine(
        "\"Error syncing pod, skipping\" err=\(error.goQuoted) pod=\"kube-system/\(name)-\(host)\"",
        by: kubelet.id)
    }
    setState(of: id, to: .starting)
    schedule(.control(.start), to: id, at: now + backoff, cause: cause)
  }

  /// Handles a process that exits on its own.
  mutating func exit(_ id: ProcessID, code: Int, reason: String, cause: TraceID) {
    let host = hosts[processes[id].host].name
    let note = Note(
      .lifecycle, nil,
      .process(processes[id].role.name, host: host, .exited(code: Int(code), error: reason)))
    kill(id, code: code, cause: record(note, by: id, cause: cause))
  }

  /// Starts a new incarnation of a process, with empty memory.
  private mutating func start(_ id: ProcessID, cause: TraceID) {
    guard hosts[processes[id].host].isPowered, !processes[id].isHeldDown,
      !hosts[processes[id].host].isShuttingDown, !processes[id].isAlive
    else { return }
    let process = processes[id]
    guard startWait(of: process) == nil, prepareStart(of: id, cause: cause) else {
      return setState(of: id, to: .stopped)
    }
    setState(of: id, to: .running)
    processes[id].startedAt = now
    if process.incarnation > 0 { processes[id].restarts += 1 }
    let cause = recordStart(of: process, cause: cause)
    processes[id].startedBy = cause
    processes[id].container?.starts += 1
    containerChanged(id, cause: cause)
    beginProbes(of: id)
    guard beginLaunch(of: id, cause: cause) else { return }
    let host = process.host
    let incarnation = process.incarnation
    switch process.role {
    case .etcd: startEtcd(id, cause: cause)
    case .apiServer: startAPIServer(id, cause: cause)
    case .scheduler:
      schedulers[process.index] = makeScheduler(host: host, process: id, incarnation: incarnation)
      stepClient(id, .started, cause: cause)
    case .controllerManager:
      controllerManagers[process.index] = makeControllerManager(
        host: host, process: id, incarnation: incarnation)
      stepClient(id, .started, cause: cause)
    case .cloudControllerManager:
      cloudControllerManagers[process.index] = makeCloudControllerManager(
        host: host, process: id, incarnation: incarnation)
      stepCloudControllerManager(id, .started, cause: cause)
    case .containerRuntime: startRuntime(id, cause: cause)
    case .kubelet:
      if hosts[host].role == .master, kubelets[process.index].isRegistered {
        machineChanges.markedMasters.insert(host)
      }
      kubelets[process.index] = makeKubelet(host: host, process: id, incarnation: incarnation)
      tokenTimers[process.index] = 0
      forgetBackoffs(on: host)
      stepKubelet(id, .client(.started), cause: cause)
      if self.process(.containerRuntime, on: host)?.state == .paused { runtimePaused(on: host) }
    case .kubeProxy:
      proxies[process.index] = makeProxy(
        host: host, process: id, incarnation: incarnation, rules: proxies[process.index].rules)
      stepClient(id, .started, cause: cause)
    case .loadBalancer:
      loadBalancer.restart()
      schedule(.control(.healthCheck), to: id, at: now, cause: cause)
    case .cloud, .user: break
    }
    resumeComponents(after: id, cause: cause)
  }

  /// Returns the cause of what the process does next.
  ///
  /// - Parameter process: as it was before the start.
  private mutating func recordStart(of process: Process, cause: TraceID) -> TraceID {
    guard process.role != .user, process.role != .cloud else { return cause }
    let host = hosts[process.host]
    let isBoot = process.startedAt <= host.poweredAt
    if process.role == .loadBalancer {
      guard !isBoot else { return cause }
      undigestedRecords += 1
    }
    let start: Note.ProcessStart = isBoot ? .atBoot : .again(delay: process.backoff)
    let note = Note(.lifecycle, nil, .process(process.role.name, host: host.name, .started(start)))
    return record(note, by: process.id, cause: cause)
  }

  /// Handles the control events that the engine schedules for itself.
  mutating func perform(_ control: Control, on id: ProcessID, cause: TraceID) {
    switch control {
    case .start: if !postponeStart(of: id, cause: cause) { start(id, cause: cause) }
    case .kubeadm(let host): stepKubeadm(on: HostID(host), cause: cause)
    case .installAddons: installAddons()
    case .hostReport: reportToKubelet(on: processes[id].host, cause: cause)
    case .dialFailed:
      processes[id].isDialing = false
      let reason = api.dialFailures.removeValue(forKey: id) ?? "connection refused"
      guard processes[id].isRunning else { return }
      logFailedDial(of: id, reason)
      lose(id, reason, cause: cause)
    case .commandDialFailed(let command): failDial(ofCommand: command, cause: cause)
    case .connectionSilent(let connection): silenceOver(connection)
    case .powerOn(let host): finishReboot(of: HostID(host), cause: cause)
    case .nodeShell(let host): wake(node: HostID(host))
    case .etcdPurge: purgeEtcdFiles(id, cause: cause)
    case .launchFails: failLaunch(of: id, cause: cause)
    case .shutdownOver(let host):
      if hosts[HostID(host)].isShuttingDown { powerOff(HostID(host), cause: cause) }
    case .flap(let number): turnFlap(number)
    case .healthCheck: checkBackends(id)
    case .probe(let kind): runProbe(kind, of: id)
    case .gracePeriodOver: kill(id, cause: cause)
    case .dialEtcd: if processes[id].state == .starting { startAPIServer(id, cause: cause) }
    case .etcdPingDue(let member):
      guard isConnected(id, toPaused: ProcessID(member)) else { return }
      leaveEtcd(ProcessID(member), of: id, .pingFailed, cause: cause)
    case .startupHooksDue: checkStartupHooks(of: id)
    case .turnCheck: checkTurn()
    }
  }

  /// Tells a client that its dial failed.
  private mutating func lose(_ id: ProcessID, _ reason: String, cause: TraceID) {
    switch processes[id].role {
    case .kubelet: stepKubelet(id, .client(.disconnected(reason)), cause: cause)
    case .cloudControllerManager:
      stepCloudControllerManager(id, .disconnected(reason), cause: cause)
    default: stepClient(id, .disconnected(reason), cause: cause)
    }
  }

  // MARK: Pausing

  /// SIGSTOP: the process keeps its state and does nothing.
  mutating func pause(_ id: ProcessID, cause: TraceID) {
    guard processes[id].isRunning else { return }
    setState(of: id, to: .paused)
    wakeProbes()
    containerChanged(id, cause: cause)
    if processes[id].role == .containerRuntime { runtimePaused(on: processes[id].host) }
    if processes[id].role == .etcd { etcdPaused(id, cause: cause) }
    if id == processes.balancer { reviewConnections() }
  }

  /// SIGCONT: handles the deliveries that arrived during the pause, in order, before any others
  /// that are due at this tick.
  mutating func unpause(_ id: ProcessID, cause: TraceID) {
    guard processes[id].state == .paused else { return }
    setState(of: id, to: .running)
    if id == processes.balancer { reviewConnections(isResent: false) }
    let backlog = processes[id].backlog
    processes[id].backlog = []
    for delivery in backlog { deliver(delivery) }
    resumeComponents(after: id, cause: cause)
  }
}
