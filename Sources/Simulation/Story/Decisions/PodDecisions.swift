import Basics
import ContainerModel
import Inspection
import KubeAPI

// What the kubelet has looked at when it acts on a pod.
extension DecisionReading {
  mutating func readPod() {
    let pod = target?.pod
    let containers = (pod?.spec.initContainers ?? []) + (pod?.spec.containers ?? [])
    let statuses = (pod?.status.initContainerStatuses ?? []) + (pod?.status.containerStatuses ?? [])
    let policy = pod.map(wishes) ?? []
    switch step.kind {
    case .startsInitContainer, .seesInitContainerEnd:
      let names = pod?.spec.initContainers.map(\.name) ?? []
      decision.facts = [
        Fact("starts", (names + ["the pod's containers"]).joined(separator: ", then "))
      ]
      if case .seesInitContainerEnd = step.kind {
        decision.facts.append(Fact("sees", "exit code 0"))
        decision.outcome = "counts this container as done"
      }
    case .startsContainers:
      guard case .containerStarted(_, let start)? = note?.reason else { return }
      decision.facts = [
        Fact("sees", "a new pod on its node"),
        Fact(start.wasPulled ? "needs" : "has", "the image " + start.image),
      ]
    case .obtains:
      decision.facts = [Fact("tries", "again, and this time it works")]
    case .updatesVolume: decision.facts = [Fact("keeps", "the volume's files equal to the object")]
    case .seesStartupProbePass:
      decision.outcome = "counts the container as started"
      decision.facts = probeFacts(.startup, among: containers).prefix(1).map(\.self)
    case .reportsReady, .reportsNotReady: decision.facts = pod.map(readiness) ?? []
    case .countsAsUnready:
      decision.facts = probeFacts(.readiness, among: containers).prefix(1).map(\.self)
    case .reportsCompleted:
      decision.facts = policy + [Fact("sees", "exit code 0 from each app container")]
    case .seesExit(let code):
      decision.outcome = "counts this run as failed"
      guard case .containerExited(let name, _, let reason, _)? = note?.reason else { return }
      let isOutOfMemory = reason == "OOMKilled"
      let limit = containers.lazy.filter { $0.name == name }.compactMap {
        $0.resources.limits["memory"]
      }.first
      let allowance = limit.map { [Fact("allows", "\($0.text) of memory")] } ?? []
      decision.facts =
        isOutOfMemory
        ? allowance + [Fact("sees", "an out-of-memory kill: exit code \(code)")]
        : [Fact("sees", "exit code \(code)")]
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
      decision.outcome = "stops the container " + name
    case .restarts:
      guard case .pod(.restarted(_, let end))? = note?.reason else { return }
      if case .exited(let code) = end {
        decision.facts = policy + [Fact("sees", "exit code \(code)")]
      } else {
        decision.facts = policy + [Fact("because", end.text)]
      }
    case .delaysRestart: break
    case .failsToStart:
      decision.facts = [
        Fact("sees", waitMessage(in: statuses) ?? "a container that does not run")
      ]
    case .failsToPull(let image):
      decision.facts = [
        Fact("wants", "the image " + image),
        Fact("sees", waitMessage(in: statuses) ?? "the pull fail"),
      ]
    case .stopsDeletedPod:
      decision.facts = [
        Fact("has", "the pod's sandbox"), Fact("finds", "no pod with its UID in the API"),
      ]
    default:
      decision.facts = [Fact("sees", "that the pod is to be deleted")]
    }
  }

  /// Nothing if a container does not go by the pod's policy.
  private func wishes(of pod: Pod) -> [Fact] {
    let policy = pod.spec.restartPolicy
    let containers = pod.spec.initContainers + pod.spec.containers
    guard containers.allSatisfy({ ($0.restartPolicy ?? "").isEmpty }) else { return [] }
    let wish =
      switch policy {
      case "Never": "one run"
      case "OnFailure": "a run that succeeds"
      default: "running containers"
      }
    return [Fact("wants", "\(wish) (restartPolicy: \(policy))")]
  }

  /// From the status that the kubelet has written.
  private func readiness(of pod: Pod) -> [Fact] {
    let statuses = pod.status.initContainerStatuses + pod.status.containerStatuses
    let containers = pod.lastingContainers
    let unready = containers.filter { container in
      !statuses.contains { $0.name == container.name && $0.ready }
    }
    let gates = pod.spec.readinessGates.map {
      Fact("sees", "the readiness gate \($0) \(pod.status.conditions.isTrue($0) ? "met" : "unmet")")
    }
    guard step.kind == .reportsReady else {
      return unready.map { Fact("sees", "that the container \($0.name) is not ready") } + gates
    }
    let origin = (step.grounds?.circumstances?.namesRead(of: .node) ?? []).map {
      Fact("got", "the pod with nodeName: \($0), from no scheduler")
    }
    let isProbed = containers.contains { $0.readinessProbe != nil }
    let subject = containers.count == 1 ? "the container" : counted(containers.count, "container")
    let state = Fact("sees", subject + (isProbed ? " ready" : " run, with no readiness probe"))
    let probe = Array(probeFacts(.readiness, among: containers).prefix(1))
    return origin + probe + [state] + gates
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
      probe.initialDelaySeconds > 0 ? ", after \(probe.initialDelaySeconds)s" : ""
    return [
      Fact("probes", "\(probe.action) every \(probe.periodSeconds)s\(start) (\(kind.name))"),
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
