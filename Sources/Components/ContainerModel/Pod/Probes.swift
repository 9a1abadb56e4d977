import Basics
import KubeAPI
import PersistentCollections

public enum ProbeKind: UInt8, Sendable, CaseIterable {
  case liveness, readiness, startup

  package var name: String { title.lowercased() }
  package var title: String { ["Liveness", "Readiness", "Startup"][Int(rawValue)] }

  /// The message of the `Unhealthy` Event.
  package func failureMessage(_ error: String) -> String { "\(title) probe failed: \(error)" }

  public func probe(of container: Container) -> Probe? {
    switch self {
    case .liveness: container.livenessProbe
    case .readiness: container.readinessProbe
    case .startup: container.startupProbe
    }
  }
}

public enum ProbeResult: Sendable, Equatable {
  case success
  /// It passes, but has ended at a redirect that the kubelet does not follow.
  case warning(String)
  case failure(String)
  /// The probe could not be made, which says nothing about the container.
  case error(String)
  /// The command's first run has not finished yet.
  case pending

  package var passes: Bool {
    switch self {
    case .success, .warning: true
    case .failure, .error, .pending: false
    }
  }
}

struct ProbeState: Sendable {
  let kind: ProbeKind
  let probe: Probe
  let firstRun: Tick
  var result: ProbeResult = .pending
  /// Set for a probe that has to be repeated, because its result depends on state outside the pod.
  var nextRun: Tick?
  var log: ProbeLog?
  /// A startup probe is not repeated after it has passed.
  var hasLoggedStart: Bool = false

  init?(_ kind: ProbeKind, of container: Container, startedAt: Tick) {
    guard let probe: Probe = kind.probe(of: container) else { return nil }
    self.kind = kind
    self.probe = probe
    firstRun = startedAt + .seconds(Int(max(0, probe.initialDelaySeconds)))
  }

  var command: [String]? { probe.carried["exec"]?.strings("command") }
  private var action: JSONValue? {
    probe.carried["httpGet"] ?? probe.carried["tcpSocket"] ?? probe.carried["grpc"]
  }

  /// Nil for an exec probe, or for a port name that the container does not have.
  func request(from setup: ContainerSetup) -> NetworkRequest? {
    guard let action, let port = setup.spec.number(of: action["port"] ?? .null) else { return nil }
    var request = NetworkRequest(
      host: action.string("host").isEmpty ? setup.podIP : action.string("host"), port: port,
      path: probe.carried["httpGet"].map { "/" + $0.string("path").drop { $0 == "/" } })
    request.isSecure = action.string("scheme") == "HTTPS"
    request.headers = ["host": "\(request.host):\(port)", "user-agent": Client.prober + "/1.36"]
    for header in action.items("httpHeaders") {
      request.headers[header.string("name").lowercased()] = header.string("value")
    }
    // The kubelet resolves names as its node does.
    request.resolver = Self.nodeResolver
    return request
  }

  private static let nodeResolver: Resolver = Resolver("nameserver " + ClusterDNS.upstream)

  var portName: String { action?.string("port") ?? "" }
  var isNetworked: Bool { action != nil }
  var period: Span { .seconds(Int(max(1, probe.periodSeconds))) }
  var timeout: Span { .seconds(Int(max(1, probe.timeoutSeconds))) }
}

// A probe is evaluated only when the pod's files or servers change, so a healthy pod costs nothing.
extension PodMachine {
  mutating func evaluateProbes(at time: HostTime) {
    let now: Tick = time.monotonic
    let version: Int = containers.reduce(0) { $0 + $1.version }
    guard version != probedVersion || probesExpire ?? .distantFuture <= now else { return }
    probedVersion = version
    probesExpire = containers.flatMap(\.processes.values).compactMap {
      $0.server?.nextChange(after: now)
    }.min()
    for index in containers.indices {
      for (position, state) in containers[index].probes.enumerated() where state.nextRun == nil {
        if state.command == nil {
          guard !settle(position, in: index, at: time) else { continue }
        } else if let result: ProbeResult = dryRunProbe(position, in: index, at: time) {
          containers[index].probes[position].result = result
          continue
        }
        containers[index].probes[position].nextRun = max(now, state.firstRun)
      }
    }
  }

