import ContainerModel
import KubeAPI

// What the kubelet has looked at when it acts on a pod.
extension DecisionReading {
  mutating func readPod() {
    let pod = target?.pod
    let containers = (pod?.spec.initContainers ?? []) + (pod?.spec.containers ?? [])
    let statuses = (pod?.status.initContainerStatuses ?? []) + (pod?.status.containerStatuses ?? [])
    let policy = Fact("wants", wish(ofRestartPolicy: pod?.spec.restartPolicy))
    switch step.kind {
    case .startsInitContainer, .seesInitContainerEnd:
      let names = pod?.spec.initContainers.map(\.name) ?? []
      decision.facts = [
        Fact("runs", (names + ["the pod's containers"]).joined(separator: ", then "))
      ]
      if case .seesInitContainerEnd = step.kind {
        decision.facts.append(Fact("sees", "exit code 0"))
        decision.outcome = "counts this container as done"
      }
    case .obtains:
      decision.facts = [Fact("tries", "again, and this time it works")]
    case .updatesVolume: decision.facts = [Fact("keeps", "the volume's files equal to the object")]
    case .seesStartupProbePass:
      decision.outcome = "counts the container as started"
      decision.facts = probeFacts(.startup, among: containers).prefix(1).map(\.self)
    // No probe has decided this.
    case .reportsNotReady where decision.comparison == nil: break
    case .reportsReady, .reportsNotReady, .countsAsUnready:
      decision.facts = probeFacts(.readiness, among: containers).prefix(1).map(\.self)
    case .reportsCompleted:
      decision.facts = [policy, Fact("sees", "exit code 0 from every container")]
    case .seesExit(let code):
      decision.outcome = "counts this run as failed"
      guard case .containerExited(let name, _, let reason, _)? = note?.reason else { return }
      let isOutOfMemory = reason == "OOMKilled"
      let limit = containers.lazy.filter { $0.name == name }.compactMap {
        $0.resources.limits["memory"]
      }.first
      let allowance = limit.map { Fact("allows", "\($0.text) of memory") }
      decision.facts =
        isOutOfMemory
        ? [allowance ?? policy, Fact("sees", "the kernel kill it for more: exit code \(code)")]
        : [policy, Fact("sees", "exit code \(code)")]
    case .seesProbeFail(let name, let output):
      decision.outcome = "counts a failure of the \(name) probe"
      let kind = ProbeKind.allCases.first { $0.name == name }
      let probe = kind.map { probeFacts($0, among: containers) } ?? []
      let failure = Fact("sees", output.isEmpty ? "a failure" : output)
      decision.facts = probe.prefix(1) + [failure] + (kind == .readiness ? [] : probe.dropFirst())
    case .stopsContainer(let name):
      guard case .containerKilled(_, let reason)? = note?.reason, let kind = reason.probe else {
        return
      }
      let stopped = containers.filter { $0.name == name }
      decision.facts = Array(probeFacts(kind, among: stopped).prefix(1))
      decision.outcome = "sends \(name) SIGTERM, and kills it if the grace period runs out"
    case .restarts:
      guard case .pod(.restarted(_, let end))? = note?.reason else { return }
      if case .exited(let code) = end {
        decision.facts = [policy, Fact("sees", "exit code \(code)")]
      } else {
        decision.facts = [policy, Fact("because", end.text)]
      }
    case .delaysRestart: break
    case .failsToStart:
      decision.facts = [
        policy, Fact("sees", waitMessage(in: statuses) ?? "a container that does not run"),
      ]
    case .failsToPull(let image):
      decision.facts = [
        Fact("wants", "the image " + image),
        Fact("sees", waitMessage(in: statuses) ?? "the pull fail"),
      ]
    case .stopsDeletedPod:
      decision.facts = [
        Fact("runs", "the pod's containers"), Fact("finds", "no such pod in the API"),
      ]
    default:
      decision.facts = [Fact("sees", "that the pod is to be deleted")]
    }
  }

  private func wish(ofRestartPolicy policy: String?) -> String {
    switch policy {
    case "Never": "one run (restartPolicy: Never)"
    case "OnFailure": "a run that succeeds (restartPolicy: OnFailure)"
    case "Always": "running containers (restartPolicy: Always)"
    default: "what the pod's restartPolicy says"
    }
  }

  private func waitMessage(in statuses: [ContainerStatus]) -> String? {
    statuses.lazy.compactMap { status -> String? in
      guard case .waiting(_, let message) = status.state, !message.isEmpty else { return nil }
      return Complaint.withoutContainerID(message)
    }.first
  }

  /// Nothing unless exactly one container has such a probe.
  private func probeFacts(_ kind: ProbeKind, among containers: [Container]) -> [Fact] {
    guard let probe = containers.compactMap(kind.probe).only else { return [] }
    let start =
      probe.initialDelaySeconds > 0 ? "after \(probe.initialDelaySeconds)s" : "from the start"
    return [
      Fact("probes", "\(probe.action) every \(probe.periodSeconds)s, \(start) (\(kind.name))"),
      Fact("acts at", "\(counted(Int(probe.failureThreshold), "failure")) in a row"),
    ]
  }
}

extension Probe {
  /// `GET /healthz on port 80`.
  fileprivate var action: String {
    func port(_ handler: JSONValue) -> String {
      "port " + (handler["port"].map { $0.stringValue ?? $0.text() } ?? "")
    }
    if let get = carried["httpGet"] { return "GET \(get.string("path")) on \(port(get))" }
    if let socket = carried["tcpSocket"] ?? carried["grpc"] { return port(socket) }
    let words = carried["exec"]?["command"]?.arrayValue?.compactMap(\.stringValue) ?? []
    return "with " + words.joined(separator: " ")
  }
}

extension Note.KillReason {
  fileprivate var probe: ProbeKind? {
    switch self {
    case .livenessProbe: .liveness
    case .startupProbe: .startup
    case .postStartHook, .changedDefinition, .restartRule: nil
    }
  }
}
