import APIServer
import Basics
import KubeAPI
import Kubelet
import SimulationKernel

/// The request queue of an API server that is short of CPU time.
struct ServerLoad: Sendable {
  /// The CPU time per request.
  var cost: Span
  /// When the server will have processed all queued requests.
  private var freeAt = Tick.zero
  /// When each request that would wait too long will be rejected. It stays in the queue until then.
  private var refusals: [Tick] = []

  /// The queue length at which new requests are rejected: `--max-requests-inflight`.
  private static let limit = 400
  /// The longest time in the queue, whatever the request's timeout (getRequestWaitContext in
  /// server/filters/priority-and-fairness.go).
  private static let longestWait = Span.minutes(1)

  init(cost: Span) { self.cost = cost }

  /// Whether a request is processed or rejected, and when.
  enum Turn {
    case read(Tick)
    case refused(Tick)
  }

  /// Queues a request. It is rejected if it has to wait for more than a quarter of its timeout.
  mutating func enter(at now: Tick, timeout: Span) -> Turn {
    let start = max(now, freeAt)
    refusals.removeAll { $0 <= now }
    guard Int((start - now).microseconds / cost.microseconds) + refusals.count < Self.limit else {
      return .refused(now)
    }
    let waitLimit = min(timeout / 4, Self.longestWait)
    guard start - now <= waitLimit else {
      refusals.append(now + waitLimit)
      return .refused(now + waitLimit)
    }
    freeAt = start + cost
    return .read(freeAt)
  }

  /// Empties the queue when the process exits.
  mutating func clear() { self = ServerLoad(cost: cost) }
}

/// A flapping link.
struct Flap: Sendable {
  let number: UInt32
  let from: HostID
  let to: HostID
  let isOneWay: Bool
  let up: Span
  let down: Span
  var isDown: Bool
}

/// Implements the faults that need more than setting a flag.
extension World {
  // MARK: Machines and processes that are asked to end

  /// How long systemd lets processes exit before the machine powers off.
  private static let shutdownTime = Span.seconds(5)

  /// `shutdown -h`: sends SIGTERM to each process, then powers off. The kubelet does not report the
  /// shutdown, because graceful node shutdown is off by default (`shutdownGracePeriod: 0`).
  mutating func shutDown(_ host: HostID, cause: TraceID) {
    guard hosts[host].isPowered, !hosts[host].isShuttingDown else { return }
    hosts[host].isShuttingDown = true
    for id in hosts[host].processes.reversed() { askToEnd(id, cause: cause) }
    guard let first = hosts[host].processes.first else { return powerOff(host, cause: cause) }
    schedule(
      .control(.shutdownOver(Int32(host))), to: first, at: now + Self.shutdownTime, cause: cause)
  }

  /// Sends SIGTERM, and keeps the process down until the fault is healed.
  mutating func terminate(_ id: ProcessID, cause: TraceID) {
    processes[id].isHeldDown = true
    sendSIGTERM(to: id, cause: cause)
  }

  mutating func sendSIGTERM(to id: ProcessID, cause: TraceID) {
    guard processes[id].state != .stopped else { return }
    guard processes[id].isRunning else {
      // A process that is still starting or is paused cannot run its signal handler.
      if processes[id].state == .starting { endIncarnation(of: id) }
      kill(id, cause: cause)
      setState(of: id, to: .stopped)
      return
    }
    askToEnd(id, cause: cause)
  }

  /// Handles SIGTERM. An etcd leader first transfers leadership, kube-scheduler releases its
  /// lease, and an API server leaves the `kubernetes` Service unless its whole machine is going down.
  /// Other processes just exit, which closes their connections.
  private mutating func askToEnd(_ id: ProcessID, cause: TraceID) {
    guard processes[id].isAlive else { return }
    switch processes[id].role {
    case .etcd where processes[id].isRunning:
      rememberState(ofMember: processes[id].index)
      stepMember(id, .stop, cause: cause)
    case .scheduler where processes[id].isRunning:
      effects.reset(cause: cause)
      schedulers[processes[id].index].terminate(at: time(of: id), into: &effects)
      route(id, cause: cause)
    case .apiServer where processes[id].isRunning && !hosts[processes[id].host].isShuttingDown:
      stepAPIServer(id, .terminate, cause: cause)
    default: kill(id, code: 0, cause: cause)
    }
    if !processes[id].isAlive { setState(of: id, to: .stopped) }
  }

  /// Ends a process that has handled SIGTERM. If it is wanted again by now, it has no back-off.
  mutating func finishTermination(of id: ProcessID, cause: TraceID) {
    let isWanted = processes[id].container?.isWanted == true
    processes[id].container?.isWanted = false
    kill(id, code: 0, cause: cause)
    processes[id].container?.isWanted = isWanted
    startContainer(id, cause: cause)
  }

  // MARK: Zones

  /// Partitions a zone from all other machines. Machines within the zone still reach one another.
  mutating func setZone(_ zone: String, isCut: Bool) {
    // The partition is numbered after the zone's first machine; 0 is the main network.
    let island = isCut ? (hosts.firstIndex { $0.zone == zone } ?? 0) + 1 : 0
    for host in hosts where host.zone == zone { network.setIsland(island, host: host.id) }
    reviewConnections()
    etcdServersReview()
  }

  // MARK: Links that flap

