import APIServer
import Basics
import ContainerModel
import KubeAPI
import Kubelet
import SimulationKernel

// Requests from API servers to kubelets: logs, exec, port forwarding and usage.
extension World {
  mutating func sendToKubelet(_ call: KubeletCall, node: String, cause: TraceID) {
    let source: HostID = processes[call.server].host
    if case .proxy(let object, let request) = call.request {
      let response = proxy(request, to: object, from: source, cause: cause)
      return send(
        .kubeletReply(call.id, node: object.key.name, response), to: call.server,
        after: loopback(on: source), cause: cause)
    }
    let target: Host? = host(named: node)
    let address: String = "\(target?.ip ?? node):10250"
    var problem: String = "dial tcp \(address): i/o timeout"
    var delay: Span = Connection.dialTimeout
    if let target, target.isPowered, isOpen(source, target.id),
      let kubelet: Process = process(.kubelet, on: target.id)
    {
      let transit: Span = network.transit(from: source, to: target.id, at: now)
      if kubelet.isRunning {
        if case .exec(_, let options) = call.request, options.terminal != 0 {
          openTerminal(options.terminal, through: call.server, kubelet)
        }
        return send(.kubeletCall(call), to: kubelet.id, after: transit, cause: cause)
      }
      problem =
        kubelet.isAlive
        ? "net/http: TLS handshake timeout" : "dial tcp \(address): connect: connection refused"
      delay = kubelet.isAlive ? Connection.handshakeTimeout : transit * 2
    }
    switch call.request {
    case .log: problem = "Get \"https://\(address)\(call.request.path)\": " + problem
    case .exec, .forward, .proxy: problem = "error dialing backend: " + problem
    // The real metrics-server responds from its cache, so a dead node causes no delay.
    case .usage: delay = loopback(on: source)
    }
    let failure: KubeletResponse = .failure(
      APIStatus(code: 500, reason: .unknown, message: problem))
    send(.kubeletReply(call.id, node: node, failure), to: call.server, after: delay, cause: cause)
  }

  mutating func sendReplies(of kubelet: ProcessID, cause: TraceID) {
    let host: HostID = processes[kubelet].host
    for (call, response) in kubelets[processes[kubelet].index].takeReplies() {
      guard isOpen(host, processes[call.server].host) else { continue }
      var reply = completed(response, to: call.request)
      switch (call.request, response) {
      case (.forward(let pod, let request), .output):
        reply = forward(request, to: pod, on: host, cause: cause)
      case (.exec(let key, let options), .failure):
        terminals[options.terminal] = nil
        guard let pod = object(.pod, key)?.pod, let etcd = process(runBy: pod), etcd.role == .etcd,
          ["", "etcd"].contains(options.container)
        else { break }
        let missing = "unable to upgrade connection: container not found (\"etcd\")"
        guard
          let started = etcd.isAlive
            ? execInEtcd(call, options, in: pod) : .failure(.internalError(missing))
        else { continue }
        reply = started
      default: break
      }
      send(reply, answering: call, from: host, cause: cause)
    }
  }

  mutating func send(
    _ reply: KubeletResponse, answering call: KubeletCall, from host: HostID, cause: TraceID
  ) {
    let transit = network.transit(from: host, to: processes[call.server].host, at: now)
    send(
      .kubeletReply(call.id, node: hosts[host].name, reply), to: call.server, after: transit,
      cause: cause)
  }

  /// Adds the data that the kubelet does not have: the user's load, and the logs of components.
  private func completed(_ response: KubeletResponse, to request: KubeletRequest) -> KubeletResponse
  {
    switch (request, response) {
    case (_, .usage(let pods)): return .usage(pods.map(loaded))
    case (.log(let key, let options), .output):
      guard let pod: Pod = object(.pod, key)?.pod, let process: Process = process(runBy: pod) else {
        return response
      }
      return log(of: process, in: key, options)
    default: return response
    }
  }

  private func loaded(_ usage: PodUsage) -> PodUsage {
    let load: Int64 = cpuLoad(on: usage.pod)
    guard load > 0, let first: Container = object(.pod, usage.pod)?.pod?.spec.containers.first,
      let index: Int = usage.containers.firstIndex(where: { $0.name == first.name })
    else { return usage }
    var usage: PodUsage = usage
    usage.containers[index].usage.cpuMilli = first.throttled(
      usage.containers[index].usage.cpuMilli + load)
    return usage
  }

  /// A trace record in klog's format.
  package func logLine(of entry: Trace.Entry) -> String {
    let note = entry.record.note
    var (level, text) = (note.kind == .failure ? "E" : "I", note.message)
    switch note.reason {
    case .process(_, _, .logged(let line)), .process(_, _, .exited(_, let line)):
      // Go's flag packages, etcd and the simulator's own notices do not write through klog.
      if ["Error: ", "flag ", "{", "[orrery]"].contains(where: line.hasPrefix) { return line }
      (level, text) = ("E", line)
      // klog exits with 255 after a fatal line.
      if case .process(_, _, .exited(255, _)) = note.reason { level = "F" }
    default: break
    }
    let time = spec.startTime + (entry.at - Tick.zero)
    let subject = note.subject.map { " object=\"\($0.text)\"" } ?? ""
    return level + (time.formatted("%m%d %T.%f") ?? "") + " " + text + subject
  }

  /// A component's trace records as its log. The cursor counts records.
  package func log(of process: Process, in pod: ObjectKey, _ options: LogOptions) -> KubeletResponse
  {
    guard !options.previous || process.endedAt != nil else {
      return .failure(
        .badRequest(
          "previous terminated container \"\(options.container)\" in pod \"\(pod.name)\" not found")
      )
    }
    let run: UInt64 = UInt64(process.incarnation)
    guard options.cursor?.container ?? run == run else { return .output(ContainerOutput()) }
    let isEarlier: Bool =
      options.previous && (process.isAlive || process.container?.isStalled == true)
    let unseen: Int = Int(trace.total) - max(options.cursor?.line ?? 0, 0)
    let entries: [Trace.Entry] = trace.newest(ContainerLog.capacity, scanning: max(unseen, 0)) {
      $0.record.process == process.id && !$0.record.note.isHeartbeat
        && ($0.at < process.startedAt) == isEarlier
    }
    var log: ContainerLog = ContainerLog()
    let routine = routineLog(of: process.id).filter {
      options.cursor == nil && ($0.at < process.startedAt) == isEarlier
    }
    let lines =
      entries.reversed().flatMap { entry in
        logLines(of: entry, by: process).map { (at: entry.at, line: $0) }
      } + routine
    for (at, line) in lines.sorted(by: { $0.at < $1.at }) {
      log.append(line + "\n", at: spec.startTime + (at - Tick.zero))
    }
    var query: LogOptions = options
    query.cursor?.line = 0
    var output: ContainerOutput = ContainerOutput(stdout: log.text(query, now: wallClock))
    if process.isAlive, !options.previous {
      output.cursor = LogCursor(container: run, line: Int(trace.total))
    }
    return .output(output)
  }
}
