import Basics
import Etcd
import KubeAPI
import SimulationKernel

extension World {
  /// Unlike `apply`, this keeps no record, so a node's programs can use it: replaying what was typed
  /// runs them again.
  @discardableResult
  package mutating func carryOut(_ input: Input) throws(FaultProblem) -> UInt64? {
    switch input {
    case .request(let request):
      monitor.observe(userRequest: request, in: store)
      return submit(request)
    case .hangUp(let command): disconnect(command: command)
    case .fail(let fault): try fail(fault)
    case .heal(let target): try heal(target)
    case .healAll:
      for fault in activeFaults.reversed() where isFailed(fault.target) { try heal(fault.target) }
    case .load(let load): try setLoad(load)
    case .role(let role, let isTaken): setRole(role, isTaken: isTaken)
    case .terminal(let id, let input): send(input, toTerminal: id)
    case .ssh(let login): try logIn(login)
    case .files(let delivery):
      open(workstation)
      step(node: workstation, .files(delivery))
    case .kill(let host, let name):
      let process = try process(name, on: host)
      let note = Note(.input, nil, .process(name, host: host, .killed))
      kill(process, cause: record(note, by: nil, cause: .none))
    case .etcdOpen(let member): return try openEtcd(member)
    case .etcdRequest(let client, let request): return try requestEtcd(client, request)
    case .etcdClose(let client): try closeEtcd(client)
    case .deliver(let id): try deliver(id)
    case .hold(let id): try hold(id)
    case .drop(let id): try drop(id)
    case .etcdRestore(let restore): try restoreEtcd(restore)
    case .etcdJoin(let host): try joinEtcd(host)
    case .etcdForceNewCluster(let host): try forceNewEtcdCluster(on: host)
    case .addMachine(let machine): try addMachine(machine)
    case .removeMachine(let name): try removeMachine(name)
    }
    return nil
  }

  /// Sends a user's request, on the connection of its command or of its external client.
  mutating func submit(_ request: APIRequest) -> UInt64 {
    let id = user.begin(request, at: now, input: inputCount)
    var request = request
    if request.user.isEmpty { request.user = "kubernetes-admin" }
    let words = "\(request.verb.rawValue) \(request.path)"
    let cause =
      request.isMutating
      ? record(
        Note(
          .input, ObjectReference(request.kind, request.key),
          .requestSent(words, client: request.clientName)), by: nil,
        cause: .none)
      : TraceID.none
    if let origin: RequestOrigin = request.options.origin {
      sendExternal(request, id: id, from: origin, cause: cause)
    } else {
      sendForCommand(request, id: id, cause: cause)
    }
    return id
  }

  /// Takes the response to a request sent with `apply`; nil until it arrives.
  public mutating func takeAnswer(_ id: UInt64) -> APIResponse? { user.take(id) }
  /// Takes the new events of a watch started with `apply`; nil once its end has been reported.
  public mutating func takeWatchEvents(_ id: UInt64) -> WatchEvents? { user.takeWatchEvents(id) }
  public func hasAnswer(_ id: UInt64) -> Bool { user.hasAnswer(id) }

  /// Whether this target has an active fault.
  public func isFailed(_ target: Fault.Target) -> Bool {
    activeFaults.contains { $0.target == target.canonical }
  }

  func hostID(_ name: String) throws(FaultProblem) -> HostID {
    if let host = host(named: name) { return host.id }
    let known = hosts.filter(\.isInCluster).map(\.name)
    throw FaultProblem(
      message: "no host \"\(name)\"; there are \(known.prefix(12).joined(separator: ", "))")
  }

  private func process(_ name: String, on host: String) throws(FaultProblem) -> ProcessID {
    let id = try hostID(host)
    if let process = process(named: name, on: id) { return process.id }
    let known = hosts[id].processes.map { processes[$0].role.name }
    throw FaultProblem(
      message: "no process \"\(name)\" on \(host); it runs \(known.joined(separator: ", "))")
  }

  private mutating func fail(_ fault: Fault) throws(FaultProblem) {
    // Check that the target exists before changing anything.
    switch fault.target {
    case .host(let name), .disk(let name), .clock(let name), .cloud(let name):
      _ = try hostID(name)
    case .process(let host, let name): _ = try process(name, on: host)
    case .link(let from, let to, _):
      guard try hostID(from) != hostID(to) else {
        throw FaultProblem(message: "a link needs two hosts, not \"\(from)\" twice")
      }
    case .zone(let name):
      guard hosts.contains(where: { $0.zone == name }) else {
        throw FaultProblem(message: "no zone \"\(name)\"")
      }
    case .container(let pod, let name): _ = try runtime(of: pod, container: name)
    case .loop:
      let managers = controllerManagers.map(\.host) + cloudControllerManagers.map(\.host)
      try faultState.check(fault.target, among: managers)
    }
    guard fault.use != nil else {
      throw FaultProblem(
        message: "\(fault.target.text) does not support that fault; expected "
          + fault.target.effectNames.joined(separator: ", "))
    }
    let cause = record(
      Note(
        .input, subject(of: fault),
        .faultInjected(target: fault.target.text, description: fault.text)), by: nil, cause: .none)
    try inject(fault, cause: cause)
  }