  mutating func flap(
    from: HostID, to: HostID, isOneWay: Bool, up: Span, down: Span
  ) throws(FaultProblem) {
    guard up >= .milliseconds(10), down >= .milliseconds(10) else {
      throw FaultProblem(message: "a link flaps in steps of 10 ms or more")
    }
    stopFlapping(from: from, to: to)
    let number = faultState.nextFlap
    faultState.nextFlap += 1
    faultState.flaps.append(
      Flap(
        number: number, from: from, to: to, isOneWay: isOneWay, up: up, down: down, isDown: false))
    turnFlap(number)
  }

  mutating func stopFlapping(from: HostID, to: HostID) {
    faultState.stopFlapping(from: from, to: to)
  }

  /// Toggles a flapping link and schedules the next toggle.
  mutating func turnFlap(_ number: UInt32) {
    guard let index = faultState.flaps.firstIndex(where: { $0.number == number }) else { return }
    faultState.flaps[index].isDown.toggle()
    let flap = faultState.flaps[index]
    func set(_ from: HostID, _ to: HostID) {
      var state = network.fault(from: from, to: to)
      state.isCut = flap.isDown
      network.setFault(state, from: from, to: to)
    }
    set(flap.from, flap.to)
    if !flap.isOneWay { set(flap.to, flap.from) }
    reviewConnections()
    etcdServersReview()
    schedule(
      .control(.flap(number)), to: processes.user, at: now + (flap.isDown ? flap.down : flap.up),
      cause: .none)
  }

  // MARK: Overload

  mutating func overload(_ id: ProcessID, by cost: Span) throws(FaultProblem) {
    guard processes[id].role == .apiServer else {
      throw FaultProblem(message: "only a kube-apiserver can be overloaded")
    }
    guard cost > .zero else { throw FaultProblem(message: "an overload needs a duration above 0") }
    faultState.serverLoads[id] = ServerLoad(cost: cost)
  }

  /// When a request that arrives at `at` is processed or rejected.
  mutating func queue(at server: ProcessID, arriving at: Tick) -> ServerLoad.Turn {
    let timeout = apiServers[processes[server].index].configuration.requestTimeout
    return faultState.serverLoads[server]?.enter(at: at, timeout: timeout) ?? .read(at)
  }

  mutating func turnAway(_ connection: ConnectionID, _ request: UInt64, cause: TraceID) {
    let status = APIStatus(
      code: 429, reason: .tooManyRequests, message: "Too many requests, please try again later.",
      retryAfterSeconds: 1)
    sendToClient(connection, .apiResponse(connection, request, .status(status)), cause: cause)
  }

  // MARK: Containers

  /// The runtime of the pod's node.
  func runtime(of pod: ObjectKey, container: String) throws(FaultProblem) -> ProcessID {
    guard let object = object(.pod, pod)?.pod else {
      throw FaultProblem(message: "no pod \"\(pod.text)\"")
    }
    if !container.isEmpty, !object.spec.containers.contains(where: { $0.name == container }) {
      let known = object.spec.containers.map(\.name).joined(separator: ", ")
      throw FaultProblem(
        message: "no container \"\(container)\" in pod \(pod.text); it has \(known)")
    }
    guard let host = host(named: object.spec.nodeName),
      let runtime = process(.containerRuntime, on: host.id)
    else { throw FaultProblem(message: "pod \(pod.text) is not scheduled") }
    guard host.isPowered, runtime.isAlive else {
      throw FaultProblem(
        message: host.isPowered
          ? "containerd on \(host.name) is down" : "\(host.name) has no power: nothing runs there")
    }
    return runtime.id
  }

  mutating func inflict(
    _ kind: ContainerFault.Kind, on target: Fault.Target, cause: TraceID
  ) throws(FaultProblem) {
    guard case .container(let pod, let container) = target else {
      throw FaultProblem(message: "\(target.text) is not a container")
    }
    if let component: Process = object(.pod, pod)?.pod.flatMap({ process(runBy: $0) }) {
      switch kind {
      case .crash(let code): return kill(component.id, code: Int(code), cause: cause)
      case .oomKill: return kill(component.id, cause: cause)
      case .probes:
        throw FaultProblem(
          message: "the container of \(component.role.name) can only crash or run out of memory")
      }
    }
    let runtime = try runtime(of: pod, container: container)
    notifyRuntime(runtime, ContainerFault(pod: pod, container: container, kind: kind), cause: cause)
  }

  /// Lets a container's probes succeed again. Does nothing if the container is gone.
  mutating func heal(container: String, of pod: ObjectKey, cause: TraceID) {
    guard let runtime = try? runtime(of: pod, container: container) else { return }
    notifyRuntime(
      runtime, ContainerFault(pod: pod, container: container, kind: .probes([])), cause: cause)
  }

  private mutating func notifyRuntime(_ runtime: ProcessID, _ fault: ContainerFault, cause: TraceID)
  {
    stepRuntime(runtime, .fault(fault), cause: cause)
  }

  /// Applies the active probe faults to restarted containers too.
  mutating func keepProbesFailing(on runtime: ProcessID, cause: TraceID) {
    for fault in activeFaults {
      guard case .container(let pod, let name) = fault.target,
        case .probes(let probes) = fault.effect,
        let now = runtimes[processes[runtime].index].probeFaults(of: pod, container: name),
        now != probes
      else { continue }
      notifyRuntime(
        runtime, ContainerFault(pod: pod, container: name, kind: .probes(probes)), cause: cause)
    }
  }
}