  /// Takes the result of a network probe; false if the probe has to be repeated, because it depends
  /// on another pod or writes to a file.
  private mutating func settle(_ position: Int, in index: Int, at time: HostTime) -> Bool {
    guard let visit = connect(containers[index].probes[position], in: index, at: time) else {
      containers[index].probes[position].log = nil
      return false
    }
    containers[index].probes[position].result = visit.result
    let files = containers[visit.server].fileSystem(volumes)
    // Another pod may yet write a missing page.
    let isSettled =
      visit.log.allSatisfy { files.leadsToLog($0.path) }
      && (visit.result.passes || !containers[index].mounts.contains(where: \.isPersistent))
    setLog(
      ofProbe: position, in: index, isSettled ? visit.log : [], server: containers[visit.server].id,
      at: time)
    return isSettled
  }

  /// Runs an exec probe in a copy of the pod; nil if it has side effects or depends on the outside.
  private mutating func dryRunProbe(_ position: Int, in index: Int, at time: HostTime)
    -> ProbeResult?
  {
    let container: ContainerInstance = containers[index]
    if container.isStartingUp(at: time.monotonic) {
      return .failure("the container is still starting up")
    }
    if container.behavior?.replacesCommand == true { return .success }
    if let problem: String = container.execProblem(
      container.probes[position].command ?? [], volumes)
    {
      return .error("rpc error: code = Unknown desc = " + container.execFailure(problem))
    }
    var copy: PodMachine = self
    copy.actions = []
    for other in containers.indices { copy.containers[other].freeze() }
    copy.containers[index].probes = [container.probes[position]]
    copy.containers[index].probes[0].result = .pending
    copy.containers[index].beginProbe(0, at: time.monotonic)
    var next: Tick? = time.monotonic
    for _ in 0..<10 {
      guard let now: Tick = next, copy.containers[index].probes.first?.result == .pending else {
        break
      }
      copy.advance(to: HostTime(monotonic: now, wall: time.wall + (now - time.monotonic)))
      next = copy.wakeTime
    }
    let after: ContainerInstance = copy.containers[index]
    guard copy.actions.isEmpty, !after.isVolatile, after.version == container.version,
      let result: ProbeResult = after.probes.first?.result, result != .pending,
      result == .success || !container.mounts.contains(where: \.isPersistent)
    else { return nil }
    containers[index].assumptions = after.assumptions
    return result
  }

  mutating func startDueProbes(_ index: Int, at time: HostTime) {
    let now = time.monotonic
    for (position, state) in containers[index].probes.enumerated() {
      guard let due: Tick = state.nextRun, due <= now else { continue }
      containers[index].probes[position].nextRun = now + state.period
      if state.command == nil, let visit = connect(state, in: index, at: time) {
        containers[index].probes[position].result = visit.result
        write(visit.log, in: visit.server, at: time.wall)
      } else if let request = state.request(from: containers[index].setup) {
        let client = Client(
          arguments: Arguments(program: Client.prober), request: request, timeout: state.timeout)
        let id = containers[index].begin(.probe(state.kind), .request(client))
        let sent = request.sent(fromNode: containers[index].setup.nodeIP)
        actions.append(.request(Caller(container: containers[index].id, process: id), sent))
      } else if !containers[index].sessions.values.contains(where: { $0.kind == .probe(state.kind) }
      ) {
        containers[index].beginProbe(position, at: now)
      }
    }
  }

  mutating func record(_ session: Session, of kind: ProbeKind, in index: Int, hasTimedOut: Bool) {
    guard let position: Int = containers[index].probes.firstIndex(where: { $0.kind == kind }) else {
      return
    }
    let state: ProbeState = containers[index].probes[position]
    let line: String = (state.command ?? []).joined(separator: " ")
    let message: String =
      hasTimedOut
      ? "command timed out: \"\(line)\" timed out after \(state.timeout.brief)"
      : session.output.stdout + session.output.stderr
    let hasPassed: Bool = session.isAssumed || !hasTimedOut && session.output.exitCode == 0
    let output = message.prefix(bytes: 1024)
    // A network probe that passes prints nothing but its warning.
    let pass: ProbeResult = state.isNetworked && !output.isEmpty ? .warning(output) : .success
    containers[index].probes[position].result = hasPassed ? pass : .failure(output)
    if hasPassed, kind == .startup, state.nextRun != nil {
      containers[index].probes.remove(at: position)
    }
  }