  /// The mechanics of each effect. The target exists, and its kind supports the effect.
  private mutating func inject(_ fault: Fault, cause: TraceID) throws(FaultProblem) {
    let target = fault.target
    let name = target.place
    switch fault.effect {
    case .powerOff:
      if target.kind == .cloud { cloud.terminate(name) }
      if target.kind == .zone {
        for host in hosts where host.zone == name { powerOff(host.id, cause: cause) }
      } else {
        powerOff(try hostID(name), cause: cause)
      }
    case .shutdown: shutDown(try hostID(name), cause: cause)
    case .cut:
      if target.kind == .zone {
        setZone(name, isCut: true)
      } else if target.kind == .link {
        try changeLink(target) { $0.isCut = true }
      } else {
        network.setIsolated(true, host: try hostID(name))
        reviewConnections()
        etcdServersReview()
      }
    case .expireCertificates:
      guard hosts[try hostID(name)].role == .master else {
        throw FaultProblem(message: "\(name) has no certificates that expire; expected a master")
      }
    case .pressure, .removeNetwork:
      let id = try hostID(name)
      guard process(.kubelet, on: id) != nil else {
        throw FaultProblem(message: "\(name) is not a node; expected a worker or a master")
      }
      scheduleReport(on: id, cause: cause)

    case .delay(let span): try changeLink(target) { $0.delay = span }
    case .loss(let percent):
      guard (0...100).contains(percent) else {
        throw FaultProblem(message: "packet loss must be 0 to 100 percent")
      }
      try changeLink(target) { $0.lossPercent = UInt64(percent) }
    case .flap(let up, let down):
      let link = try ends(of: target)
      try flap(from: link.from, to: link.to, isOneWay: link.isOneWay, up: up, down: down)

    case .stop:
      let id = try processID(of: target)
      processes[id].isHeldDown = true
      if processes[id].state == .starting { endIncarnation(of: id) }
      kill(id, cause: cause)
      setState(of: id, to: .stopped)
    case .terminate: terminate(try processID(of: target), cause: cause)
    case .pause: pause(try processID(of: target), cause: cause)
    // The loop learns of it at its next event, and so of its end.
    case .hold: break
    case .removeManifest:
      let id = try processID(of: target)
      guard processes[id].isStaticPod else {
        throw FaultProblem(message: "\(target.noun) is not a static pod, so it has no manifest")
      }
      containerChanged(id, cause: cause)
    case .overload(let span): try overload(try processID(of: target), by: span)

    case .slow(let span): etcd.disks[try disk(name)].delay = span
    case .full: etcd.disks[try disk(name)].isFull = true
    case .unsynced: loseUnsynced(try disk(name), cause: cause)
    case .lost: loseDisk(try disk(name), cause: cause)
    case .corruptLog:
      let log = etcd.disks[try disk(name)].durable
      etcd.disks[try disk(name)].corrupt((log.startIndex + log.endIndex) / 2)
    case .corruptValue:
      guard let key = etcd.members[try disk(name)].corruptValue() else {
        throw FaultProblem(message: "etcd on \(name) is not running or has no keys")
      }
      _ = record(
        Note(.observation, nil, .valueCorrupted(path: "\(key)", host: name)), by: nil,
        cause: cause)

    case .offset(let span): hosts[try hostID(name)].clock.setOffset(span)
    case .rate(let rate):
      guard rate > 0 else { throw FaultProblem(message: "a clock's rate must be above 0") }
      setClockRate(of: try hostID(name), perMillion: Int64(rate))
    case .jump(let span):
      let id = try hostID(name)
      hosts[id].clock.setOffset(hosts[id].clock.offset + span)
      return list(Fault(target, .offset(hosts[id].clock.offset)))

    case .crash(let code): try inflict(.crash(exitCode: code), on: target, cause: cause)
    case .oomKill: try inflict(.oomKill, on: target, cause: cause)
    case .probes(let probes): try inflict(.probes(probes), on: target, cause: cause)
    }
    if !fault.isMomentary { list(fault) }
    writeFiles(for: fault, cause: cause)
  }

  private func processID(of target: Fault.Target) throws(FaultProblem) -> ProcessID {
    guard case .process(let host, let name) = target else {
      throw FaultProblem(message: "\(target.text) is not a process")
    }
    return try process(name, on: host)
  }

