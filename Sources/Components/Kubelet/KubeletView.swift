import Basics
import KubeAPI

/// A snapshot of a kubelet for the dashboard.
public struct KubeletView: Sendable {
  public struct Container: Sendable {
    public var name: String
    public var isInit: Bool
    public var state: ContainerState
    public var isReady: Bool
    public var restartCount: Int32
    /// The restart back-off that applies to the next failure.
    public var backoff: Span
    /// The last probe failure, such as `HTTP probe failed with statuscode: 404`; nil once the probe
    /// passes. If a liveness probe killed the previous instance, this is that probe's failure.
    public var probeProblem: String?
    /// Whether its last instance that ended was killed for a failed liveness probe.
    public var wasKilledByLiveness: Bool
  }
  /// A step of a pod worker. The raw value is for display.
  public enum Operation: String, Sendable {
    case mounting = "mounting volumes"
    case sandbox = "creating the sandbox"
    case pulling = "pulling the image"
    case configuring = "reading ConfigMaps and Secrets"
    case creating = "creating a container"
    case starting = "starting a container"
    case postStart = "running the postStart hook"
    case killing = "stopping containers"
    case stoppingSandbox = "stopping the sandbox"
  }

  public struct Pod: Sendable {
    public var key: ObjectKey
    /// For a static pod, that of its mirror pod if it has one.
    public var uid: UID
    /// `syncing`, `terminating`, `terminated`.
    public var state: String
    /// What its worker is waiting for.
    public var operation: Operation?
    public var phase: PodPhase
    public var ip: String
    public var containers: [Container]
    /// Why its last sync has stopped short.
    public var wait: PodWait?
  }
  public var nodeName: String
  public var isRegistered: Bool
  /// Why the node isn't ready; empty when it is.
  public var problems: [String]
  public var leaseRenewedAt: Tick?
  public var statusReportedAt: Tick?
  /// The image being pulled, and the number of queued pulls.
  public var pulling: String
  public var pullsWaiting: Int
  public var pods: [Pod]
  public var isRuntimeConnected: Bool
  public var requestsInFlight: Int
  public var requestsHeldBack: Int
}

extension KubeletWork {
  func view(at now: Tick, _ heartbeat: Heartbeat) -> KubeletView {
    KubeletView(
      nodeName: config.nodeName, isRegistered: node.isRegistered, problems: readyProblems(now),
      leaseRenewedAt: heartbeat.leaseRenewedAt,
      statusReportedAt: heartbeat.rarelyChanged.statusReportedAt,
      pulling: pulls.current?.image ?? "", pullsWaiting: pulls.waiting.count,
      pods: workers.map { view(of: $0.value.wrappedValue) },
      isRuntimeConnected: runtime.lostAt == nil,
      requestsInFlight: client.inFlight + heartbeat.client.inFlight + eventClient.inFlight,
      requestsHeldBack: client.heldBack + eventClient.heldBack)
  }

  private func view(of worker: PodWorker) -> KubeletView.Pod {
    let operation: KubeletView.Operation? =
      switch worker.operation {
      case .none: nil
      case .mounting: .mounting
      case .sandbox: .sandbox
      case .pulling: .pulling
      case .configuring: .configuring
      case .creating: .creating
      case .starting: .starting
      case .postStart: .postStart
      case .restarting, .killing: .killing
      case .stoppingSandbox: .stoppingSandbox
      }
    let statuses = worker.status.initContainerStatuses + worker.status.containerStatuses
    let containers = worker.containers.indices.map { at in
      let status = at < statuses.count ? statuses[at] : nil
      let record = worker.containers[at]
      let passesLiveness = record.probes.contains {
        $0.kind == .liveness && $0.run > 0 && $0.wasSuccess == true
      }
      let hasOtherProblem = record.state == .running && passesLiveness && record.probeProblem != nil
      let kill = hasOtherProblem ? nil : record.lastLivenessKill
      return KubeletView.Container(
        name: worker.spec(at).name, isInit: record.isInit, state: status?.state ?? .none,
        isReady: record.isReady, restartCount: record.restartCount, backoff: record.backoff.span,
        probeProblem: kill?.problem ?? record.probeProblem, wasKilledByLiveness: kill != nil)
    }
    return KubeletView.Pod(
      key: worker.key, uid: worker.apiUID ?? worker.uid, state: "\(worker.state)",
      operation: operation,
      phase: worker.status.phase, ip: worker.ip, containers: containers,
      // The volume manager fails and tries again while the sync is still waiting for it.
      wait: worker.mountProblem.map { .volumes(error: $0) } ?? worker.wait)
  }
}

extension KubeletWork {
  func digest(_ heartbeat: Heartbeat, into digest: inout Digest) {
    digest.combine(config.seed)
    digest.combine(startedAt)
    digest.combine(node.isRegistered)
    digest.combine(heartbeat.leaseRenewedAt ?? .zero)
    digest.combine(heartbeat.rarelyChanged.statusReportedAt ?? .zero)
    digest.combine(UInt64(bitPattern: pods.resourceVersion))
    digest.combine(UInt64(bitPattern: nodes.resourceVersion))
    digest.combine(client.inFlight)
    digest.combine(nextRuntimeCall)
    digest.combine(runtime.lostAt ?? .zero)
    digest.combine(runtime.isNetworkReady)
    digest.combine(relist.count)
    digest.combine(pulls.waiting.count)
    digest.combine(workers.count)
    for (number, box) in workers {
      let worker = box.wrappedValue
      digest.combine(number)
      digest.combine(worker.uid.high)
      digest.combine(worker.uid.low)
      digest.combine(UInt64(worker.state.rawValue))
      digest.combine(worker.version)
      digest.combine(worker.ackedVersion)
      digest.combine(worker.syncDue ?? .zero)
      digest.combine(worker.sandbox?.rawValue ?? 0)
      for container in worker.containers {
        digest.combine(container.id?.rawValue ?? 0)
        digest.combine(UInt64(container.state.rawValue))
        digest.combine(Int(container.attempt))
        digest.combine(container.isReady)
        digest.combine(container.backoff.updatedAt)
      }
    }
  }
}

extension Kubelet {
  /// When the pod's ServiceAccount token is renewed, by the kubelet's clock. Nil if it has none.
  public func tokenRenewal(ofPod key: ObjectKey) -> Tick? {
    work.workers.values.first { $0.wrappedValue.key == key && !$0.wrappedValue.isGone }?
      .wrappedValue.tokenDue
  }

  /// The back-off that keeps a container of the pod from being restarted, by the kubelet's clock.
  public func restartBackOff(ofPod key: ObjectKey, at now: Tick) -> (end: Tick, length: Span)? {
    let worker = work.workers.values.first { $0.wrappedValue.key == key && !$0.wrappedValue.isGone }
    for container in worker?.wrappedValue.containers ?? []
    // Once the next start has begun, the back-off is already that of the next exit.
    where container.state == .exited && container.waiting != nil
      && container.backoff.updatedAt <= container.exitedAt
    {
      let exitedAt = container.wasKilled ? container.exitedBefore : container.exitedAt
      guard
        let end = container.backoff.end(
          since: exitedAt, now: now, ceiling: config.maxContainerRestartPeriod)
      else { continue }
      return (end, container.backoff.span)
    }
    return nil
  }
}