  /// A network probe's result, and what the container at `server` logs about it.
  private typealias Visit = (result: ProbeResult, log: [LogEntry], server: Int)

  /// Nil if the answer comes from outside the pod.
  private func connect(_ state: ProbeState, in index: Int, at time: HostTime) -> Visit? {
    let setup = containers[index].setup
    guard let request = state.request(from: setup), let port = request.port else {
      let problem = "strconv.Atoi: parsing \"\(state.portName)\": invalid syntax"
      return (state.isNetworked ? .error(problem) : .success, [], index)
    }
    // A pod on the node's network may probe a program of the node, which is assumed to answer.
    if request.isToLoopback, setup.podSpec.hostNetwork { return (.success, [], index) }
    guard request.host == setup.podIP else { return nil }
    let address = "\(setup.podIP):\(port)"
    let isGRPC = state.probe.carried["grpc"] != nil
    guard
      let (owner, _, server) = listener(
        on: Socket(port: port, scope: .external), at: time.monotonic),
      !isGRPC || server.program == nil || server.sockets == nil
        || server.healthService?.port == port
    else {
      let problem =
        isGRPC
        ? "timeout: failed to connect service \"\(address)\" within \(state.timeout.brief): context deadline exceeded"
        : request.refusal
      return (.failure(problem), [], index)
    }
    if isGRPC, let health = server.healthService, health.port == port {
      let problem =
        state.probe.carried["grpc"]?.string("service") != health.name
        ? "error: health rpc probe failed: rpc error: code = NotFound desc = unknown service"
        : server.unhealthyAt ?? .distantFuture <= time.monotonic
          ? #"service unhealthy (responded with "NOT_SERVING")"# : nil
      return (problem.map(ProbeResult.failure) ?? .success, [], owner)
    }
    var asked = request
    var log: [LogEntry] = []
    while let (answering, _, server) = listener(
      on: Socket(port: asked.port ?? port, scope: .external), at: time.monotonic)
    {
      // A visit has the log of one container, so a redirect to another goes through the network.
      guard answering == owner else { return nil }
      let exchange = containers[owner].exchange(
        asked, from: setup.gatewayAddress, with: server, containers[owner].fileSystem(volumes),
        at: time)
      guard exchange.page.upstream == nil else { return nil }
      log += exchange.log
      switch ProbeStep(after: exchange.page, for: asked) {
      case .follows(let next): asked = next
      case .ends(let result): return (result, log, owner)
      }
    }
    return (.failure(asked.refusal), log, owner)
  }
}

extension ContainerSetup {
  /// The address from which the node reaches the pod.
  fileprivate var gatewayAddress: String {
    podSpec.hostNetwork
      ? nodeIP : podIP.split(separator: ".").dropLast().joined(separator: ".") + ".1"
  }
}

extension ContainerInstance {
  fileprivate func isStartingUp(at now: Tick) -> Bool {
    processes[Self.mainProcess]?.server?.readyAt ?? now > now
  }

  fileprivate mutating func beginProbe(_ position: Int, at now: Tick) {
    let state: ProbeState = probes[position]
    begin(
      .probe(state.kind), .execute(setup.expanded(probe: state.command ?? [])),
      deadline: now + state.timeout)
  }

  /// Suspends every script. Servers still answer.
  fileprivate mutating func freeze() {
    for (id, process) in processes {
      var server: Server? = process.server
      server?.end = nil
      processes.modify(id) { $0.frames = [server.map(Frame.serve) ?? .sleep(until: nil)] }
    }
    sessions.removeAll()
    outbox = []
    probes = []
    pausedUntil = nil
    isVolatile = false
  }
}

extension NetworkRequest {
  fileprivate var refusal: String {
    kubeletError("dial tcp \(host):\(port ?? 0): connect: connection refused")
  }
}