  private func ends(
    of target: Fault.Target
  ) throws(FaultProblem) -> (from: HostID, to: HostID, isOneWay: Bool) {
    guard case .link(let from, let to, let isOneWay) = target else {
      throw FaultProblem(message: "\(target.text) is not a link")
    }
    return (try hostID(from), try hostID(to), isOneWay)
  }

  /// Adds a fault to the active list, replacing an older one of the same kind.
  package mutating func list(_ fault: Fault) {
    faultState.active.removeAll {
      $0.target == fault.target && $0.effect.name == fault.effect.name
    }
    faultState.active.append(fault)
  }

  /// Kills the process and erases its disk, so it restarts with an empty data directory.
  private mutating func loseDisk(_ index: Int, cause: TraceID) {
    let process = processes.etcd[index]
    if processes[process].isAlive {
      exit(process, code: 1, reason: "failed to sync WAL: input/output error", cause: cause)
    }
    replaceEtcdDirectory(index, isErased: true)
    etcd.disks[index].erase()
  }

  /// Drops unsynced writes as a power loss would, and crashes etcd, which restarts from the synced
  /// data.
  private mutating func loseUnsynced(_ index: Int, cause: TraceID) {
    let process = processes.etcd[index]
    var draws = draws(.power, process)
    etcd.disks[index].losePower(draws: &draws) { $0.parts }
    if processes[process].isAlive { kill(process, cause: cause) }
  }

  private mutating func changeLink(
    _ target: Fault.Target, _ change: (inout Network.Fault) -> Void
  ) throws(FaultProblem) {
    let (a, b, isOneWay) = try ends(of: target)
    for (from, to) in isOneWay ? [(a, b)] : [(a, b), (b, a)] {
      var state = network.fault(from: from, to: to)
      change(&state)
      network.setFault(state, from: from, to: to)
    }
    reviewConnections()
    etcdServersReview()
  }

  private func disk(_ name: String) throws(FaultProblem) -> Int {
    let id = try hostID(name)
    guard let etcd = process(.etcd, on: id) else {
      throw FaultProblem(message: "\(name) has no etcd member whose disk could fail")
    }
    return etcd.index
  }

  private mutating func heal(_ target: Fault.Target) throws(FaultProblem) {
    let cause = record(Note(.input, nil, .faultHealed(target: target.text)), by: nil, cause: .none)
    for fault in activeFaults where fault.target == target {
      restoreFiles(after: fault, cause: cause)
    }
    faultState.active.removeAll { $0.target == target }
    switch target {
    case .host(let name):
      let id = try hostID(name)
      network.setIsolated(false, host: id)
      scheduleReport(on: id, cause: cause)
      // If the machine is still shutting down, power it off first so that it boots again.
      if hosts[id].isShuttingDown { powerOff(id, cause: cause) }
      powerOn(id, cause: cause)
      reviewConnections()
    case .container(let pod, let name): heal(container: name, of: pod, cause: cause)
    case .loop: break
    case .zone(let name):
      setZone(name, isCut: false)
      for host in hosts where host.zone == name { powerOn(host.id, cause: cause) }
    case .cloud(let name):
      launch(try hostID(name))
      powerOn(try hostID(name), cause: cause)
    case .process(let host, let name):
      let id = try process(name, on: host)
      unpause(id, cause: cause)
      containerChanged(id, cause: cause)
      faultState.serverLoads.removeValue(forKey: id)
      if processes[id].isHeldDown {
        processes[id].isHeldDown = false
        processes[id].backoff = .zero
        if hosts[processes[id].host].isPowered, processes[id].state == .stopped {
          setState(of: id, to: .starting)
          let delay = Process.bootDelay(processes[id].role, isFirst: false)
          var draws = draws(.boot, id)
          let at = now + draws.span(delay.low, delay.high)
          schedule(.control(.start), to: id, at: at, cause: cause)
        }
      }
    case .link(let from, let to, let isOneWay):
      let a = try hostID(from)
      let b = try hostID(to)
      stopFlapping(from: a, to: b)
      network.setFault(Network.Fault(), from: a, to: b)
      if !isOneWay { network.setFault(Network.Fault(), from: b, to: a) }
      reviewConnections()
    case .disk(let name):
      let disk = try disk(name)
      etcd.disks[disk].delay = .zero
      etcd.disks[disk].isFull = false
    case .clock(let name):
      let id = try hostID(name)
      hosts[id].clock.setOffset(.zero)
      setClockRate(of: id, perMillion: 1_000_000)
    }
    etcdServersReview()
  }

  private func subject(of fault: Fault) -> ObjectReference? {
    switch fault.target {
    case .host(let name), .disk(let name), .clock(let name), .cloud(let name):
      ObjectReference(.node, ObjectKey(name: name))
    case .container(let pod, _): ObjectReference(.pod, pod)
    case .process, .link, .zone, .loop: nil
    }
  }
}
